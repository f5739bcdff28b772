package io.registrar.campaign;

import io.registrar.campaign.Ambush.SlowDisks;
import io.registrar.campaign.Ambush.Target;
import io.registrar.campaign.cluster.Engine;
import io.registrar.campaign.cluster.Moment;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Draws ambushes, from the seed alone. Any fault may meet any moment and target, but minutes hold
 * too few rounds for that product. So most are of the pairs in which the fault undoes or hides what
 * the moment has just promised.
 */
final class Ambushes {
  private static final List<Pair> SHARPEST =
      List.of(
          new Pair(Moment.ACKNOWLEDGED, Fault.POWER_LOSS, Target.KEEPERS),
          new Pair(Moment.ACKNOWLEDGED, Fault.POWER_LOSS, Target.MAJORITY),
          new Pair(Moment.COMMIT_IN_FLIGHT, Fault.SILENCE, Target.LEADER),
          new Pair(Moment.COMMIT_IN_FLIGHT, Fault.PAUSE, Target.LEADER),
          new Pair(Moment.VOTE_SENT, Fault.POWER_LOSS, Target.SCENE),
          new Pair(Moment.LEASE_WON, Fault.PAUSE, Target.SCENE),
          new Pair(Moment.SNAPSHOT_BEGUN, Fault.KILL, Target.SCENE),
          new Pair(Moment.SNAPSHOT_ENDED, Fault.POWER_LOSS, Target.KEEPERS));

  private final List<Fault> faults;
  private final Random random;
  private final Deck<Moment> moments;
  private final List<Pair> sharpest;
  private final Deck<Pair> pairs;

  private record Pair(Moment moment, Fault fault, Target target) {}

  Ambushes(Engine engine, List<Fault> faults, long seed) {
    this.faults = faults;
    random = new Random(seed);
    List<Moment> possible =
        Stream.of(Moment.values())
            .filter(it -> engine == Engine.LOG || !it.isOfSnapshot())
            .toList();
    moments = new Deck<>(possible, random);
    sharpest =
        SHARPEST.stream()
            .filter(it -> possible.contains(it.moment()) && faults.contains(it.fault()))
            .toList();
    pairs = new Deck<>(sharpest, random);
  }

  Ambush next() {
    Pair pair =
        sharpest.isEmpty() || random.nextInt(4) == 0
            ? new Pair(moments.draw(), any(faults), any(List.of(Target.values())))
            : pairs.draw();
    // Slow disks would put an election off for longer than an ambush waits.
    SlowDisks disks =
        random.nextInt(3) == 0 || pair.moment() == Moment.LEASE_WON
            ? SlowDisks.NONE
            : SlowDisks.ALL_BUT_THE_LEADERS;
    // Most last until another master can have taken over.
    int millis =
        random.nextInt(4) == 0 ? random.nextInt(100, 2_000) : random.nextInt(8_000, 15_000);
    return new Ambush(pair.moment(), pair.fault(), pair.target(), disks, millis, random.nextLong());
  }

  private <T> T any(List<T> among) {
    return among.get(random.nextInt(among.size()));
  }
}
