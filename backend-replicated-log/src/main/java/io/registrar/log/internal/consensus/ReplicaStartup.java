package io.registrar.log.internal.consensus;

import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.model.Start;
import io.registrar.log.internal.consensus.state.EntryRules;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.internal.consensus.step.Damage;
import io.registrar.log.internal.consensus.step.RandomSource;
import io.registrar.log.internal.consensus.step.ReplicaConfig;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.paxos.Footing;
import io.registrar.log.paxos.Incarnation;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.Phase;
import io.registrar.log.paxos.StopReason;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Starts a replica from its stored state, or as a new incarnation (disk identity).
 *
 * <ol>
 *   <li>After a lost store, the replica is a new incarnation that never bootstraps. The first
 *       record of the new store says so, so that any prefix of the first batch that survives a
 *       crash does too.
 *   <li>Every start has a higher number than the previous one, and a nonce. No message is sent
 *       before the start is synced.
 * </ol>
 */
final class ReplicaStartup {
  private final ReplicaContext context;
  private final RestoredState restored;
  private final Damage damage;

  private ReplicaStartup(ReplicaContext context, RestoredState restored, Damage damage) {
    this.context = context;
    this.restored = restored;
    this.damage = damage;
  }

  static ReplicaStartup of(
      ReplicaConfig config, Iterable<DurableRecord> stored, Damage damage, RandomSource entropy) {
    boolean lost = damage.kind() == Damage.Kind.LOST;
    RestoredState restored = RestoredState.from(lost ? List.of() : stored);
    @Nullable Member known = restored.member;
    if (known != null && !known.id().equals(config.self())) {
      throw new IllegalArgumentException(
          "the store belongs to " + known.id() + ", not to " + config.self());
    }
    Member self =
        known != null ? known : new Member(config.self(), new Incarnation(entropy.nextLong()));
    Start start = new Start(restored.start.number() + 1, entropy.nextLong());
    return new ReplicaStartup(new ReplicaContext(config, entropy, self, start), restored, damage);
  }

  ReplicaContext context() {
    return context;
  }

  /** Passes the restored state to the roles. */
  void restore(ReplicaRoles roles) {
    roles.acceptor.restore(restored.promised, restored.votesAfter);
    roles.bootstrap.restore(
        restored.begun.isPresent() || restored.joined.isPresent()
            ? Optional.empty()
            : restored.held,
        restored.begun);
    context.observations.restore(
        restored.observations, Optional.ofNullable(restored.rules).map(EntryRules::membership));
    restored.joined.flatMap(DurableRecord.Joined::ensemble).ifPresent(context::setEnsemble);
    roles.learner.restore(restored.staging);
    EntryRules rules = restored.rules;
    if (rules != null && restored.footing.isPresent()) {
      Footing footing = restored.footing.get();
      context.setEnsemble(footing.base().ensemble());
      context.log.install(footing, rules, restored.chosen, restored.tag);
      context.log.restoreAccepted(restored.accepted());
      if (rules.membership().voters().size() > 1) {
        roles.acceptor.lease().block(context.now());
      }
    }
    context.recordStartProgress(roles.acceptor.promised());
    context.enter(phase());
  }

  private Phase phase() {
    if (restored.votesAfter.isPresent()) {
      return Phase.VOTING;
    }
    if (restored.joined.isPresent()) {
      return Phase.LEARNING;
    }
    return restored.held.isPresent() ? Phase.HOLDING : Phase.EMPTY;
  }

  /** The first step: writes the start record. */
  void start(ReplicaRoles roles) {
    if (restored.retired.isPresent()) {
      context.deliveries.addAtOnce(new ReplicaEvent.Stopped(restored.retired.get()));
      context.enter(Phase.STOPPED);
    } else if (!restored.hasAllEntries()) {
      context.requestReset(ReplicaEvent.ResetRequired.Cause.DAMAGED);
    } else {
      boolean lost = damage.kind() == Damage.Kind.LOST;
      if (lost) {
        recordLoss();
      }
      context.journal.write(new DurableRecord.Started(context.self, context.start()));
      if (lost && context.config.members().size() == 1) {
        context.stop(StopReason.LOST_ALONE);
      }
    }
  }

  private void recordLoss() {
    damage.ensemble().ifPresent(context::setEnsemble);
    context.journal.write(new DurableRecord.Joined(damage.ensemble()));
    context.enter(Phase.LEARNING);
  }
}
