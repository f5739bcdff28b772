package io.registrar.tck.network;

import io.registrar.spi.Storage;
import io.registrar.tck.StorageTarget;
import io.registrar.tck.history.ObservedSession;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executor;

/**
 * Lets a call with a long timeout hang, and makes a second one on the same storage. If that waits
 * for the first without a deadline, as for a lock or a connection, it ends late. It need not
 * succeed, and cannot, because the network is silent.
 */
record OverlapTrial(TimedCall hung, TimedCall call) implements TimedTrial {
  /** Calls that may overlap by rules 3.4 and 4.2. Two calls of one session or feed may not. */
  static final List<OverlapTrial> ALL =
      List.of(
          new OverlapTrial(TimedCall.ACQUIRE, TimedCall.ACQUIRE),
          new OverlapTrial(TimedCall.COMMIT, TimedCall.ACQUIRE),
          new OverlapTrial(TimedCall.COMMIT, TimedCall.READ),
          new OverlapTrial(TimedCall.READ, TimedCall.COMMIT));

  /** The time that the first call gets to take its locks and send its request. */
  private static final Duration HEAD_START = TrialScript.SHORT_TIMEOUT;

  @Override
  public String subject() {
    return call + " beside a hung " + hung;
  }

  @Override
  public Outcome play(ProxiedEngine engine, StorageTarget target, Executor threads)
      throws Exception {
    FaultInjector counter = FaultInjector.atRequest(0, Fate.SILENT_AFTER);
    try (Stage stage = new Stage(engine, target, counter)) {
      Storage far = stage.far();
      ObservedSession session = call.filled(stage);
      Part.Body patient = hung.prepare(stage, far, session, TrialScript.LONG_TIMEOUT);
      Part.Body hurried = call.prepare(stage, far, session, TIMEOUT);
      Part first;
      Part second;
      Outcome outcome;
      try {
        counter.arm();
        stage.proxy.fallSilent();
        first = TimedTrial.start(threads, patient);
        // On a new connection the engine may speak first, so any exchange counts, not only a
        // request.
        boolean hangs = !first.endsWithin(HEAD_START) && counter.count() > 0;
        second = TimedTrial.start(threads, hurried);
        outcome = new Outcome(second.endsWithin(TIMEOUT.plus(MARGIN)), hangs, counter.requests());
      } finally {
        stage.proxy.releaseAll();
      }
      first.mustEnd(hung.toString());
      second.mustEnd(subject());
      return outcome;
    }
  }

  @Override
  public String lateness() {
    return String.format(
        Locale.ROOT,
        "%s had not ended %,d ms after its timeout of %,d ms: all was silent, and an earlier %s"
            + " with a timeout of %,d ms was under way on the same storage",
        call,
        MARGIN.toMillis(),
        TIMEOUT.toMillis(),
        hung,
        TrialScript.LONG_TIMEOUT.toMillis());
  }
}
