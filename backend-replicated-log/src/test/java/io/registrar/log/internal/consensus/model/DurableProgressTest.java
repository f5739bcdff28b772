package io.registrar.log.internal.consensus.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.paxos.Incarnation;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Position;
import org.junit.jupiter.api.Test;

/** A member that reports less progress than was seen has lost data, even if it catches up. */
class DurableProgressTest {
  private static final Member OTHER = new Member(new MemberId(2), new Incarnation(2));
  private static final Ballot LOW = new Ballot(2, OTHER, 7);
  private static final Ballot HIGH = new Ballot(3, OTHER, 7);
  private static final Position FOUR = new Position(4);
  private static final Position FIVE = new Position(5);
  private static final DurableProgress SEEN = new DurableProgress(new Start(1, 7), HIGH, FIVE);

  private static DurableProgress later(Ballot began, Position end) {
    return new DurableProgress(
        new Start(2, 9, began, end), new Ballot(9, OTHER, 9), new Position(9));
  }

  @Test
  void memberThatStartedBehindStillCountsAsRolledBack() {
    assertThat(later(HIGH, FIVE).isBehind(SEEN)).isFalse();
    assertThat(later(LOW, FIVE).isBehind(SEEN)).isTrue();
    assertThat(later(HIGH, FOUR).isBehind(SEEN)).isTrue();
    assertThat(later(Ballot.NONE, Position.ZERO).isBehind(SEEN)).isTrue();
    assertThat(later(Ballot.NONE, Position.ZERO).isBehind(DurableProgress.NONE)).isFalse();
  }

  @Test
  void progressOfThisStartDoesNotImplyARollback() {
    DurableProgress now = later(LOW, FOUR);
    assertThat(now.isBehind(new DurableProgress(now.start(), HIGH, FIVE))).isFalse();
  }

  @Test
  void anEarlierStartOrAnotherProcessLacks() {
    assertThat(new DurableProgress(new Start(1, 8), HIGH, FIVE).isBehind(SEEN)).isTrue();
    assertThat(SEEN.isBehind(later(HIGH, FIVE))).isTrue();
    assertThat(new DurableProgress(new Start(1, 7), LOW, FIVE).isBehind(SEEN)).isTrue();
    assertThat(new DurableProgress(new Start(1, 7), HIGH, FOUR).isBehind(SEEN)).isTrue();
    assertThat(SEEN.isBehind(SEEN)).isFalse();
  }
}
