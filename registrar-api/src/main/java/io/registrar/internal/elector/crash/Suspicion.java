package io.registrar.internal.elector.crash;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;

/**
 * What a standby knows of its leader's process, and so what it does next. {@link #after} is a pure
 * function; times are those of {@link System#nanoTime}.
 *
 * <p>The rule: a leadership is deposed only if its connection has ended, and the address at which
 * it had been reached has then refused a new one, both within the last {@link #FRESH_FOR}.
 *
 * @param leader present in every step but {@code SEEK}
 * @param lostAt when the connection ended
 * @param calledOff how often the leadership was found renewed since then
 */
record Suspicion(Step step, Optional<Reached> leader, long lostAt, int calledOff) {
  /**
   * A dead process refuses at once. A later refusal is more likely a firewall's, and would come
   * when a living leader has stopped its {@link Renewals}.
   */
  static final Duration FRESH_FOR = Duration.ofSeconds(1);

  /** The time limit of one attempt to depose. */
  static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(2);

  /** One renewal may have been under way when the leader died. A second shows that it lives. */
  static final int DEPOSE_ATTEMPTS = 2;

  static final Suspicion NONE = new Suspicion(Step.SEEK, Optional.empty(), 0, 0);

  enum Step {
    /** Connect to the address in the record; a refusal there means nothing. */
    SEEK,
    /** Wait for the connection to end. */
    HOLD,
    /** Connect to the very address at which the leader was reached. */
    REDIAL,
    /** End the leadership. */
    DEPOSE
  }

  /** What came of a step. */
  sealed interface Finding {}

  /** The port at this IP address has told this identity, and the connection is open. */
  record Reached(InetSocketAddress address, String identity) implements Finding {}

  record Refused(InetSocketAddress address) implements Finding {}

  enum Plain implements Finding {
    /** The connection that was held has ended. */
    LOST,
    /** A timeout, an unreachable host, a reset, or a connection without the leader's greeting. */
    INCONCLUSIVE,
    /** The leadership was renewed, and so was not ended. */
    RENEWED,
    /** The leader was deposed, the election is unreachable, or the record names another leader. */
    DONE
  }

  Suspicion after(Finding finding, long now) {
    if (finding instanceof Reached reached) {
      return new Suspicion(Step.HOLD, Optional.of(reached), 0, 0);
    }
    if (finding == Plain.DONE) {
      return NONE;
    }
    if (step == Step.SEEK || step == Step.HOLD) {
      boolean lost = step == Step.HOLD && finding == Plain.LOST;
      return lost ? new Suspicion(Step.REDIAL, leader, now, 0) : this;
    }
    if (now - lostAt > FRESH_FOR.toNanos()) {
      return NONE;
    }
    if (step == Step.REDIAL) {
      boolean refused = finding.equals(new Refused(leader.orElseThrow().address()));
      return refused ? new Suspicion(Step.DEPOSE, leader, lostAt, 0) : this;
    }
    return finding == Plain.RENEWED && calledOff + 1 < DEPOSE_ATTEMPTS
        ? new Suspicion(Step.DEPOSE, leader, lostAt, calledOff + 1)
        : NONE;
  }
}
