package io.registrar.log.internal.consensus.state;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.model.Ballot;
import io.registrar.log.internal.consensus.model.DurableProgress;
import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.model.ProposalTag;
import io.registrar.log.internal.consensus.model.Start;
import io.registrar.log.internal.consensus.step.RandomSource;
import io.registrar.log.internal.consensus.step.ReplicaConfig;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.step.RequestId;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.Phase;
import io.registrar.log.paxos.StopReason;
import io.registrar.log.paxos.Timing;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** The state shared by all roles of a replica: identity, log, journal and output queues. */
public final class ReplicaContext implements Outbox.EnvelopeMaker {
  public final ReplicaConfig config;
  public final RandomSource entropy;
  public final Member self;

  /** This process start. It changes once, when {@link #recordStartProgress} completes it. */
  private Start start;

  public final Journal journal;
  public final AwaitingSync<ReplicaEvent> deliveries;
  public final Outbox outbox;
  public final ChosenLog log;
  public final ObservedProgress observations = new ObservedProgress();

  /** The ids last heard as learners. A further one frees the entry of the one silent longest. */
  private final RecentMembers<Phase> learners = new RecentMembers<>(Membership.MOST);

  private Phase phase = Phase.EMPTY;

  /** Empty until the replica begins or joins an ensemble, or remembers one. */
  private Optional<EnsembleId> ensemble = Optional.empty();

  /** The progress that every message shows (rule 2 of {@link Outbox}). */
  private DurableProgress syncedProgress = DurableProgress.NONE;

  /** The ticks since this replica was restored. It is the core's only clock. */
  private long now;

  /** How many tags this process start has issued. */
  private long lastTag;

  /** Delivers the stop or the request for a reset. It does nothing until there is one. */
  private Runnable stopReport = () -> {};

  public ReplicaContext(ReplicaConfig config, RandomSource entropy, Member self, Start start) {
    this.config = config;
    this.entropy = entropy;
    this.self = self;
    this.start = start;
    this.journal = new Journal(config, this::now);
    this.deliveries = new AwaitingSync<>(journal);
    this.log = new ChosenLog(journal, deliveries);
    this.outbox = new Outbox(config, journal);
  }

  public long now() {
    return now;
  }

  public void tick() {
    now++;
  }

  public Timing timing() {
    return config.timing();
  }

  public Phase phase() {
    return phase;
  }

  public void enter(Phase next) {
    phase = next;
  }

  public Optional<EnsembleId> ensemble() {
    return ensemble;
  }

  public void setEnsemble(EnsembleId id) {
    ensemble = Optional.of(id);
  }

  public Start start() {
    return start;
  }

  /** Records the progress made before this start. */
  public void recordStartProgress(Ballot promised) {
    start = start.from(promised, log.end());
  }

  /** A tag that no entry has had. */
  public ProposalTag newTag() {
    return new ProposalTag(start.nonce(), ++lastTag);
  }

  public void send(MemberId to, Message message) {
    outbox.send(to, message);
  }

  public void send(Member to, Message message) {
    outbox.send(to.id(), message);
  }

  /** Sends a message that says nothing of this replica's disk, and so need not wait for a sync. */
  public void sendAhead(MemberId to, Message message) {
    outbox.sendAhead(to, message);
  }

  public void notice(ReplicaEvent.Notice notice, MemberId about) {
    deliveries.addAtOnce(new ReplicaEvent.Noticed(notice, about));
  }

  public void settle(RequestId request, RequestResult result) {
    deliveries.addAtOnce(new ReplicaEvent.Settled(request, result));
  }

  public void refuse(RequestId request, RequestResult.Reason reason) {
    settle(request, new RequestResult.Refused(reason));
  }

  /** Stops this replica permanently. */
  public void stop(StopReason reason) {
    if (phase != Phase.STOPPED) {
      journal.write(new DurableRecord.Retired(reason));
      quit(() -> deliveries.add(new ReplicaEvent.Stopped(reason)));
    }
  }

  /** Ends this incarnation; the runtime must set its store aside. */
  public void requestReset(ReplicaEvent.ResetRequired.Cause cause) {
    if (phase != Phase.STOPPED) {
      quit(() -> deliveries.addAtOnce(new ReplicaEvent.ResetRequired(cause, ensemble)));
    }
  }

  private void quit(Runnable last) {
    stopReport = last;
    enter(Phase.STOPPED);
    outbox.clear();
  }

  /**
   * Reports the stop. Called after all waiting requests are answered, so that they, and above all a
   * lease holder, need not wait for this disk.
   */
  public void reportStopped() {
    stopReport.run();
  }

  /** Adds a learner outside the membership to the peers that receive statuses and heartbeats. */
  public void addLearner(MemberId learner) {
    learners.put(learner, Phase.LEARNING);
  }

  /** All known members except this one. */
  public SortedSet<MemberId> peers() {
    SortedSet<MemberId> peers = new TreeSet<>(config.members());
    peers.addAll(learners.ids());
    if (log.exists()) {
      peers.addAll(log.membership().voters().keySet());
    }
    peers.remove(config.self());
    return peers;
  }

  public void synced(DurableProgress progress) {
    syncedProgress = progress;
  }

  @Override
  public Envelope wrap(Message message) {
    return new Envelope(
        config.version(), ensemble, self, syncedProgress, observations.toForward(log), message);
  }
}
