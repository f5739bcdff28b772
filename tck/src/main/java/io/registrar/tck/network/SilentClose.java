package io.registrar.tck.network;

import io.registrar.spi.Capability;
import io.registrar.spi.Storage;
import io.registrar.tck.StorageTarget;
import io.registrar.tck.fault.Deadline;
import java.time.Duration;
import java.util.concurrent.Executor;

/** Closes a storage while the network is silent, with one thing that the close has to end. */
enum SilentClose implements TimedTrial {
  SESSION("a session"),
  SNAPSHOT("a session and an unfinished snapshot"),
  LEADERSHIP("a session and the lead");

  /** The time of rule 6.1, and a margin. */
  private static final Duration LIMIT = Deadline.scaled(Duration.ofSeconds(13));

  private final String held;

  SilentClose(String held) {
    this.held = held;
  }

  boolean isOfferedBy(Storage storage) {
    return this != LEADERSHIP || storage.capabilities().contains(Capability.ELECTION);
  }

  @Override
  public String subject() {
    return "close with " + held;
  }

  @Override
  public Outcome play(ProxiedEngine engine, StorageTarget target, Executor threads)
      throws Exception {
    FaultInjector counter = FaultInjector.atRequest(0, Fate.SILENT_AFTER);
    try (Stage stage = new Stage(engine, target, counter)) {
      Storage far = stage.far();
      counter.arm();
      (this == SNAPSHOT ? TimedCall.PAGE : TimedCall.COMMIT).filled(stage);
      if (this == SNAPSHOT) {
        far.read(TrialScript.LONG_TIMEOUT).next();
      } else if (this == LEADERSHIP) {
        new ObservedElection(stage.registry).mustWin(far, TimedCall.FAR);
      }
      Part close;
      Outcome outcome;
      try {
        stage.proxy.fallSilent();
        close = Part.start(threads, () -> stage.registry.close(far));
        outcome = new Outcome(close.endsWithin(LIMIT), counter.count() > 0, 0);
      } finally {
        stage.proxy.releaseAll();
      }
      close.mustEnd(subject());
      return outcome;
    }
  }

  @Override
  public String lateness() {
    return subject() + " had not ended after " + LIMIT.toSeconds() + " s, while all was silent";
  }
}
