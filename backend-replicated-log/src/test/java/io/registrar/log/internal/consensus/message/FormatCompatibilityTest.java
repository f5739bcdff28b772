package io.registrar.log.internal.consensus.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.StoredForms;
import io.registrar.log.internal.consensus.message.Message.Abstained;
import io.registrar.log.internal.consensus.message.Message.Following;
import io.registrar.log.internal.consensus.message.Message.Heartbeat;
import io.registrar.log.internal.consensus.message.Message.Status;
import io.registrar.log.internal.consensus.message.Message.Takeover;
import io.registrar.log.internal.consensus.model.Ballot;
import io.registrar.log.internal.consensus.model.BootstrapRecord;
import io.registrar.log.internal.consensus.model.Content;
import io.registrar.log.internal.consensus.model.DurableProgress;
import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.consensus.model.Observation;
import io.registrar.log.internal.consensus.model.ProposalTag;
import io.registrar.log.internal.consensus.model.RecordCodec;
import io.registrar.log.internal.consensus.model.Start;
import io.registrar.log.internal.consensus.model.Vote;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.Footing;
import io.registrar.log.paxos.Incarnation;
import io.registrar.log.paxos.LogBase;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.Phase;
import io.registrar.log.paxos.Position;
import io.registrar.log.paxos.StopReason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Records on disk and messages between members are written as the first release wrote them. */
class FormatCompatibilityTest {
  private static final Member MEMBER = new Member(new MemberId(3), new Incarnation(-5));
  private static final Ballot BALLOT = new Ballot(7, MEMBER, -9);
  private static final Position AT = new Position(1L << 40);
  private static final EnsembleId ENSEMBLE = new EnsembleId(-1, Long.MIN_VALUE);
  private static final Membership MEMBERSHIP =
      Membership.of(
          new Position(3), List.of(MEMBER, new Member(new MemberId(9), new Incarnation(1))));
  private static final LogBase BASE = new LogBase(ENSEMBLE, new Position(4), MEMBERSHIP, 2, 3);
  private static final Footing FOOTING = new Footing(BASE, new Position(8));
  private static final BootstrapRecord FOUNDING =
      new BootstrapRecord(ENSEMBLE, 4, Membership.of(Position.ZERO, List.of(MEMBER)));
  private static final DurableProgress PROGRESS = new DurableProgress(new Start(2, -3), BALLOT, AT);
  private static final Observation OBSERVATION = new Observation(MEMBER, PROGRESS);
  private static final ProposalTag TAG = new ProposalTag(-8, 12);
  private static final Bytes PAYLOAD = Bytes.of((byte) 0, (byte) -1, (byte) 7);
  private static final Entry ENTRY = new Entry(TAG, new Content.Append(1, 2, 3, PAYLOAD));

  private static final Map<String, Content> CONTENTS =
      Map.of(
          "no-op", new Content.NoOp(),
          "begin-epoch", new Content.BeginEpoch(4, PAYLOAD),
          "append", new Content.Append(4, 5, 9, PAYLOAD),
          "chunk", new Content.Chunk(4, AT, 17, PAYLOAD),
          "cut", new Content.Cut(4, BASE, 18),
          "change-membership", new Content.ChangeMembership(MEMBERSHIP));

  private static Map<String, DurableRecord> records() {
    Map<String, DurableRecord> records = new TreeMap<>();
    records.put("started", new DurableRecord.Started(MEMBER, new Start(4, -4, BALLOT, AT)));
    records.put("held", new DurableRecord.Held(FOUNDING));
    records.put("begun", new DurableRecord.Begun(FOUNDING));
    records.put("joined", new DurableRecord.Joined(Optional.of(ENSEMBLE)));
    records.put("joined-unknown", new DurableRecord.Joined(Optional.empty()));
    records.put("promised", new DurableRecord.Promised(BALLOT));
    records.put("accepted", new DurableRecord.Accepted(AT, new Vote(BALLOT, ENTRY)));
    records.put("learned", new DurableRecord.Learned(AT, ENTRY));
    records.put("chosen-through", new DurableRecord.ChosenThrough(AT));
    records.put("staging", new DurableRecord.Staging(FOOTING));
    records.put("staged", new DurableRecord.Staged(AT, ENTRY));
    records.put("installed", new DurableRecord.Installed(FOOTING));
    records.put("truncated", new DurableRecord.Truncated(FOOTING));
    records.put("votes-after", new DurableRecord.VotesAfter(AT, BALLOT));
    records.put("seen", new DurableRecord.Seen(List.of(OBSERVATION)));
    records.put("retired-replaced", new DurableRecord.Retired(StopReason.REPLACED));
    records.put("retired-removed", new DurableRecord.Retired(StopReason.REMOVED));
    records.put("retired-not-admitted", new DurableRecord.Retired(StopReason.NOT_ADMITTED));
    records.put("retired-superseded", new DurableRecord.Retired(StopReason.SUPERSEDED));
    records.put("retired-founded-alone", new DurableRecord.Retired(StopReason.FOUNDED_ALONE));
    records.put("retired-lost-alone", new DurableRecord.Retired(StopReason.LOST_ALONE));
    return records;
  }

  private static Map<String, Message> messages() {
    Map<String, Message> messages = new TreeMap<>();
    messages.put("prepare-after-lease", new Message.Prepare(BALLOT, AT, Takeover.AFTER_LEASE));
    messages.put("prepare-at-once", new Message.Prepare(BALLOT, AT, Takeover.AT_ONCE));
    messages.put(
        "promise", new Message.Promise(BALLOT, AT, AT, Optional.of(new Vote(BALLOT, ENTRY))));
    messages.put("promise-of-nothing", new Message.Promise(BALLOT, AT, AT, Optional.empty()));
    messages.put("accept", new Message.Accept(BALLOT, AT, ENTRY, Optional.of(TAG)));
    messages.put("accepted", new Message.Accepted(BALLOT, AT));
    messages.put("rejected", new Message.Rejected(BALLOT, Ballot.NONE));
    messages.put("abstained-learner", abstained(Abstained.Reason.LEARNER));
    messages.put("abstained-behind", abstained(Abstained.Reason.BEHIND));
    messages.put("abstained-chosen", abstained(Abstained.Reason.CHOSEN));
    messages.put("abstained-leased", abstained(Abstained.Reason.LEASED));
    messages.put("abstained-not-a-member", abstained(Abstained.Reason.NOT_A_MEMBER));
    messages.put(
        "heartbeat-asked", new Heartbeat(BALLOT, 5, AT, Optional.of(TAG), Heartbeat.Lease.ASKED));
    messages.put(
        "heartbeat-not-asked",
        new Heartbeat(BALLOT, 5, AT, Optional.empty(), Heartbeat.Lease.NOT_ASKED));
    messages.put("following-granted", new Following(BALLOT, 5, AT, Following.Lease.GRANTED));
    messages.put("following-withheld", new Following(BALLOT, 5, AT, Following.Lease.WITHHELD));
    messages.put("canvass", new Message.PreVote(5, AT));
    messages.put("canvassed", new Message.PreVoteGranted(5));
    messages.put("resigned", new Message.Resigned(BALLOT, 6));
    messages.put("fetch", new Message.Fetch(AT, 77));
    messages.put("entries", new Message.Entries(AT, List.of(ENTRY, ENTRY), AT));
    messages.put("stands-on", new Message.SnapshotOffer(FOOTING, AT));
    messages.put("ask-end", new Message.AskEnd(5, AT));
    messages.put("end-is", new Message.EndIs(5, AT, AT));
    messages.put("found", new Message.Found(FOUNDING));
    messages.put("holding", new Message.Holding(ENSEMBLE, 4));
    messages.put("begin", new Message.Begin(FOUNDING));
    messages.put("status-empty", status(Phase.EMPTY, Status.Reply.ANSWER));
    messages.put("status-holding", status(Phase.HOLDING, Status.Reply.NOTHING));
    messages.put("status-learning", status(Phase.LEARNING, Status.Reply.ANSWER));
    messages.put("status-voting", status(Phase.VOTING, Status.Reply.ANSWER));
    messages.put("status-stopped", status(Phase.STOPPED, Status.Reply.ANSWER));
    messages.put("ask-promise", new Message.AskPromise(AT));
    messages.put("promise-is", new Message.PromiseIs(AT, BALLOT));
    messages.put("set-back", new Message.RollbackNotice(OBSERVATION));
    messages.put("not-admitted", new Message.NotAdmitted(MEMBER, MEMBER));
    return messages;
  }

  private static Message abstained(Abstained.Reason reason) {
    return new Abstained(BALLOT, AT, AT, reason);
  }

  private static Message status(Phase phase, Status.Reply reply) {
    return new Status(phase, 3, AT, Optional.of(MEMBERSHIP), reply);
  }

  private static byte[] frame(Message message, ProtocolVersion version) {
    Envelope envelope =
        new Envelope(
            ProtocolVersion.V2,
            Optional.of(ENSEMBLE),
            MEMBER,
            PROGRESS,
            List.of(OBSERVATION),
            message);
    return EnvelopeCodec.encode(envelope, version).toArray();
  }

  @Test
  void contents() throws Exception {
    Map<String, byte[]> forms = new TreeMap<>();
    CONTENTS.forEach(
        (name, content) -> forms.put(name, new Entry(TAG, content).encode().toArray()));
    assertThat(forms).hasSize(6);
    StoredForms.check("entry", forms);
  }

  @Test
  void recordsOnDisk() throws Exception {
    Map<String, byte[]> forms = new TreeMap<>();
    records().forEach((name, record) -> forms.put(name, RecordCodec.encode(record).toArray()));
    StoredForms.check("disk", forms);
  }

  @Test
  void messagesBetweenMembers() throws Exception {
    Map<String, byte[]> forms = new TreeMap<>();
    messages().forEach((name, message) -> forms.put(name, frame(message, ProtocolVersion.V2)));
    forms.put("fetch-v1", frame(new Message.Fetch(AT, 77), ProtocolVersion.V1));
    StoredForms.check("message", forms);
  }
}
