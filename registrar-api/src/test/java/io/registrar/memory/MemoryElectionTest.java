package io.registrar.memory;

import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.Candidate;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Embedders test their failovers on this election, and the kit does not cover it. */
class MemoryElectionTest {
  private static final Candidate ANN = new Candidate("ann", "");
  private static final Candidate BOB = new Candidate("bob", "");

  enum End {
    RESIGNED,
    DEPOSED,
    RUN_OUT
  }

  @ParameterizedTest
  @EnumSource
  void aLeaseEndsBeforeTheNextAndItsLateResignationHarmsNobody(End end) throws Exception {
    var memory = new SharedMemory();
    Election election = memory.open().election();
    Leadership first = election.campaign(ANN, ZERO).orElseThrow();
    assertThat(election.campaign(BOB, ZERO)).isEmpty();
    switch (end) {
      case RESIGNED -> first.resign();
      case DEPOSED -> memory.depose();
      case RUN_OUT -> memory.letLeaseRunOut();
    }
    assertThat(first.awaitEnd(ZERO)).isTrue();

    Leadership second = election.campaign(BOB, ZERO).orElseThrow();
    first.resign();
    assertThat(election.campaign(ANN, ZERO)).isEmpty();
    assertThat(second.awaitEnd(ZERO)).isFalse();
  }
}
