package io.registrar.log.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.transport.PeerState.Reach;
import io.registrar.log.paxos.MemberId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PeerStateTest {
  private static final MemberId TWO = new MemberId(2);
  private static final MemberId THREE = new MemberId(3);
  private static final List<MemberId> VOTERS = List.of(TWO, THREE);

  @Test
  void theBacklogIsTheLargestAmongTheGivenMembers() {
    Map<MemberId, PeerState> links =
        Map.of(
            TWO,
            link(Reach.BOTH, 5, 7),
            THREE,
            link(Reach.BOTH, 0, 9),
            new MemberId(4),
            link(Reach.NONE, 99, 99));

    assertThat(PeerState.backlog(VOTERS, links)).hasValue(12);
  }

  @Test
  void thereIsNoBacklogToTellUnlessEachMemberHasBothConnections() {
    PeerState whole = link(Reach.BOTH, 0, 0);
    assertThat(PeerState.backlog(VOTERS, Map.of(TWO, whole))).isEmpty();
    for (Reach reach : List.of(Reach.NONE, Reach.DIALED, Reach.ACCEPTED)) {
      assertThat(PeerState.backlog(VOTERS, Map.of(TWO, whole, THREE, link(reach, 0, 0)))).isEmpty();
    }
  }

  private static PeerState link(Reach reach, long waiting, long unacknowledged) {
    return new PeerState(
        reach,
        Optional.empty(),
        0,
        waiting,
        unacknowledged,
        Optional.empty(),
        Optional.empty(),
        Duration.ZERO,
        Duration.ZERO);
  }
}
