package io.registrar.log.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.consensus.Replica;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Phase;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Bringing an old disk back, as the members advise after a lost majority, mends the log. */
class OldDiskReturnsTest {
  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4, 5})
  void theOldDiskIsNotMadeToVoteForItsOwnReplacement(int voters) {
    AdvisedCluster cluster = new AdvisedCluster(voters, 1).begin();
    MemberId leader = cluster.leader().orElseThrow();
    cluster.world.acquire(leader, 0);
    cluster.run(World.TIMING.status());
    List<MemberId> lost =
        cluster.listed.stream().filter(id -> !id.equals(leader)).limit((voters + 1) / 2).toList();
    MemberId back = lost.get(0);
    cluster.stop(back).backUp();
    lost.forEach(cluster::renew);
    cluster.settle();
    assertThat(cluster.leader()).isEmpty();

    cluster.stop(back).setBack();
    cluster.start(back);
    cluster.settle();

    assertThat(cluster.leader()).isPresent();
    assertThat(cluster.up().map(Replica::phase)).containsOnly(Phase.VOTING);
  }
}
