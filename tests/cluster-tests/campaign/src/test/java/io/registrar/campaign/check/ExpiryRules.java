package io.registrar.campaign.check;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Checks that no record expires early, and that each goes when it is due. Times are true ones, in
 * microseconds since the campaign's start. Thread-safe.
 *
 * <p>No lease is removed before its retention has passed since its last write. On a log of three,
 * an early removal is excused if two masters' clocks were wrong in the same direction within seven
 * minutes, because expiry trusts two clocks that agree. The other storages have no second clock
 * here, so nothing is excused on them.
 *
 * <p>Every lease is removed before leaders have served for twice its retention plus 10 s. Only time
 * in which renewals commit promptly counts, and time in earlier terms counts half. The count begins
 * again after a clock was wrong.
 *
 * <p>No listener sees a removal without the effect of its {@code onExpiry} operation, or the effect
 * without the removal.
 */
public final class ExpiryRules {
  /** For the 3 s that a second clock adds, the pause between rounds, and a busy machine. */
  private static final Duration SLACK = Duration.ofSeconds(10);

  private static final Duration CLOCKS_AGREE = Duration.ofSeconds(1);

  /** What decides together with the leader's wall clock. */
  public enum SecondClock {
    /** No fault steps it, so one of the two clocks is always right. */
    MONOTONIC,
    ANOTHER_MASTER
  }

  private final SecondClock second;
  private final Consumer<Violation> violations;
  private final ClockSteps steps = new ClockSteps();
  private final ServedTime served = new ServedTime();
  private final Set<Lapse> lapses = new HashSet<>();
  private long lastDisagreement = Long.MIN_VALUE;
  private int exempt;
  private long nearestPercent;

  public ExpiryRules(SecondClock second, Consumer<Violation> violations) {
    this.second = second;
    this.violations = violations;
  }

  /** To be called before a clock is stepped. The result takes a time after it is right again. */
  public synchronized LongConsumer step(String master, int seconds, long at) {
    ClockSteps.Step step = steps.begin(master, seconds, at);
    return until -> end(step, until);
  }

  private synchronized void end(ClockSteps.Step step, long at) {
    steps.end(step, at);
  }

  /** Every listener may report the same one. */
  public synchronized void add(Lapse lapse) {
    if (!lapses.add(lapse)) {
      return;
    }
    long age = lapse.at() - lapse.tenure().asked();
    if (second == SecondClock.ANOTHER_MASTER && steps.twoMayHaveMisled(lapse)) {
      exempt++;
    } else if (age < micros(lapse.tenure().retention())) {
      violations.accept(
          new Violation("a record expired early", lapse, "after " + age / 1e6 + " s", steps));
    }
  }

  public synchronized void add(Renewal renewal) {
    served.add(renewal);
    if (renewal.skew().abs().compareTo(CLOCKS_AGREE) > 0) {
      lastDisagreement = Math.max(lastDisagreement, renewal.answered());
    }
    // Nothing is old by a clock that is behind, and its stamps hide older ones for a retention.
    long clocksRight = Math.max(lastDisagreement, steps.lastBehind(renewal.answered()));
    for (Tenure tenure : renewal.found()) {
      long from = Math.max(clocksRight, Math.max(tenure.written(), tenure.stamp()));
      long waited = served.between(from, renewal);
      // A stamp that is in doubt costs a second retention.
      long allowed = micros(tenure.retention().multipliedBy(2).plus(SLACK));
      nearestPercent = Math.max(nearestPercent, 100 * waited / allowed);
      if (waited > allowed) {
        violations.accept(
            new Violation(
                "a record that is due stays",
                tenure,
                "found by " + renewal.term() + " at " + renewal.asked(),
                "after " + waited / 1e6 + " s that leaders must have measured",
                steps));
        return;
      }
    }
  }

  /** Shows how much the rules had to judge. */
  public synchronized String summary() {
    return lapses.size()
        + " records expired ("
        + exempt
        + " under two wrong clocks), the slowest took "
        + nearestPercent
        + "% of its limit";
  }

  private static long micros(Duration length) {
    return TimeUnit.MICROSECONDS.convert(length);
  }
}
