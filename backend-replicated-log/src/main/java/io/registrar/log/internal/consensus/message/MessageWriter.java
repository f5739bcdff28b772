package io.registrar.log.internal.consensus.message;

import io.registrar.log.internal.consensus.model.Ballot;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.consensus.model.ProposalTag;
import io.registrar.log.internal.consensus.model.Vote;
import io.registrar.log.internal.consensus.wire.ValueCodec;
import io.registrar.log.internal.consensus.wire.WireWriter;

/** Writes a kind and the fields of a message. */
final class MessageWriter implements MessageHandler {
  private final WireWriter out;
  private final ProtocolVersion version;

  MessageWriter(WireWriter out, ProtocolVersion version) {
    this.out = out;
    this.version = version;
  }

  @Override
  public void onPrepare(Message.Prepare m, Envelope envelope) {
    writeHeader(1, m.ballot());
    ValueCodec.write(m.position(), out);
    out.choice(m.takeover());
  }

  @Override
  public void onPromise(Message.Promise m, Envelope envelope) {
    writeHeader(2, m.ballot());
    ValueCodec.write(m.position(), out);
    ValueCodec.write(m.chosen(), out);
    out.optional(m.accepted(), Vote::write);
  }

  @Override
  public void onAccept(Message.Accept m, Envelope envelope) {
    writeHeader(3, m.ballot());
    ValueCodec.write(m.position(), out);
    m.entry().write(out);
    out.optional(m.previous(), ProposalTag::write);
  }

  @Override
  public void onAccepted(Message.Accepted m, Envelope envelope) {
    writeHeader(4, m.ballot());
    ValueCodec.write(m.position(), out);
  }

  @Override
  public void onRejected(Message.Rejected m, Envelope envelope) {
    writeHeader(5, m.ballot());
    m.promised().write(out);
  }

  @Override
  public void onAbstained(Message.Abstained m, Envelope envelope) {
    writeHeader(6, m.ballot());
    ValueCodec.write(m.position(), out);
    ValueCodec.write(m.chosen(), out);
    out.choice(m.reason());
  }

  @Override
  public void onHeartbeat(Message.Heartbeat m, Envelope envelope) {
    writeHeader(7, m.ballot());
    out.i64(m.round());
    ValueCodec.write(m.chosen(), out);
    out.optional(m.tag(), ProposalTag::write).choice(m.lease());
  }

  @Override
  public void onFollowing(Message.Following m, Envelope envelope) {
    writeHeader(8, m.ballot());
    out.i64(m.round());
    ValueCodec.write(m.chosen(), out);
    out.choice(m.lease());
  }

  @Override
  public void onPreVote(Message.PreVote m, Envelope envelope) {
    out.u8(9).i64(m.round());
    ValueCodec.write(m.chosen(), out);
  }

  @Override
  public void onPreVoteGranted(Message.PreVoteGranted m, Envelope envelope) {
    out.u8(10).i64(m.round());
  }

  @Override
  public void onResigned(Message.Resigned m, Envelope envelope) {
    writeHeader(11, m.ballot());
    out.i64(m.round());
  }

  @Override
  public void onFetch(Message.Fetch m, Envelope envelope) {
    out.u8(12);
    ValueCodec.write(m.from(), out);
    if (version.has(ProtocolVersion.V2)) {
      out.i32(m.most());
    }
  }

  @Override
  public void onEntries(Message.Entries m, Envelope envelope) {
    out.u8(13);
    ValueCodec.write(m.from(), out);
    out.many(m.entries(), Entry::write);
    ValueCodec.write(m.chosen(), out);
  }

  @Override
  public void onSnapshotOffer(Message.SnapshotOffer m, Envelope envelope) {
    out.u8(14);
    ValueCodec.write(m.footing(), out);
    ValueCodec.write(m.chosen(), out);
  }

  @Override
  public void onAskEnd(Message.AskEnd m, Envelope envelope) {
    out.u8(15).i64(m.round());
    ValueCodec.write(m.position(), out);
  }

  @Override
  public void onEndIs(Message.EndIs m, Envelope envelope) {
    out.u8(16).i64(m.round());
    ValueCodec.write(m.position(), out);
    ValueCodec.write(m.end(), out);
  }

  @Override
  public void onFound(Message.Found m, Envelope envelope) {
    out.u8(17);
    m.founding().write(out);
  }

  @Override
  public void onHolding(Message.Holding m, Envelope envelope) {
    out.u8(18);
    ValueCodec.write(m.ensemble(), out);
    out.i64(m.attempt());
  }

  @Override
  public void onBegin(Message.Begin m, Envelope envelope) {
    out.u8(19);
    m.founding().write(out);
  }

  @Override
  public void onStatus(Message.Status m, Envelope envelope) {
    out.u8(20).choice(m.phase()).i64(m.attempt());
    ValueCodec.write(m.chosen(), out);
    out.optional(m.membership(), ValueCodec::write);
    out.choice(m.reply());
  }

  @Override
  public void onAskPromise(Message.AskPromise m, Envelope envelope) {
    out.u8(21);
    ValueCodec.write(m.after(), out);
  }

  @Override
  public void onPromiseIs(Message.PromiseIs m, Envelope envelope) {
    out.u8(22);
    ValueCodec.write(m.after(), out);
    m.promised().write(out);
  }

  @Override
  public void onRollbackNotice(Message.RollbackNotice m, Envelope envelope) {
    out.u8(23);
    m.seen().write(out);
  }

  @Override
  public void onNotAdmitted(Message.NotAdmitted m, Envelope envelope) {
    out.u8(24);
    ValueCodec.write(m.refused(), out);
    ValueCodec.write(m.answering(), out);
  }

  private void writeHeader(int kind, Ballot ballot) {
    out.u8(kind);
    ballot.write(out);
  }
}
