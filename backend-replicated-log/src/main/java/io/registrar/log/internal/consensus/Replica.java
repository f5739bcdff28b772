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
import io.registrar.log.internal.consensus.step.HeldLease;
import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.consensus.step.Output;
import io.registrar.log.internal.consensus.step.RandomSource;
import io.registrar.log.internal.consensus.step.ReplicaConfig;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.step.VoterDisks;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.Footing;
import io.registrar.log.paxos.LogBase;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Phase;
import io.registrar.log.paxos.Position;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * One replica of the log as a deterministic state machine: {@link #restore} it from its durable
 * records, then call {@link #step} for each {@link Input}. It has no thread, clock, I/O or
 * randomness of its own: the same inputs and the same entropy give the same outputs.
 *
 * <p>Usage:
 *
 * <pre>
 *   Replica replica = Replica.restore(config, records, Damage.none(), entropy);
 *   Output first = replica.step(new Input.Start());    // records the start; sends nothing yet
 *   ... append first.persist(), sync ...
 *   replica.step(new Input.Persisted(first.sequence()));   // releases the messages
 * </pre>
 *
 * <p>A delivery of {@link ReplicaEvent.ResetRequired} asks the runtime to set the store aside
 * (nothing is deleted) and to restore from no records, as {@link Damage#lost}. After it, and after
 * {@link ReplicaEvent.Stopped}, every input is ignored.
 *
 * <p>Not thread-safe: one thread at a time. No input makes it throw, unless the caller violates the
 * order of {@link Input.Start} and {@link Input.Persisted}.
 */
public final class Replica {
  private static final int MAX_SELF_MESSAGES = 1000;

  private final ReplicaContext context;
  private final ReplicaRoles roles;
  private final InputDispatcher dispatcher;
  private final ReplicaStartup startup;

  /** The progress after each batch. Messages show it only once its records are synced. */
  private final AwaitingSync<DurableProgress> progress;

  private boolean started;

  /** Whether the replica has stopped, and has ended its roles and reported that. */
  private boolean ended;

  private Replica(ReplicaContext context, ReplicaRoles roles, ReplicaStartup startup) {
    this.context = context;
    this.roles = roles;
    this.dispatcher = new InputDispatcher(roles);
    this.startup = startup;
    this.progress = new AwaitingSync<>(context.journal);
  }

  /**
   * Restores a replica.
   *
   * @param config its member id, peers and limits
   * @param stored every record in the store, in the order written; empty for a new store and for
   *     one that was set aside. Read twice, and not after this call.
   * @param damage whether the store has lost data
   * @param entropy used now and in later steps
   * @throws IllegalArgumentException if the store belongs to another member
   */
  public static Replica restore(
      ReplicaConfig config, Iterable<DurableRecord> stored, Damage damage, RandomSource entropy) {
    ReplicaStartup startup = ReplicaStartup.of(config, stored, damage, entropy);
    ReplicaRoles roles = new ReplicaRoles(startup.context());
    startup.restore(roles);
    return new Replica(startup.context(), roles, startup);
  }

  /**
   * Processes one input and returns its effects.
   *
   * @throws IllegalStateException if the first input is not {@link Input.Start}, if a later one is,
   *     or if a sequence number that was never issued is reported as synced
   */
  public Output step(Input input) {
    boolean isStart = input instanceof Input.Start;
    if ((isStart && started) || (!isStart && !started)) {
      throw new IllegalStateException(
          "Start must be the first input and occur only once; got " + input);
    }
    if (isStart) {
      started = true;
      startup.start(roles);
    } else if (input instanceof Input.Persisted synced) {
      context.journal.persisted(synced.sequence());
    } else if (context.phase() != Phase.STOPPED) {
      dispatcher.dispatch(input);
    } else {
      refuse(input);
    }
    runUntilIdle();
    return drain();
  }

  /** Runs the roles until they are idle, handling self-addressed messages in the same step. */
  private void runUntilIdle() {
    publishSyncedProgress();
    context.log.releaseTruncations();
    int handled = 0;
    List<Message> toSelf = List.of();
    do {
      for (Message message : toSelf) {
        if (context.phase() != Phase.STOPPED) {
          Envelope envelope = context.wrap(message);
          roles.onMessage(envelope);
          message.dispatch(roles, envelope);
        }
      }
      if (context.phase() != Phase.STOPPED) {
        roles.makeProgress();
      }
      context.outbox.release();
      toSelf = context.outbox.takeToSelf();
      handled += toSelf.size();
    } while (!toSelf.isEmpty() && handled < MAX_SELF_MESSAGES);
    if (context.phase() == Phase.STOPPED && !ended) {
      ended = true;
      roles.end();
      context.reportStopped();
    }
  }

  private void publishSyncedProgress() {
    progress.release().forEach(context::synced);
  }

  private Output drain() {
    if (!context.journal.isBatchEmpty()) {
      List<Observation> seen = context.observations.takeUnwritten();
      if (!seen.isEmpty()) {
        context.journal.writeWithoutSync(new DurableRecord.Seen(seen));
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

  /** Refuses a request that arrives after the replica has stopped. */
  private void refuse(Input input) {
    dispatcher.dispatchRequest(input);
    roles.end();
  }

  /** The lifecycle state. */
  public Phase phase() {
    return context.phase();
  }

  /** Its member id and incarnation (disk identity). */
  public Member member() {
    return context.self;
  }

  /** The ensemble that it belongs to, once it knows. */
  public Optional<EnsembleId> ensemble() {
    return context.ensemble();
  }

  /** The end of the log prefix that is known to be chosen. */
  public Position chosen() {
    return context.log.chosen();
  }

  /** The log's base and snapshot range; empty without a log. */
  public Optional<Footing> footing() {
    return context.log.exists() ? Optional.of(context.log.footing()) : Optional.empty();
  }

  /**
   * The base for a snapshot of the application's state through {@link #chosen()}. The snapshot's
   * {@link Content.Chunk}s carry its begin, and the {@link Content.Cut} carries the base itself.
   * Empty without a log.
   */
  public Optional<LogBase> base() {
    return context.log.exists() ? Optional.of(context.log.base()) : Optional.empty();
  }

  /** Whether it is the Paxos leader: entries proposed here go straight to phase 2. */
  public boolean coordinates() {
    return roles.coordinator.leading().isPresent();
  }

  /** The lease that it holds. */
  public Optional<HeldLease> lease() {
    return roles.coordinator.lease().held();
  }

  /** Whether every record is synced that says who it is, whether it votes, and which log it has. */
  public boolean isIdentitySynced() {
    return context.journal.isIdentitySynced();
  }

  /** The observed durable progress of the members, including this replica. */
  public List<Observation> observations() {
    return context.observations.all();
  }

  /** Which voters still have their disks, for reporting only. */
  public VoterDisks disks() {
    return context.phase() == Phase.STOPPED ? VoterDisks.UNKNOWN : roles.census.disks();
  }

  /** Whether a peer is fetching from here, and has more than one reply to go. */
  public boolean feedsALaggard() {
    return roles.catchUpSender.isAnyFarBehind();
  }

  /** The peers that catch up so slowly that they keep this replica from truncating. */
  public List<MemberId> holdingBack() {
    return roles.catchUpSender.holdingBack();
  }

  /**
   * This replica, the voters, and the recently heard learners, in that order. Until it has a log,
   * the configured members stand for the voters.
   */
  public List<MemberId> members() {
    Set<MemberId> members = new LinkedHashSet<>(List.of(context.config.self()));
    members.addAll(
        context.log.exists()
            ? context.log.membership().voters().keySet()
            : context.config.members());
    learners().keySet().forEach(learner -> members.add(learner.id()));
    return List.copyOf(members);
  }

  /** The recently heard learners (non-voting replicas), each with its last learned position. */
  public SortedMap<Member, Position> learners() {
    return roles.replacement.learners();
  }

  /**
   * Whether the member's last message showed support for this replica's newest protocol version;
   * false if none has arrived since this replica started.
   */
  public boolean isCurrent(MemberId member) {
    return context.outbox.isCurrent(member);
  }

  /**
   * Records that capture all state except the retained entries. A store writes them at the start of
   * each new file, so that older files can be deleted. They reflect all output so far, synced or
   * not.
   */
  public List<DurableRecord> checkpoint() {
    return roles.checkpoint();
  }
}
