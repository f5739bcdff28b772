package io.registrar.internal.elector.loop;

import io.registrar.internal.elector.term.LateRuns;
import io.registrar.internal.elector.view.ElectorView;

/** Lets the tests of other packages reach what an elector keeps to itself. */
public final class ElectorParts {
  private ElectorParts() {}

  public static LateRuns lateRuns(ElectorView elector) {
    return ((RunningElector) elector).state.lateRuns;
  }
}
