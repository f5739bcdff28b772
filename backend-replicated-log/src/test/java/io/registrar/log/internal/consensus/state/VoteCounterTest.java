package io.registrar.log.internal.consensus.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.message.ProtocolVersion;
import io.registrar.log.internal.consensus.model.Ballot;
import io.registrar.log.internal.consensus.model.DurableProgress;
import io.registrar.log.internal.consensus.model.Observation;
import io.registrar.log.internal.consensus.model.Start;
import io.registrar.log.paxos.Incarnation;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.Position;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VoteCounterTest {
  private static final Member A = new Member(new MemberId(1), new Incarnation(11));
  private static final Member B = new Member(new MemberId(2), new Incarnation(22));
  private static final Member C = new Member(new MemberId(3), new Incarnation(33));
  private static final Start FIRST = new Start(1, 100);

  private final ObservedProgress observations = new ObservedProgress();
  private final VoteCounter tally =
      new VoteCounter(Membership.of(Position.ZERO, List.of(A, B, C)), observations);

  private static Envelope vote(Member from, DurableProgress progress) {
    return new Envelope(
        ProtocolVersion.V2,
        Optional.empty(),
        from,
        progress,
        List.of(),
        new Message.PreVoteGranted(1));
  }

  private static DurableProgress progress(Start start, long end) {
    return new DurableProgress(start, Ballot.NONE, new Position(end));
  }

  @Test
  void twoOfThreeAreAQuorumAndOneTwiceIsNot() {
    tally.count(vote(A, progress(FIRST, 1)));
    tally.count(vote(A, progress(FIRST, 2)));
    assertThat(tally.complete()).isFalse();
    tally.count(vote(C, progress(FIRST, 1)));
    assertThat(tally.complete()).isTrue();
    assertThat(tally.missing()).containsExactly(B);
  }

  @Test
  void anotherIncarnationOrAStrangerDoesNotCount() {
    tally.count(vote(A, progress(FIRST, 1)));
    tally.count(vote(new Member(B.id(), new Incarnation(23)), progress(FIRST, 1)));
    tally.count(vote(new Member(new MemberId(9), B.incarnation()), progress(FIRST, 1)));
    assertThat(tally.complete()).isFalse();
  }

  @Test
  void rolledBackVoterDoesNotCountUntilItCatchesUp() {
    tally.count(vote(A, progress(FIRST, 5)));
    tally.count(vote(B, progress(FIRST, 5)));
    observations.merge(new Observation(B, progress(FIRST, 6)));
    assertThat(tally.complete()).as("somebody has seen B at 6").isFalse();
    tally.refresh(vote(B, progress(FIRST, 6)));
    assertThat(tally.complete()).as("the same process has gone on").isTrue();
  }

  @Test
  void clonedMemberDoesNotVouchForTheOriginal() {
    tally.count(vote(A, progress(FIRST, 5)));
    tally.count(vote(B, progress(FIRST, 5)));
    observations.merge(new Observation(B, progress(new Start(2, 7), 5)));
    tally.refresh(vote(B, progress(new Start(2, 7), 5)));
    assertThat(tally.complete()).isFalse();
  }
}
