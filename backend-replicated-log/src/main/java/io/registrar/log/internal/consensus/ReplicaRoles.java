package io.registrar.log.internal.consensus;

import io.registrar.log.internal.consensus.leader.AcceptPhase;
import io.registrar.log.internal.consensus.leader.Coordinator;
import io.registrar.log.internal.consensus.leader.ProposalQueue;
import io.registrar.log.internal.consensus.leader.QuorumReads;
import io.registrar.log.internal.consensus.membership.Bootstrap;
import io.registrar.log.internal.consensus.membership.DiskCensus;
import io.registrar.log.internal.consensus.membership.LeaderIdentityCheck;
import io.registrar.log.internal.consensus.membership.MemberJoin;
import io.registrar.log.internal.consensus.membership.MemberReplacement;
import io.registrar.log.internal.consensus.membership.StatusGossip;
import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.message.MessageHandler;
import io.registrar.log.internal.consensus.model.DurableProgress;
import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.replication.Acceptor;
import io.registrar.log.internal.consensus.replication.CatchUpSender;
import io.registrar.log.internal.consensus.replication.Learner;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.paxos.Phase;
import java.util.ArrayList;
import java.util.List;

/** Wires a replica's roles together and routes each message to its role. */
final class ReplicaRoles implements MessageHandler {
  final ReplicaContext context;
  final Acceptor acceptor;
  final Learner learner;
  final CatchUpSender catchUpSender;
  final Bootstrap bootstrap;
  final MemberJoin memberJoin;
  final StatusGossip statusGossip;
  final ProposalQueue proposals;
  final Coordinator coordinator;
  final MemberReplacement replacement;
  final LeaderIdentityCheck identityCheck;
  final DiskCensus census;
  final QuorumReads reads;
  final MessageValidator validator;

  ReplicaRoles(ReplicaContext context) {
    this.context = context;
    this.acceptor = new Acceptor(context);
    this.learner = new Learner(context);
    this.catchUpSender = new CatchUpSender(context);
    this.bootstrap = new Bootstrap(context, acceptor);
    this.memberJoin = new MemberJoin(context, acceptor, bootstrap);
    this.statusGossip = new StatusGossip(context, bootstrap, learner);
    this.proposals = new ProposalQueue(context);
    this.coordinator = new Coordinator(context, proposals, acceptor, learner, catchUpSender);
    this.replacement = new MemberReplacement(context, coordinator);
    this.identityCheck = new LeaderIdentityCheck(context, acceptor);
    this.census = new DiskCensus(context);
    this.reads = new QuorumReads(context, proposals, learner);
    this.validator = new MessageValidator(context, this);
  }

  /** This replica's progress, including unsynced writes. */
  DurableProgress progress() {
    return new DurableProgress(context.start(), acceptor.promised(), context.log.end());
  }

  /** Advances every role as far as possible. */
  void makeProgress() {
    statusGossip.makeProgress();
    bootstrap.makeProgress();
    learner.makeProgress();
    memberJoin.makeProgress();
    coordinator.makeProgress();
    replacement.makeProgress();
    identityCheck.makeProgress();
    coordinator.makeProgress();
    reads.makeProgress();
    catchUpSender.makeProgress();
    if (context.log.exists()) {
      context.observations.evictNonVoters(context.log.membership());
    }
  }

  void onMessage(Envelope envelope) {
    coordinator.onMessage(envelope);
    reads.onMessage(envelope);
    identityCheck.onMessage(envelope);
    replacement.onMessage(envelope);
    census.onMessage(envelope);
  }

  void onForeign(Envelope envelope) {
    memberJoin.onForeign(envelope.message(), envelope);
    census.onForeign(envelope);
  }

  /** Completes all pending requests after the replica has stopped. */
  void end() {
    // End the lease first, so that a successful campaign is not reported as refused.
    coordinator.lease().end();
    proposals.refuseAll(RequestResult.Reason.STOPPED);
    reads.refuseAll(RequestResult.Reason.STOPPED);
  }

  /** Records that capture all state except the entries. */
  List<DurableRecord> checkpoint() {
    List<DurableRecord> records = new ArrayList<>();
    records.add(new DurableRecord.Started(context.self, context.start()));
    bootstrap.begun().ifPresent(it -> records.add(new DurableRecord.Begun(it)));
    bootstrap.held().ifPresent(it -> records.add(new DurableRecord.Held(it)));
    if (context.phase() == Phase.LEARNING) {
      records.add(new DurableRecord.Joined(context.ensemble()));
    }
    records.add(new DurableRecord.Promised(acceptor.promised()));
    if (context.log.exists()) {
      records.add(new DurableRecord.Truncated(context.log.footing()));
      records.add(new DurableRecord.ChosenThrough(context.log.chosen()));
    }
    acceptor
        .votesAfter()
        .ifPresent(it -> records.add(new DurableRecord.VotesAfter(it, acceptor.promised())));
    learner.staged().ifPresent(it -> records.add(new DurableRecord.Staging(it)));
    records.add(new DurableRecord.Seen(context.observations.all()));
    return records;
  }

  @Override
  public void onPrepare(Message.Prepare m, Envelope e) {
    coordinator.onPrepare(m, e);
    acceptor.onPrepare(m, e);
  }

  @Override
  public void onPromise(Message.Promise m, Envelope e) {
    coordinator.onPromise(m, e);
  }

  @Override
  public void onAccept(Message.Accept m, Envelope e) {
    learner.hint(e.from().id(), m.position().previous());
    acceptor.onAccept(m, e);
  }

  @Override
  public void onAccepted(Message.Accepted m, Envelope e) {
    coordinator.onAccepted(m, e);
  }

  @Override
  public void onRejected(Message.Rejected m, Envelope e) {
    coordinator.onRejected(m, e);
  }

  @Override
  public void onAbstained(Message.Abstained m, Envelope e) {
    coordinator.onAbstained(m, e);
  }

  @Override
  public void onHeartbeat(Message.Heartbeat m, Envelope e) {
    learner.onHeartbeat(m, e);
    acceptor.onHeartbeat(m, e);
  }

  @Override
  public void onFollowing(Message.Following m, Envelope e) {
    coordinator.onFollowing(m, e);
  }

  @Override
  public void onPreVote(Message.PreVote m, Envelope e) {
    learner.hint(e.from().id(), m.chosen());
    acceptor.onPreVote(m, e);
  }

  @Override
  public void onPreVoteGranted(Message.PreVoteGranted m, Envelope e) {
    coordinator.onPreVoteGranted(m, e);
  }

  @Override
  public void onResigned(Message.Resigned m, Envelope e) {
    acceptor.onResigned(m, e);
  }

  @Override
  public void onFetch(Message.Fetch m, Envelope e) {
    catchUpSender.onFetch(m, e);
  }

  @Override
  public void onEntries(Message.Entries m, Envelope e) {
    learner.onEntries(m, e);
  }

  @Override
  public void onSnapshotOffer(Message.SnapshotOffer m, Envelope e) {
    learner.onSnapshotOffer(m, e);
  }

  @Override
  public void onAskEnd(Message.AskEnd m, Envelope e) {
    coordinator.leading().ifPresent(AcceptPhase::announce);
    acceptor.onAskEnd(m, e);
  }

  @Override
  public void onEndIs(Message.EndIs m, Envelope e) {
    reads.onEndIs(m, e);
    coordinator.leading().ifPresent(leading -> leading.onEndIs(m, e));
    identityCheck.onEndIs(m, e);
  }

  @Override
  public void onFound(Message.Found m, Envelope e) {
    bootstrap.onFound(m, e);
  }

  @Override
  public void onHolding(Message.Holding m, Envelope e) {
    bootstrap.onHolding(m, e);
  }

  @Override
  public void onBegin(Message.Begin m, Envelope e) {
    bootstrap.onBegin(m, e);
  }

  @Override
  public void onStatus(Message.Status m, Envelope e) {
    bootstrap.onStatus(m, e);
    memberJoin.onStatus(m, e);
    replacement.onStatus(m, e);
    identityCheck.onStatus(m, e);
    statusGossip.onStatus(m, e);
  }

  @Override
  public void onAskPromise(Message.AskPromise m, Envelope e) {
    acceptor.onAskPromise(m, e);
  }

  @Override
  public void onPromiseIs(Message.PromiseIs m, Envelope e) {
    memberJoin.onPromiseIs(m, e);
  }

  @Override
  public void onRollbackNotice(Message.RollbackNotice m, Envelope e) {
    if (context.ensemble().isPresent() && context.ensemble().equals(e.ensemble())) {
      validator.checkOwnProgress(m.seen());
    }
  }

  @Override
  public void onNotAdmitted(Message.NotAdmitted m, Envelope e) {
    memberJoin.onNotAdmitted(m, e);
  }
}
