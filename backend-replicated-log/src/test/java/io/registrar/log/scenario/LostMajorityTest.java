package io.registrar.log.scenario;

import static io.registrar.log.internal.consensus.step.VoterDisks.Finding.EVERY_LOG_LOST;
import static io.registrar.log.internal.consensus.step.VoterDisks.Finding.MAJORITY_LOST;
import static io.registrar.log.internal.consensus.step.VoterDisks.Finding.STRANGERS_UNHEARD;
import static io.registrar.log.internal.consensus.step.VoterDisks.Finding.UNCONFIRMED;
import static io.registrar.log.internal.consensus.step.VoterDisks.Finding.VOTERS_UNHEARD;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Phase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The members report a loss if, and only if, the log does not recover once all of them run. */
class LostMajorityTest {
  private static final MemberId ONE = new MemberId(1);
  private static final MemberId TWO = new MemberId(2);
  private static final MemberId THREE = new MemberId(3);
  private static final MemberId FOUR = new MemberId(4);
  private static final MemberId FIVE = new MemberId(5);

  private enum Fate {
    RUNS,
    DOWN,
    WIPED,
    DAMAGED,
    ROLLED_BACK,
    DUPLICATED
  }

  /** What happened while the first member was down. */
  private enum Missed {
    NOTHING,
    NEW_DISKS,
    GROWTH,
    REMOVAL
  }

  @Test
  @Tag("slow")
  void aSampleOfTheCombinations() {
    SplittableRandom random = new SplittableRandom(1);
    for (int n = 0; n < 80; n++) {
      int voters = 2 + n % 4;
      List<Missed> pasts = pasts(voters);
      compare(
          voters, pasts.get(random.nextInt(pasts.size())), random.nextInt(combinations(voters)));
    }
  }

  @Test
  @Tag("long")
  void allSmallCombinationsAndManyLargeOnes() {
    for (int voters = 2; voters <= 5; voters++) {
      // A prime stride still gives each member each fate.
      int stride = voters < 4 ? 1 : voters == 4 ? 11 : 37;
      for (Missed missed : pasts(voters)) {
        for (int fates = 0; fates < combinations(voters); fates += stride) {
          compare(voters, missed, fates);
        }
      }
    }
  }

  /** These pasts need four ids, since the others must have a majority without the first. */
  private static List<Missed> pasts(int voters) {
    return voters < 4 ? List.of(Missed.NOTHING) : List.of(Missed.values());
  }

  private static int combinations(int voters) {
    return (int) Math.pow(Fate.values().length, voters);
  }

  private static void compare(int voters, Missed missed, int combination) {
    AdvisedCluster cluster = after(missed, voters, combination);
    List<Fate> fates = new ArrayList<>();
    for (MemberId id : cluster.listed) {
      Fate fate = Fate.values()[combination / combinations(id.value() - 1) % Fate.values().length];
      fates.add(fate);
      strike(cluster, id, fate);
    }
    cluster.settle();
    cluster.listed.forEach(cluster::start);
    cluster.settle();

    String what = fates + " after the first missed " + missed;
    // Two duplicates can draw off all messages between their originals, as a partition would.
    boolean divided = Collections.frequency(fates, Fate.DUPLICATED) > 1;
    // Those that are down may be the only ones to know of the change.
    boolean hidden =
        fates.contains(Fate.DOWN) && (missed == Missed.GROWTH || missed == Missed.REMOVAL);
    // A removed member that kept its disk never runs again.
    boolean allRun = cluster.up().noneMatch(it -> it.phase() == Phase.STOPPED);
    if (cluster.leader().isPresent()) {
      assertThat(cluster.everFound).as(what).doesNotContain(MAJORITY_LOST, EVERY_LOG_LOST);
      if (!divided) {
        assertThat(hidden ? cluster.found() : cluster.everFound).as(what).isEmpty();
      }
    } else if (allRun && !divided) {
      var lost =
          cluster.up().anyMatch(it -> it.base().isPresent()) ? MAJORITY_LOST : EVERY_LOG_LOST;
      assertThat(cluster.found()).as(what).contains(lost).isSubsetOf(lost, UNCONFIRMED);
    }
  }

  private static AdvisedCluster after(Missed missed, int voters, long seed) {
    AdvisedCluster cluster = new AdvisedCluster(missed == Missed.GROWTH ? 3 : voters, seed).begin();
    if (missed != Missed.NOTHING) {
      cluster.stop(ONE);
    }
    switch (missed) {
      case NOTHING -> {}
      case GROWTH -> IntStream.rangeClosed(4, voters).mapToObj(MemberId::new).forEach(cluster::add);
      case REMOVAL -> cluster.remove(cluster.listed.last());
      case NEW_DISKS -> {
        for (MemberId id : List.of(TWO, THREE, FOUR)) {
          if (voters == 5) {
            cluster.replaceDisk(id);
          } else {
            cluster.remove(id);
            cluster.stop(id).wipe();
            cluster.add(id);
          }
        }
      }
    }
    cluster.listed.forEach(id -> cluster.world.site(id).backUp());
    cluster.run(2 * World.TIMING.silence());
    cluster.world.acquire(cluster.leader().orElseThrow(), 0);
    cluster.run(World.TIMING.status());
    return cluster;
  }

  private static void strike(AdvisedCluster cluster, MemberId id, Fate fate) {
    switch (fate) {
      case RUNS -> {}
      case DOWN -> cluster.stop(id);
      case WIPED -> cluster.stop(id).wipe();
      case DAMAGED -> cluster.stop(id).lose();
      case ROLLED_BACK -> cluster.stop(id).setBack();
      case DUPLICATED -> cluster.world.stray(id, cluster.listed);
    }
    if (fate != Fate.DOWN) {
      cluster.start(id);
    }
  }

  @Test
  void aSlowFirstStartIsNoLoss() {
    AdvisedCluster cluster = new AdvisedCluster(3, 1);
    for (MemberId id : cluster.listed) {
      cluster.start(id);
      cluster.settle();
    }
    assertThat(cluster.leader()).isPresent();
    assertThat(cluster.everFound).isEmpty();
  }

  @Test
  void membersThatMayNotCreateALogHaveLostNone() {
    AdvisedCluster cluster = new AdvisedCluster(3, 1);
    for (MemberId id : cluster.listed) {
      cluster.start(id);
      cluster.stop(id).lose();
      cluster.start(id);
    }
    cluster.settle();
    assertThat(cluster.leader()).isEmpty();
    assertThat(cluster.everFound).isEmpty();
  }

  @Test
  void allMembersReportTheLossUntilAnOldDiskIsBack() {
    AdvisedCluster cluster = new AdvisedCluster(3, 1).begin();
    cluster.stop(TWO).backUp();
    List.of(TWO, THREE).forEach(cluster::renew);
    cluster.settle();
    assertThat(cluster.found()).containsExactly(MAJORITY_LOST, UNCONFIRMED, UNCONFIRMED);

    cluster.stop(TWO).setBack();
    cluster.start(TWO);
    cluster.run(2);
    assertThat(cluster.found()).isEmpty();
    cluster.settle();
    assertThat(cluster.leader()).isPresent();
  }

  @Test
  void aVoterThatIsDownDoesNotHideTheLoss() {
    AdvisedCluster cluster = new AdvisedCluster(5, 1).begin();
    cluster.stop(TWO);
    List.of(THREE, FOUR, FIVE).forEach(cluster::renew);
    cluster.settle();
    assertThat(cluster.found()).containsOnly(VOTERS_UNHEARD);
  }

  @Test
  void aRemovedMemberThatIsStillListedDoesNotHideTheLoss() {
    AdvisedCluster cluster = new AdvisedCluster(4, 1).begin();
    cluster.remove(FOUR);
    List.of(TWO, THREE).forEach(cluster::renew);
    cluster.settle();
    assertThat(cluster.found()).contains(MAJORITY_LOST);
  }

  @Test
  void aSurvivorThatMissedTheGrowthAsksForTheAddedMembers() {
    AdvisedCluster cluster = after(Missed.GROWTH, 5, 1);
    List.of(FOUR, FIVE).forEach(cluster::stop);
    List.of(TWO, THREE).forEach(cluster::renew);
    cluster.start(ONE);
    cluster.settle();
    assertThat(cluster.everFound).containsOnly(STRANGERS_UNHEARD);
  }

  @Test
  void duplicatesThatNeverHearTheLeaderAreNotSure() {
    AdvisedCluster cluster = after(Missed.REMOVAL, 4, 858);
    cluster.start(ONE);
    List.of(TWO, THREE).forEach(id -> strike(cluster, id, Fate.DUPLICATED));
    strike(cluster, FOUR, Fate.DAMAGED);
    cluster.settle();
    assertThat(cluster.leader()).isPresent();
    assertThat(cluster.everFound).isSubsetOf(UNCONFIRMED);
  }
}
