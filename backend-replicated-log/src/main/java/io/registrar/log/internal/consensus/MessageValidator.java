package io.registrar.log.internal.consensus;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.EnvelopeCodec;
import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.model.DurableProgress;
import io.registrar.log.internal.consensus.model.Observation;
import io.registrar.log.internal.consensus.state.RecentMembers;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.wire.MalformedException;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Phase;

/**
 * Checks that incoming messages are well-formed, from the claimed sender, and for this ensemble.
 *
 * <ol>
 *   <li>No input makes it throw, and a rejected message changes no state.
 *   <li>Every message carries the sender's durable progress and the progress it has observed of
 *       others. A sender that is behind its observed progress is notified. If this replica is
 *       behind its own, it sets its store aside and rejoins.
 * </ol>
 */
final class MessageValidator {
  /** A further member frees the entry of the one that was notified longest ago. */
  private static final int MAX_NOTIFIED = 1024;

  private final ReplicaContext context;
  private final ReplicaRoles roles;

  /** By member id, the tick before which it is sent no further notice of a rollback (rule 2). */
  private final RecentMembers<Long> nextNoticeAt = new RecentMembers<>(MAX_NOTIFIED);

  MessageValidator(ReplicaContext context, ReplicaRoles roles) {
    this.context = context;
    this.roles = roles;
  }

  void receive(MemberId from, Bytes frame) {
    Envelope envelope;
    try {
      envelope = EnvelopeCodec.decode(frame, context.config.version());
    } catch (MalformedException malformed) {
      context.notice(ReplicaEvent.Notice.MALFORMED, from);
      return;
    }
    if (!envelope.from().id().equals(from) || from.equals(context.self.id())) {
      context.notice(ReplicaEvent.Notice.IMPOSTOR, from);
    } else if (isForeign(envelope)) {
      roles.onForeign(envelope);
    } else {
      context.outbox.onMessage(envelope);
      admit(envelope);
    }
  }

  private boolean isForeign(Envelope envelope) {
    return context.ensemble().isPresent()
        && envelope.ensemble().isPresent()
        && !context.ensemble().equals(envelope.ensemble());
  }

  private void admit(Envelope envelope) {
    boolean ours = context.ensemble().isPresent() && context.ensemble().equals(envelope.ensemble());
    Message message = envelope.message();
    if (ours) {
      checkProgress(envelope);
    } else if (!(message instanceof Message.MemberStatus)
        && !(message instanceof Message.Bootstrapping)) {
      return;
    }
    if (context.phase() != Phase.STOPPED) {
      roles.onMessage(envelope);
      message.dispatch(roles, envelope);
    }
  }

  private void checkProgress(Envelope envelope) {
    for (Observation observation : envelope.observations()) {
      if (observation.of().equals(context.self)) {
        checkOwnProgress(observation);
      } else {
        context.observations.merge(observation);
      }
    }
    Member from = envelope.from();
    DurableProgress seen = context.observations.of(from);
    if (envelope.progress().isBehind(seen)) {
      notifyRollback(from, seen);
    }
    context.observations.merge(new Observation(from, envelope.progress()));
  }

  /** A delayed message looks like a rollback, so the receiver makes the final check. */
  private void notifyRollback(Member from, DurableProgress seen) {
    if (context.now() >= nextNoticeAt.find(from.id()).orElse(0L)) {
      nextNoticeAt.put(from.id(), context.now() + context.timing().retry());
      context.send(from, new Message.RollbackNotice(new Observation(from, seen)));
    }
  }

  /** Resets this replica if a peer has observed more progress than its disk holds. */
  void checkOwnProgress(Observation observation) {
    if (observation.of().equals(context.self)
        && roles.progress().isBehind(observation.progress())) {
      context.requestReset(ReplicaEvent.ResetRequired.Cause.ROLLED_BACK);
    }
  }
}
