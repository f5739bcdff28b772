package io.registrar.campaign;

import io.registrar.campaign.TriggeredFault.Sequel;
import io.registrar.campaign.TriggeredFault.SlowDisks;
import io.registrar.campaign.TriggeredFault.Target;
import io.registrar.campaign.cluster.Engine;
import io.registrar.campaign.cluster.Moment;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Draws triggered faults, from the seed alone. Any fault may meet any moment and target, but
 * minutes hold too few rounds for that product. So most are of the pairs in which the fault undoes
 * or hides what the moment has just promised.
 */
final class TriggeredFaults {
  /** A lost write is the worst failure, so the pair that looks for it opens every campaign. */
  private static final List<Pair> SHARPEST =
      List.of(
          new Pair(Moment.ACKNOWLEDGED, Fault.FADING_POWER, Target.KEEPERS, SlowDisks.NONE),
          new Pair(Moment.ACKNOWLEDGED, Fault.POWER_LOSS, Target.KEEPERS, SlowDisks.THE_OTHERS),
          new Pair(Moment.ACKNOWLEDGED, Fault.POWER_LOSS, Target.MAJORITY, SlowDisks.THE_OTHERS),
          new Pair(Moment.COMMIT_IN_FLIGHT, Fault.SILENCE, Target.LEADER, SlowDisks.THE_OTHERS),
          new Pair(Moment.ACKNOWLEDGED, Fault.BROWNOUT, Target.LEADER, SlowDisks.NONE),
          new Pair(Moment.ACKNOWLEDGED, Fault.DEAFNESS, Target.STANDBY, SlowDisks.NONE),
          new Pair(Moment.COMMIT_IN_FLIGHT, Fault.OUTAGE, Target.LEADER, SlowDisks.THE_OTHERS),
          new Pair(Moment.COMMIT_IN_FLIGHT, Fault.PAUSE, Target.LEADER, SlowDisks.NONE),
          new Pair(Moment.VOTE_SENT, Fault.POWER_LOSS, Target.SCENE, SlowDisks.NONE),
          new Pair(Moment.LEASE_WON, Fault.PAUSE, Target.SCENE, SlowDisks.NONE),
          new Pair(Moment.SNAPSHOT_BEGUN, Fault.KILL, Target.SCENE, SlowDisks.THE_LEADERS),
          new Pair(Moment.SNAPSHOT_NEEDED, Fault.KILL, Target.SCENE, SlowDisks.THE_LEADERS),
          new Pair(Moment.SNAPSHOT_ENDED, Fault.POWER_LOSS, Target.KEEPERS, SlowDisks.THE_LEADERS));

  private final List<Fault> faults;
  private final boolean hasStandbys;
  private final Random random;
  private final Deck<Moment> moments;
  private final List<Pair> sharpest;
  private final Deck<Pair> pairs;
  private final Deck<Boolean> frees;

  private record Pair(Moment moment, Fault fault, Target target, SlowDisks disks) {
    boolean deposes() {
      return target == Target.LEADER || (target == Target.SCENE && moment != Moment.VOTE_SENT);
    }
  }

  TriggeredFaults(Engine engine, List<Fault> faults, long seed) {
    this.faults = faults;
    hasStandbys = engine.masters() > 1;
    random = new Random(seed);
    List<Moment> possible =
        Stream.of(Moment.values()).filter(it -> engine.isLog() || !it.isOfSnapshot()).toList();
    moments = new Deck<>(possible, random);
    // Elsewhere one machine stores the records, and a majority is the same as all.
    boolean replicated = engine == Engine.LOG || engine == Engine.ZOOKEEPER;
    sharpest =
        SHARPEST.stream()
            .filter(it -> possible.contains(it.moment()) && faults.contains(it.fault()))
            .filter(it -> replicated || it.target() != Target.MAJORITY)
            .toList();
    pairs = new Deck<>(sharpest, random).withFirstOnTop();
    frees = new Deck<>(List.of(true, true, false), random);
  }

  /** False if the campaign was asked for none of their faults. */
  boolean hasSharp() {
    return !sharpest.isEmpty();
  }

  /** For a round in which nothing else happens. Needs {@link #hasSharp}. */
  TriggeredFault nextSharp() {
    return plan(pairs.draw(), false);
  }

  /**
   * For a round with other faults. These may spoil it, so it leaves the short rounds' deck alone.
   */
  TriggeredFault next() {
    boolean free = sharpest.isEmpty() || frees.draw();
    Pair pair =
        free
            ? new Pair(
                moments.draw(),
                any(faults),
                any(List.of(Target.values())),
                any(List.of(SlowDisks.values())))
            : any(sharpest);
    return plan(pair, free);
  }

  private TriggeredFault plan(Pair pair, boolean free) {
    // The sharpest last until another master can have taken over, where that is their point.
    int millis =
        free
            ? random.nextInt(100, 15_000)
            : hasStandbys && pair.deposes()
                ? random.nextInt(11_000, 15_000)
                : random.nextInt(3_000, 4_000);
    // A leader that is the fault's own target must live to show what it makes of that, and a
    // standby falls behind only while the leader goes on.
    Sequel sequel =
        pair.target() == Target.LEADER
                || pair.target() == Target.STANDBY
                || pair.fault() == Fault.PAUSE
            ? Sequel.NONE
            : any(List.of(Sequel.values()));
    return new TriggeredFault(
        pair.moment(),
        pair.fault(),
        pair.target(),
        pair.disks(),
        sequel,
        millis,
        random.nextLong());
  }

  private <T> T any(List<T> among) {
    return among.get(random.nextInt(among.size()));
  }
}
