package io.registrar.log.internal.runtime.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.paxos.Position;
import io.registrar.log.replica.ReplicaEndedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only a request that the replica has not seen, and never will, counts as withdrawn. */
class PendingRequestTest {
  private static final RequestResult WITHDRAWN =
      new RequestResult.Refused(RequestResult.Reason.WITHDRAWN);
  private static final RequestResult TAKEN = new RequestResult.Taken(new Position(7));

  private final PendingRequests requests = new PendingRequests();
  private final ReplicaEndedException why = new ReplicaEndedException("the disk has failed", null);

  @Test
  void theEndOfTheReplicaLeavesOnlyWhatItHasSeenInDoubt() throws Exception {
    PendingRequest seen = requests.begin(PendingRequest::withdraw);
    PendingRequest waiting = requests.begin(PendingRequest::withdraw);
    assertThat(seen.claim()).isTrue();
    requests.end(why);
    PendingRequest late = requests.begin(PendingRequest::withdraw);

    assertThatThrownBy(() -> seen.await(0)).isInstanceOf(ReplicaEndedException.class);
    for (PendingRequest unseen : new PendingRequest[] {waiting, late}) {
      assertThat(resultOf(unseen.await(0))).isEqualTo(WITHDRAWN);
      assertThat(unseen.claim()).isFalse();
    }
  }

  @Test
  void aRequestThatTheReplicaHasSeenKeepsItsOwnResult() throws Exception {
    PendingRequest other = requests.begin(PendingRequest::withdraw);
    PendingRequest seen = requests.begin(PendingRequest::withdraw);
    seen.claim();

    assertThat(seen.withdraw()).isFalse();
    assertThat(seen.isDone()).isFalse();
    requests.complete(new ReplicaEvent.Settled(seen.request(), TAKEN));
    requests.end(why);
    assertThat(resultOf(seen.await(0))).isEqualTo(TAKEN);
    assertThat(resultOf(other.await(0))).isEqualTo(WITHDRAWN);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCallerThatGivesUpWithdrawsItsRequest(boolean interrupted) throws Exception {
    PendingRequest waiting = requests.begin(PendingRequest::withdraw);
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    ReplicaEvent end = waiting.awaitOrCancel(interrupted ? Long.MAX_VALUE : 0);

    assertThat(Thread.interrupted()).isEqualTo(interrupted);
    assertThat(resultOf(end)).isEqualTo(WITHDRAWN);
    assertThat(waiting.claim()).isFalse();
  }

  private static RequestResult resultOf(ReplicaEvent end) {
    return ((ReplicaEvent.Settled) end).result();
  }
}
