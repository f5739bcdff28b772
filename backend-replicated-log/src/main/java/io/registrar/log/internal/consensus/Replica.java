package io.registrar.log.internal.consensus;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.model.Content;
import io.registrar.log.internal.consensus.model.DurableProgress;
import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.model.Observation;
import io.registrar.log.internal.consensus.state.AwaitingSync;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.internal.consensus.step.Damage;
import io.registrar.log.internal.consensus.step.Delivery;
import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.consensus.step.Output;
import io.registrar.log.internal.consensus.step.RandomSource;
import io.registrar.log.internal.consensus.step.ReplicaConfig;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.Footing;
import io.registrar.log.paxos.LogBase;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Phase;
import io.registrar.log.paxos.Position;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * One replica of the log as a plain function: {@link #restore} from what its disk has kept, then
 * {@link #step} with one {@link Input} after the other. It has no thread, clock, I/O or randomness
 * of its own: the same inputs and the same entropy give the same outputs.
 *
 * <p>Life of a replica:
 *
 * <pre>
 *   Replica replica = Replica.restore(config, records, Damage.none(), entropy);
 *   Output first = replica.step(new Input.Start());    // writes its start: nothing leaves before
 *   ... append first.persist(), sync ...
 *   replica.step(new Input.Persisted(first.sequence()));   // now messages come out
 * </pre>
 *
 * <p>A delivery of {@link Delivery.StartAnew} asks the runtime to set the store aside (nothing is
 * deleted) and to restore from no records, as {@link Damage#lost}. After it, and after {@link
 * Delivery.Stopped}, every input is ignored.
 *
 * <p>Not thread-safe: one thread at a time. No input makes it throw, but for a caller that breaks
 * the order of {@link Input.Start} and {@link Input.Persisted}.
 */
public final class Replica {
  private static final int SELF_MESSAGES = 1000;

  private final ReplicaContext context;
  private final ReplicaRoles roles;
  private final InputDispatcher dispatcher;
  private final ReplicaStartup beginning;
  private final AwaitingSync<DurableProgress> progress;
  private boolean started;
  private boolean ended;

  private Replica(ReplicaContext context, ReplicaRoles roles, ReplicaStartup beginning) {
    this.context = context;
    this.roles = roles;
    this.dispatcher = new InputDispatcher(roles);
    this.beginning = beginning;
    this.progress = new AwaitingSync<>(context.journal);
  }

  /**
   * Restores a replica.
   *
   * @param config its place, its members, its limits
   * @param survived every record in the store, in the order written; empty for a new store and for
   *     one that was set aside. Read twice, and not after this call.
   * @param damage what the store knows about itself
   * @param entropy asked now and in later steps
   * @throws IllegalArgumentException if the store belongs to another member
   */
  public static Replica restore(
      ReplicaConfig config, Iterable<DurableRecord> survived, Damage damage, RandomSource entropy) {
    ReplicaStartup beginning = ReplicaStartup.of(config, survived, damage, entropy);
    ReplicaRoles roles = new ReplicaRoles(beginning.context());
    beginning.restore(roles);
    return new Replica(beginning.context(), roles, beginning);
  }

  /**
   * Takes one input, and says what to do.
   *
   * @throws IllegalStateException if the first input is not {@link Input.Start}, if a later one is,
   *     or if something is reported as synced that was never handed over
   */
  public Output step(Input input) {
    if (started == input instanceof Input.Start) {
      throw new IllegalStateException("the first input is Start, and no other is: " + input);
    }
    if (input instanceof Input.Start) {
      started = true;
      beginning.start(roles);
    } else if (input instanceof Input.Persisted synced) {
      context.journal.persisted(synced.sequence());
    } else if (context.phase() != Phase.STOPPED) {
      dispatcher.take(input);
    } else {
      refuse(input);
    }
    goOn();
    return drain();
  }

  /** Until nothing moves: the replica's messages to itself are heard in the same step. */
  private void goOn() {
    showSynced();
    int heard = 0;
    List<Message> toSelf = List.of();
    do {
      for (Message message : toSelf) {
        if (context.phase() != Phase.STOPPED) {
          Envelope envelope = context.wrap(message);
          roles.heard(envelope);
          message.dispatch(roles, envelope);
        }
      }
      if (context.phase() != Phase.STOPPED) {
        roles.makeProgress();
      }
      context.outbox.release();
      toSelf = context.outbox.takeToSelf();
      heard += toSelf.size();
    } while (!toSelf.isEmpty() && heard < SELF_MESSAGES);
    if (context.phase() == Phase.STOPPED && !ended) {
      ended = true;
      roles.end();
      context.reportStopped();
    }
  }

  private void showSynced() {
    progress.release().forEach(context::synced);
  }

  private Output drain() {
    if (!context.journal.isBatchEmpty()) {
      List<Observation> seen = context.observations.takeUnwritten();
      if (!seen.isEmpty()) {
        context.journal.write(new DurableRecord.Seen(seen));
      }
      progress.add(roles.progress());
    }
    List<DurableRecord> batch = context.journal.take();
    return new Output(
        context.journal.sequence(),
        batch,
        context.outbox.takeOutbound(context),
        roles.catchUpSender.takeLoads(),
        context.deliveries.release());
  }

  /** Whoever still asks is told. */
  private void refuse(Input input) {
    dispatcher.takeRequest(input);
    roles.end();
  }

  /** Where it is in its life. */
  public Phase phase() {
    return context.phase();
  }

  /** Its place and incarnation. */
  public Member member() {
    return context.self;
  }

  /** The ensemble that it belongs to, once it knows. */
  public Optional<EnsembleId> ensemble() {
    return context.ensemble();
  }

  /** The last position that it knows to be chosen, with every one before. */
  public Position chosen() {
    return context.log.chosen();
  }

  /** What its log stands on, once it has one. */
  public Optional<Footing> footing() {
    return context.log.exists() ? Optional.of(context.log.footing()) : Optional.empty();
  }

  /**
   * What would stand for everything through {@link #chosen()}: a snapshot of the application's
   * state at this moment goes with this base, in {@link Content.Chunk}s with its begin and a {@link
   * Content.Cut} that carries it. Empty without a log.
   */
  public Optional<LogBase> base() {
    return context.log.exists() ? Optional.of(context.log.base()) : Optional.empty();
  }

  /** Whether it coordinates: entries proposed here go straight to the acceptors. */
  public boolean coordinates() {
    return roles.coordinator.leading().isPresent();
  }

  /** What has been seen of the members, and of this replica itself: how far each has come. */
  public List<Observation> observations() {
    return context.observations.all();
  }

  /** Who learns and does not vote, as far as this replica has heard of late, and how far. */
  public SortedMap<Member, Position> learners() {
    return roles.replacement.learners();
  }

  /**
   * Whether a member has last shown to speak the newest protocol version that this replica does;
   * one that was not heard since its start has shown nothing.
   */
  public boolean isCurrent(MemberId member) {
    return context.outbox.isCurrent(member);
  }

  /**
   * Records that stand for everything but the entries from the log's begin on: a store writes them
   * at the head of each new file, so that older ones can be deleted. They hold what has been handed
   * over so far, synced or not.
   */
  public List<DurableRecord> checkpoint() {
    return roles.checkpoint();
  }
}
