package io.registrar.spi.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.Candidate;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The exact moments at which a term ends and a rival bids, which a simulation seldom meets. */
class CellMarginsTest {
  private static final Candidate A = new Candidate("a", "http://a");
  private static final Duration LEASE = Duration.ofSeconds(10);
  private static final long S = 1_000_000_000;

  private final CellProtocol.Step bid = CellProtocol.start(new UUID(1, 1), LEASE).bid(A, S);
  private final CellProtocol leader = bid.next().saw(bid.write(), S, 3 * S).win(A, 3 * S);
  private final long term = leader.held().orElseThrow().number();
  private final CellProtocol.Step renewal = leader.renew(term, 5 * S);

  @Test
  void aTermEndsNineTenthsOfALeaseAfterItsLastProvenWriteWasSent() {
    assertThat(leader.leftOf(term, 10 * S)).as("the bid").isZero();
    assertThat(renewal.next().saw(bid.write(), 6 * S, 7 * S).leftOf(term, 10 * S))
        .as("a renewal that has not arrived")
        .isZero();
    assertThat(renewal.next().saw(renewal.write(), 7 * S, 9 * S).leftOf(term, 14 * S))
        .as("a renewal that a later read proves")
        .isZero();
  }

  @Test
  void aProofAfterTheEndRevivesNothing() {
    CellProtocol late = renewal.next().saw(renewal.write(), 5 * S, 10 * S);

    assertThat(late.leftOf(term, 10 * S)).isNotPositive();
    assertThat(late.win(A, 10 * S).held()).isEmpty();
  }

  @Test
  void aRivalWaitsTheHoldersLeaseFromItsFirstAnswerToItsLastRequest() {
    CellProtocol rival =
        CellProtocol.start(new UUID(2, 2), LEASE.dividedBy(10))
            .saw(bid.write(), S, 2 * S)
            .saw(renewal.write(), 4 * S, 6 * S);

    assertThat(rival.saw(renewal.write(), 16 * S - 1, 20 * S).bid(A, 20 * S).write()).isEmpty();
    assertThat(rival.saw(renewal.write(), 16 * S, 20 * S).bid(A, 20 * S).write()).isPresent();
  }

  @Test
  void aReleaseSparesATermInUseAndAnothersNote() {
    CellNote anothers = new CellNote(new UUID(2, 2), 1, LEASE, Optional.of(A));

    assertThat(leader.release(4 * S).write()).isEmpty();
    assertThat(leader.end().saw(Optional.of(anothers), 4 * S, 4 * S).release(4 * S).write())
        .isEmpty();
  }
}
