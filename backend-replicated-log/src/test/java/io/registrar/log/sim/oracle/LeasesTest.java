package io.registrar.log.sim.oracle;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.log.internal.consensus.model.Ballot;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.step.RequestId;
import io.registrar.log.paxos.StopReason;
import org.junit.jupiter.api.Test;

class LeasesTest {
  private static final RequestId CAMPAIGN = new RequestId(1);
  private static final ReplicaEvent ELECTED = new ReplicaEvent.Elected(CAMPAIGN, Ballot.NONE);
  private static final ReplicaEvent STOPPED = new ReplicaEvent.Stopped(StopReason.FOUNDED_ALONE);

  private final Leases leases = new Leases();

  @Test
  void leaseEndsBeforeItsHolderStops() {
    leases.told(1, ELECTED);
    assertThatThrownBy(() -> leases.told(1, STOPPED))
        .isInstanceOf(Violation.class)
        .hasMessageStartingWith("L2");

    leases.told(1, new ReplicaEvent.LeaseEnded(CAMPAIGN));
    assertThatCode(() -> leases.told(1, STOPPED)).doesNotThrowAnyException();
  }

  @Test
  void whileClocksAreRightOneHoldsTheLease() {
    leases.clocksAreRight();
    leases.told(1, ELECTED);
    assertThatThrownBy(() -> leases.told(2, ELECTED))
        .isInstanceOf(Violation.class)
        .hasMessageStartingWith("L1");
  }
}
