package io.registrar.log.internal.consensus.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.consensus.model.Content;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.consensus.model.ProposalTag;
import io.registrar.log.internal.consensus.model.Start;
import io.registrar.log.internal.consensus.state.EntryRules;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.consensus.step.ReplicaConfig;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.step.RequestId;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.Footing;
import io.registrar.log.paxos.Incarnation;
import io.registrar.log.paxos.LogBase;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.Position;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A proposal is refused only while no member can have accepted it at an open position. */
class ProposalQueueTest {
  private static final Member SELF = new Member(new MemberId(1), new Incarnation(11));
  private static final RequestId REQUEST = new RequestId(1);
  private static final Content.Append APPEND = new Content.Append(1, 0, 1, Bytes.EMPTY);
  private static final Entry OWN = new Entry(new ProposalTag(1, 1), APPEND);
  private static final ProposalTag OTHER = new ProposalTag(2, 1);

  private final ReplicaContext context =
      new ReplicaContext(
          ReplicaConfig.of(SELF.id(), new TreeSet<>(List.of(SELF.id()))),
          () -> 4,
          SELF,
          new Start(1, 1));
  private final ProposalQueue queue = new ProposalQueue(context);

  enum Event {
    WITHDRAWAL,
    STOP,
    LOSS_OF_VOTE,
    LATER_EPOCH_KNOWN,
    SNAPSHOT_SKIPS_IT,
    SNAPSHOT_OF_A_LATER_EPOCH,
    OWN_CHOSEN,
    OTHER_CHOSEN,
    TAKEOVER_CHOSEN
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      # in flight | what happens             | result
      false | WITHDRAWAL                     | WITHDRAWN
      false | STOP                           | STOPPED
      false | LOSS_OF_VOTE                   | NOT_A_VOTER
      false | TAKEOVER_CHOSEN                | FENCED
      false | SNAPSHOT_SKIPS_IT              |
      true  | WITHDRAWAL                     |
      true  | WITHDRAWAL OWN_CHOSEN          | Taken
      true  | WITHDRAWAL OTHER_CHOSEN        | WITHDRAWN
      true  | WITHDRAWAL SNAPSHOT_SKIPS_IT   | Unknown
      true  | STOP                           | Unknown
      true  | LOSS_OF_VOTE                   |
      true  | LOSS_OF_VOTE OWN_CHOSEN        | Taken
      true  | OTHER_CHOSEN                   |
      true  | TAKEOVER_CHOSEN                | FENCED
      true  | LATER_EPOCH_KNOWN              |
      true  | LATER_EPOCH_KNOWN OWN_CHOSEN   | NO_EFFECT
      true  | SNAPSHOT_SKIPS_IT              | Unknown
      true  | SNAPSHOT_OF_A_LATER_EPOCH STOP | Unknown
      """)
  void aProposalGetsOneResultAndOnlyOnceItIsCertain(
      boolean inFlight, String events, String result) {
    install(1, 1);
    EntryProposal proposal = new EntryProposal(new Input.Propose(REQUEST, APPEND));
    queue.add(proposal);
    if (inFlight) {
      proposal.markInFlight(context.log.next(), OWN);
    }
    for (String event : events.split(" ")) {
      happen(Event.valueOf(event));
      queue.observe(context.log.takeLearned());
    }

    assertThat(context.deliveries.release())
        .filteredOn(ReplicaEvent.Settled.class::isInstance)
        .map(settled -> nameOf(((ReplicaEvent.Settled) settled).result()))
        .isEqualTo(result == null ? List.of() : List.of(result));
    assertThat(queue.claim().isPresent()).as("it may still be proposed").isEqualTo(result == null);
  }

  private void happen(Event event) {
    switch (event) {
      case WITHDRAWAL -> queue.withdraw(REQUEST);
      case STOP -> queue.refuseAll(RequestResult.Reason.STOPPED);
      case LOSS_OF_VOTE -> queue.refuseAll(RequestResult.Reason.NOT_A_VOTER);
      case LATER_EPOCH_KNOWN -> install(1, 2);
      case SNAPSHOT_SKIPS_IT -> install(2, 1);
      case SNAPSHOT_OF_A_LATER_EPOCH -> install(5, 2);
      case OWN_CHOSEN -> context.log.learn(OWN);
      case OTHER_CHOSEN -> context.log.learn(new Entry(OTHER, new Content.NoOp()));
      case TAKEOVER_CHOSEN ->
          context.log.learn(new Entry(OTHER, new Content.BeginEpoch(2, Bytes.EMPTY)));
    }
  }

  private void install(long through, long epoch) {
    Position last = new Position(through);
    Membership alone = Membership.of(Position.ZERO, List.of(SELF));
    LogBase base = new LogBase(new EnsembleId(1, 2), last.next(), alone, epoch, 0);
    context.log.install(new Footing(base, last), new EntryRules(base), last, Optional.empty());
  }

  private static String nameOf(RequestResult result) {
    return result instanceof RequestResult.Refused refused
        ? refused.reason().name()
        : result.getClass().getSimpleName();
  }
}
