package io.registrar.leader.internal.loop;

import io.registrar.leader.internal.ElectorView;
import io.registrar.leader.internal.term.LateRuns;

/** Lets the tests of other packages reach what an elector keeps to itself. */
public final class ElectorParts {
  private ElectorParts() {}

  public static LateRuns lateRuns(ElectorView elector) {
    return ((RunningElector) elector).state.lateRuns;
  }
}
