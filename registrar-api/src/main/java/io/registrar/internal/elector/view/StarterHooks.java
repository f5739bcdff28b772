package io.registrar.internal.elector.view;

import io.registrar.RegistrarOptions;
import io.registrar.internal.registrar.recovery.SoleApplication;
import io.registrar.internal.registrar.witness.OtherWitnesses;
import io.registrar.leader.LeaderElector;

/**
 * What our Spring Boot starter and lock provider need of an elector, beyond its promised methods.
 */
public interface StarterHooks {
  /**
   * @throws IllegalArgumentException if it is a fake or a wrapper
   */
  static StarterHooks of(LeaderElector elector) {
    if (elector instanceof StarterHooks real) {
      return real;
    }
    throw new IllegalArgumentException(
        "this needs the elector that ElectorBuilder.start has given, and not a "
            + elector.getClass().getName());
  }

  /**
   * Has the elector create no registry beside another one's witness, unless later code gives the
   * builder another name or witness.
   */
  static void namedBySetting(RegistrarOptions.Builder options, String name) {
    options
        .build()
        .witness()
        .filter(witness -> witness.file().endsWith(name + ".witness"))
        .ifPresent(OtherWitnesses::noteNamedBySetting);
  }

  /** What to do for an application whose registry this other one leads. */
  static String adviceBeside(String otherApplication) {
    return SoleApplication.adviceBeside(otherApplication);
  }

  /**
   * From now on, the term still commits, grants holds and runs its tasks, but expires no record and
   * marks no agent.
   */
  void markEnding();

  /** Whether this master is set never to stand for election. */
  boolean neverLeads();

  /**
   * If another application could have the same registry by default, waits for the first copy of the
   * records: for ten seconds at most, or until an attempt to reach the storage has failed.
   *
   * @throws IllegalStateException if another application has led the registry last
   */
  void requireOwnRegistry();

  /** Whether the caller is a listener of the current term, for whom standing down does not wait. */
  boolean isCalledByListener();
}
