package io.registrar.log.internal.consensus;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.EnvelopeCodec;
import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.model.DurableProgress;
import io.registrar.log.internal.consensus.model.Observation;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.internal.consensus.step.Delivery;
import io.registrar.log.internal.consensus.wire.MalformedException;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Phase;
import java.util.Map;
import java.util.TreeMap;

/**
 * Where messages come in. What is let in is well-formed, from who it says, and of this ensemble.
 *
 * <ol>
 *   <li>No bytes make it throw, and nothing that is not let in changes anything.
 *   <li>Every message tells what its sender has come to, and what it has seen of others. Who shows
 *       less than has been seen of it is told; this replica, shown to itself so, starts anew.
 * </ol>
 */
final class MessageValidator {
  private static final int MOST_TOLD = 1024;

  private final ReplicaContext context;
  private final ReplicaRoles roles;
  private final Map<MemberId, Long> told = new TreeMap<>();

  MessageValidator(ReplicaContext context, ReplicaRoles roles) {
    this.context = context;
    this.roles = roles;
  }

  void receive(MemberId from, Bytes frame) {
    Envelope envelope;
    try {
      envelope = EnvelopeCodec.decode(frame, context.config.version());
    } catch (MalformedException notOurs) {
      context.notice(Delivery.Notice.MALFORMED, from);
      return;
    }
    if (!envelope.from().id().equals(from) || from.equals(context.self.id())) {
      context.notice(Delivery.Notice.IMPOSTOR, from);
    } else if (isForeign(envelope)) {
      roles.onForeign(envelope);
    } else {
      context.outbox.heard(envelope);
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
      look(envelope);
    } else if (!(message instanceof Message.Standing)
        && !(message instanceof Message.Initialising)) {
      return;
    }
    if (context.phase() != Phase.STOPPED) {
      roles.heard(envelope);
      message.dispatch(roles, envelope);
    }
  }

  private void look(Envelope envelope) {
    for (Observation observation : envelope.observations()) {
      if (observation.of().equals(context.self)) {
        checkOwnProgress(observation);
      } else {
        context.observations.merge(observation);
      }
    }
    Member from = envelope.from();
    DurableProgress seen = context.observations.of(from);
    if (envelope.progress().lack(seen)) {
      tell(from, seen);
    }
    context.observations.merge(new Observation(from, envelope.progress()));
  }

  /** Late messages look the same: the one that is told knows whether it is true. */
  private void tell(Member from, DurableProgress seen) {
    Long last = told.get(from.id());
    boolean due = last == null ? told.size() < MOST_TOLD : context.now() >= last;
    if (due) {
      told.put(from.id(), context.now() + context.timing().retry());
      context.send(from, new Message.SetBack(new Observation(from, seen)));
    }
  }

  /** What others have seen of this incarnation. */
  void checkOwnProgress(Observation observation) {
    if (observation.of().equals(context.self) && roles.progress().lack(observation.progress())) {
      context.startAnew(Delivery.StartAnew.Cause.SET_BACK);
    }
  }
}
