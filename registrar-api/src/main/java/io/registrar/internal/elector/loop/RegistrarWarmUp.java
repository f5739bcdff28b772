package io.registrar.internal.elector.loop;

import io.registrar.Principal;
import io.registrar.RecoveryException;
import io.registrar.Registrar;
import io.registrar.RegistrarObserver;
import io.registrar.RegistrarOptions;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.elector.follow.FeedFollower;
import io.registrar.internal.elector.follow.LocalCopy;
import io.registrar.internal.elector.standing.Standing;
import io.registrar.internal.elector.standing.StandingCell;
import io.registrar.internal.elector.standing.StandingEvent;
import io.registrar.internal.registrar.calls.CallSite;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.internal.registrar.leading.LeadingRegistrar;
import io.registrar.internal.registrar.recovery.RegistrarSetup;
import io.registrar.internal.registrar.witness.UnfitRegistryException;
import io.registrar.leader.LeaderListener;
import io.registrar.memory.SharedMemory;
import io.registrar.record.MasterInfo;
import io.registrar.spi.Storage;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A standby warms up by leading once, on a registry of its own in memory: so the classes that it
 * needs to lead are loaded before it has to. Loading them would take longer than the rest of taking
 * over.
 */
final class RegistrarWarmUp {
  private static final Logger LOG = LoggerFactory.getLogger(RegistrarWarmUp.class);

  private RegistrarWarmUp() {}

  /** Runs the warm-up on its own thread. */
  static void begin(RegistrarOptions options, LeaderListener listener, ForeignCalls calls) {
    Daemons.start("rehearsal", () -> tryWarmUp(options, listener, calls));
  }

  private static void tryWarmUp(
      RegistrarOptions options, LeaderListener listener, ForeignCalls calls) {
    try {
      warmUp(options, listener);
    } catch (Exception | LinkageError | AssertionError e) {
      calls.threw(CallSite.LEADER_LISTENER, e);
      LOG.warn("the warm-up failed; a takeover will be slower", e);
    }
  }

  private static void warmUp(RegistrarOptions options, LeaderListener listener) throws Exception {
    RegistrarOptions throwaway =
        RegistrarOptions.leading(options.master()).types(options.types()).build();
    try (Storage storage = new SharedMemory().open();
        LeadingRegistrar registrar = takeOver(storage, throwaway)) {
      registrar
          .applyAndWait(
              edit -> {
                edit.audit("rehearsal", MasterInfo.TYPE, MasterInfo.LEADING, "");
                return edit.get(MasterInfo.TYPE, MasterInfo.LEADING);
              },
              Principal.MASTER)
          .result();
      registrar.handedOut();
      listener.rehearse(registrar);
    }
  }

  /** Recovers as a standby does: from a warm copy that has followed another leader. */
  private static LeadingRegistrar takeOver(Storage storage, RegistrarOptions options)
      throws RecoveryException, UnfitRegistryException, InterruptedException {
    StandingCell standing = new StandingCell(new Standing.Rules(Duration.ZERO, false));
    RegistrarSetup setup =
        new LocalCopy(standing).setup(options, RegistrarObserver.NONE, new ForeignCalls());
    try (FeedFollower warm = new FeedFollower(storage, setup, standing)) {
      warm.awaitCopy(options.fetchTimeout());
      Registrar.recover(storage, options).close();
      standing.report(StandingEvent.Step.TAKEOVER_BEGUN);
      standing.report(StandingEvent.Step.TERM_BEGUN);
      return LeadingRegistrar.takeOver(storage, setup, warm);
    }
  }
}
