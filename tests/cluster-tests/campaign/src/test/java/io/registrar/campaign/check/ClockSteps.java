package io.registrar.campaign.check;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** When which master's clock was wrong. Times are in microseconds. Not thread-safe. */
final class ClockSteps {
  /**
   * A leader uses a silent member's last time for five minutes, and looks at it once a minute. The
   * last minute is for a note that a fault holds up.
   */
  private static final long REMEMBERED = TimeUnit.MICROSECONDS.convert(Duration.ofMinutes(7));

  private final List<Step> steps = new ArrayList<>();

  record Step(String master, int seconds, long from, long until) {
    boolean touches(long first, long last) {
      return from <= last && until >= first;
    }
  }

  Step begin(String master, int seconds, long at) {
    Step step = new Step(master, seconds, at, Long.MAX_VALUE);
    steps.add(step);
    return step;
  }

  void end(Step step, long at) {
    steps.set(steps.indexOf(step), new Step(step.master, step.seconds, step.from, at));
  }

  /** When a clock was last behind, up to this time. */
  long lastBehind(long now) {
    return steps.stream()
        .filter(it -> it.seconds < 0 && it.from <= now)
        .mapToLong(it -> Math.min(now, it.until))
        .max()
        .orElse(Long.MIN_VALUE);
  }

  /**
   * Whether two masters' clocks can have agreed that a record is older than it is: both were behind
   * for its stamp, or both ahead for its removal.
   */
  boolean twoMayHaveMisled(Lapse lapse) {
    Tenure tenure = lapse.tenure();
    return twoWere(it -> it.seconds < 0, tenure.writer(), tenure.written(), lapse)
        || twoWere(it -> it.seconds > 0, lapse.remover(), lapse.at(), lapse);
  }

  private boolean twoWere(Predicate<Step> wrong, String leader, long until, Lapse lapse) {
    long asked = lapse.tenure().asked();
    List<Step> alike = steps.stream().filter(wrong).toList();
    return alike.stream().anyMatch(it -> it.master.equals(leader) && it.touches(asked, until))
        && alike.stream()
            .anyMatch(
                it -> !it.master.equals(leader) && it.touches(asked - REMEMBERED, lapse.at()));
  }

  @Override
  public String toString() {
    return "steps of clocks: " + steps;
  }
}
