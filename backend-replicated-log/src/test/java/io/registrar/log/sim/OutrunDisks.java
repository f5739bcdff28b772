package io.registrar.log.sim;

import java.util.ArrayList;
import java.util.List;

/**
 * Draws the stretches of {@link FaultClass#OUTRUN_DISK}. A process takes the lead, its disk becomes
 * slow, and it goes on with every kind of work. Then it loses power, or the disk recovers.
 */
final class OutrunDisks {
  private final Settings settings;
  private final RandomStream random;
  private final List<Decision> decisions = new ArrayList<>();

  private OutrunDisks(long seed, Settings settings) {
    this.settings = settings;
    this.random = RandomStream.of(seed, "outrun disks");
  }

  static List<Decision> draw(long seed, Settings settings) {
    OutrunDisks plan = new OutrunDisks(seed, settings);
    long time = plan.random.between(300, 2_500);
    while (time < settings.safetyMillis()) {
      time = plan.stretch(time) + plan.random.between(1, 2 * settings.meanFaultGapMillis());
    }
    return plan.decisions;
  }

  /** Returns when it ends. */
  private long stretch(long begin) {
    int leader = random.below(settings.processes());
    long slow = begin + random.between(0, 60);
    long end = slow + random.between(20, random.oneOf(200, 1_000, 2_500));
    at(begin, Verb.ACQUIRE, leader, 0);
    at(slow, Verb.SLOW_DISK, leader, random.between(20, random.oneOf(100, 1_000, 3_000)));
    for (long time = slow + 1; time < end; time += random.between(1, (end - slow) / 4)) {
      work(time, leader);
    }
    at(end, Verb.SLOW_DISK, leader, 0);
    if (random.perMille(700)) {
      at(end, Verb.CRASH, leader, random.oneOf(0, 0, 0, 1, 2, 3, 8));
      at(end + random.between(1, random.oneOf(20, 1_000)), Verb.RESTART, leader, 0);
    }
    return end;
  }

  private void work(long time, int leader) {
    int other = random.below(settings.processes());
    switch (random.below(12)) {
      case 0 -> at(time, Verb.TRUNCATE, leader, random.between(0, 2));
      case 1 -> at(time, Verb.READ, random.oneOf(leader, other), 0);
      case 2 -> at(time, Verb.CONFIRM, leader, 0);
      case 3 -> at(time, random.perMille(700) ? Verb.CAMPAIGN : Verb.RESIGN, leader, 0);
      case 4 -> {
        if (settings.has(FaultClass.RECONFIGURE)) {
          at(time, random.perMille(500) ? Verb.ADD_MEMBER : Verb.REMOVE_MEMBER, leader, other);
        }
      }
      default -> at(time, Verb.COMMIT, leader, random.between(1, 4));
    }
  }

  private void at(long time, Verb verb, int node, long argument) {
    decisions.add(new Decision.At(time, new Action(verb, node, argument)));
  }
}
