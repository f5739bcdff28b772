package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

class CommitRoundsTest {
  private final CommitRounds rounds = new CommitRounds();

  @Test
  void anEntrysRoundBeginsWhenTheCommitAheadOfItIsChosen() {
    rounds.proposed(100);
    LongUnaryOperator round = rounds.timeEntry(105);
    rounds.chosen(120);

    assertThat(round.applyAsLong(150)).isEqualTo(30);
    assertThat(rounds.lastNanos()).isEqualTo(20);
  }

  @Test
  void theCommitBehindAnEntryDoesNotShortenItsRound() {
    rounds.proposed(100);
    rounds.chosen(102);
    LongUnaryOperator round = rounds.timeEntry(105);
    rounds.proposed(106);
    rounds.chosen(149); // before the entry's own thread has woken up

    assertThat(round.applyAsLong(150)).isEqualTo(45);
  }

  @Test
  void withoutCommitsTheWholeTimeCounts() {
    assertThat(rounds.timeEntry(-50).applyAsLong(-20)).isEqualTo(30);
    assertThat(rounds.lastNanos()).isZero();
  }
}
