package io.registrar.log.sim;

import java.util.ArrayList;
import java.util.List;

/**
 * Draws the stretches of {@link FaultClass#TIMER}. Every process stands for election again and
 * again, as standbys do, so that the timers run. Traps are set, and something upsets the holder.
 */
final class AimedTimers {
  private final Settings settings;
  private final RandomStream random;
  private final List<Decision> decisions = new ArrayList<>();

  private AimedTimers(long seed, Settings settings) {
    this.settings = settings;
    this.random = RandomStream.of(seed, "aimed timers");
  }

  static List<Decision> draw(long seed, Settings settings) {
    AimedTimers plan = new AimedTimers(seed, settings);
    long time = plan.random.between(300, 1_500);
    while (time < settings.safetyMillis()) {
      time = plan.stretch(time) + plan.random.between(1, settings.meanFaultGapMillis());
    }
    return plan.decisions;
  }

  /** Returns when it ends. */
  private long stretch(long begin) {
    long upset = begin + random.between(100, 500);
    long end = upset + random.between(600, 1_200);
    Timer timer = random.pick(List.of(Timer.values()));
    for (int node = 0; node < settings.processes(); node++) {
      for (long time = begin; time < end; time += random.between(20, 200)) {
        at(time, Verb.CAMPAIGN, node, 0);
      }
      if (random.perMille(700)) {
        int offset = (int) random.between(-Aim.MOST_OFFSET, Aim.MOST_OFFSET);
        at(upset, Verb.AIM, node, new Aim(timer, offset, strike()).argument());
      }
    }
    upset(upset + 1, random.below(settings.processes()));
    return end;
  }

  /** Only a run with pauses gets an aimed one, since it is not asked for one holder at a time. */
  private Aim.Strike strike() {
    Aim.Strike strike =
        random.perMille(600)
            ? Aim.Strike.NOTHING
            : random.oneOf(Aim.Strike.PAUSE, Aim.Strike.CRASH);
    return strike == Aim.Strike.PAUSE && !settings.has(FaultClass.PAUSE)
        ? Aim.Strike.NOTHING
        : strike;
  }

  private void upset(long time, int node) {
    switch (random.below(4)) {
      case 0 -> at(time, Verb.RESIGN, node, 0);
      case 1 -> at(time, Verb.ACQUIRE, node, 0);
      default -> promiseAlone(time, node);
    }
  }

  /** A process promises a ballot that nobody else hears of, and forgets what it wanted it for. */
  private void promiseAlone(long time, int node) {
    long dies = time + random.between(10, 40);
    at(time, Verb.CUT_LINKS, 0, Partition.oneWay(node, settings.processes()));
    at(time + 1, Verb.ACQUIRE, node, 0);
    at(dies, Verb.CRASH, node, 0);
    at(dies + 1, Verb.HEAL_LINKS, 0, 0);
    at(dies + random.between(2, 100), Verb.RESTART, node, 0);
  }

  private void at(long time, Verb verb, int node, long argument) {
    if (time < settings.safetyMillis() || verb.kind() == Verb.Kind.REPAIR) {
      decisions.add(new Decision.At(time, new Action(verb, node, argument)));
    }
  }
}
