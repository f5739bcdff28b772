package io.registrar.tck.network;

import io.registrar.spi.FencedException;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.StorageTarget;
import java.time.Duration;
import java.util.concurrent.Executor;

/** A trial that judges only whether one call ends within its timeout. */
interface TimedTrial {
  Duration TIMEOUT = TrialScript.SHORT_TIMEOUT.multipliedBy(4);
  Duration MARGIN = TrialScript.SHORT_TIMEOUT;

  /**
   * What became of the call.
   *
   * @param faulted whether it met the last of the trial's faults
   */
  record Outcome(boolean inTime, boolean faulted, int requests) {}

  /** What is tried. One late trial settles the verdict for all with the same subject. */
  String subject();

  Outcome play(ProxiedEngine engine, StorageTarget target, Executor threads) throws Exception;

  /** The finding for a call that was late. */
  String lateness();

  /** Makes a call on a thread of its own. */
  static Part start(Executor threads, Part.Body call) {
    return Part.start(
        threads,
        () -> {
          try {
            call.play();
          } catch (UnavailableException | FencedException allowed) {
            // The other trials judge a call's answer; this one judges only its time.
          }
        });
  }
}
