package io.registrar.log.sim;

import io.registrar.log.internal.consensus.message.ProtocolVersion;
import io.registrar.log.internal.consensus.step.ReplicaConfig;
import io.registrar.log.internal.consensus.step.ReplicaLimits;
import io.registrar.log.paxos.Timing;
import java.util.EnumSet;
import java.util.Set;

/**
 * What one seed draws for itself: the size of the ensemble, which kinds of trouble it meets and how
 * much of each.
 */
final class Settings {
  private final Set<FaultClass> faults = EnumSet.noneOf(FaultClass.class);
  private final int members;
  private final int spares;
  private final long safetyMillis;
  private final int lossPerMille;
  private final int latePerMille;
  private final int stashPerMille;
  private final int twicePerMille;
  private final long lateMillis;
  private final long stashMillis;
  private final int slowSyncPerMille;
  private final long slowSyncMillis;
  private final long meanFaultGapMillis;
  private final long meanWorkGapMillis;
  private final boolean reckless;
  private final ReplicaLimits bounds;
  private final int oldVersionsPerMille;
  private final Timing timing;
  private final int ambushPerMille;
  private final int rivalPerMille;
  private final int staleAnswerPerMille;

  Settings(long seed, Set<FaultClass> allowed) {
    RandomStream random = RandomStream.of(seed, "settings");
    // Newer fault classes use their own random streams, so that old seeds give the same runs.
    RandomStream later = RandomStream.of(seed, "later settings");
    RandomStream endings = RandomStream.of(seed, "settings of endings");
    RandomStream answers = RandomStream.of(seed, "settings of answers");
    RandomStream disks = RandomStream.of(seed, "settings of disks");
    RandomStream timers = RandomStream.of(seed, "settings of timers");
    RandomStream founders = RandomStream.of(seed, "settings of founders");
    for (FaultClass fault : FaultClass.all()) {
      RandomStream stream =
          switch (fault) {
            case RIVAL -> later;
            case ENDING -> endings;
            case STALE_ANSWER -> answers;
            case OUTRUN_DISK -> disks;
            case TIMER -> timers;
            case NEW_FOUNDER -> founders;
            default -> random;
          };
      // NEW_FOUNDER takes the place of the other faults for seconds, so fewer seeds have it.
      int perMille = fault == FaultClass.NEW_FOUNDER ? 125 : 500;
      boolean on = stream.perMille(perMille) || allowed.contains(FaultClass.EVERY);
      if (on && allowed.contains(fault)) {
        faults.add(fault);
      }
    }
    members = random.oneOf(1, 3, 3, 3, 3, 3, 5, 5, 2, 4);
    spares = faults.contains(FaultClass.RECONFIGURE) ? random.oneOf(1, 1, 2) : 0;
    safetyMillis = random.between(3_000, 12_000);
    lossPerMille = rate(random, FaultClass.LOSS, 300);
    latePerMille = rate(random, FaultClass.LATE, 300);
    stashPerMille = rate(random, FaultClass.STASH, 100);
    twicePerMille = rate(random, FaultClass.TWICE, 300);
    lateMillis = random.between(20, 400);
    stashMillis = random.between(1_000, 10_000);
    slowSyncPerMille = rate(random, FaultClass.SLOW_SYNC, 500);
    slowSyncMillis = random.between(5, 500);
    meanFaultGapMillis = random.between(100, 2_000);
    meanWorkGapMillis = random.between(20, 400);
    reckless = random.perMille(150);
    bounds =
        new ReplicaLimits(
            random.oneOf(1_024, 65_536),
            random.oneOf(2, 8, 64),
            random.oneOf(1, 600, 1 << 20),
            random.oneOf(0, 2, 64),
            disks.oneOf(0, 600, 1 << 20, 1 << 20));
    oldVersionsPerMille = random.oneOf(0, 0, 300);
    Timing plain = Timing.DEFAULT;
    timing =
        new Timing(
            random.oneOf(2, 4, 6),
            plain.lease(),
            plain.grace(),
            plain.retry(),
            plain.backoff(),
            random.oneOf(10, 25, 25),
            plain.silence(),
            plain.feedSilence());
    ambushPerMille = rate(random, FaultClass.AMBUSH, 100);
    rivalPerMille = rate(later, FaultClass.RIVAL, 600);
    staleAnswerPerMille = rate(answers, FaultClass.STALE_ANSWER, 400);
  }

  /** Small limits, so that they are met. */
  ReplicaConfig configure(ReplicaConfig config) {
    boolean old =
        Math.floorMod(RandomStream.mix(oldVersionsPerMille, config.self().value(), 1, 1), 1_000)
            < oldVersionsPerMille;
    ProtocolVersion version = old ? ProtocolVersion.V1 : config.version();
    return new ReplicaConfig(config.self(), config.members(), timing, bounds, version);
  }

  /**
   * Whether more disks may be lost than the others can make up for; then nothing but safety is
   * asked for.
   */
  boolean isReckless() {
    return reckless;
  }

  private int rate(RandomStream random, FaultClass fault, int most) {
    int drawn = random.below(most) + 1;
    return faults.contains(fault) ? drawn : 0;
  }

  boolean has(FaultClass fault) {
    return faults.contains(fault);
  }

  Set<FaultClass> faults() {
    return faults;
  }

  /** Processes that are members from the beginning. */
  int members() {
    return members;
  }

  /** Processes that an operator may add later; in the beginning they are members of nothing. */
  int spares() {
    return spares;
  }

  int processes() {
    return members + spares;
  }

  Timing timing() {
    return timing;
  }

  long safetyMillis() {
    return safetyMillis;
  }

  int lossPerMille() {
    return lossPerMille;
  }

  int latePerMille() {
    return latePerMille;
  }

  int stashPerMille() {
    return stashPerMille;
  }

  int twicePerMille() {
    return twicePerMille;
  }

  /** How many of the messages on which a position may hang meet a cut of the links. */
  int ambushPerMille() {
    return ambushPerMille;
  }

  /** How many of the requests to accept a membership make a rival of whoever receives them. */
  int rivalPerMille() {
    return rivalPerMille;
  }

  /** How many of the answers come behind a later question. */
  int staleAnswerPerMille() {
    return staleAnswerPerMille;
  }

  long lateMillis() {
    return lateMillis;
  }

  long stashMillis() {
    return stashMillis;
  }

  int slowSyncPerMille() {
    return slowSyncPerMille;
  }

  long slowSyncMillis() {
    return slowSyncMillis;
  }

  long meanFaultGapMillis() {
    return meanFaultGapMillis;
  }

  long meanWorkGapMillis() {
    return meanWorkGapMillis;
  }
}
