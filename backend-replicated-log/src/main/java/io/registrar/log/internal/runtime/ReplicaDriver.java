package io.registrar.log.internal.runtime;

import io.registrar.log.internal.consensus.Replica;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.consensus.state.EntryRules;
import io.registrar.log.internal.consensus.step.Damage;
import io.registrar.log.internal.consensus.step.Delivery;
import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.consensus.step.Output;
import io.registrar.log.internal.storage.DamagedEntryException;
import io.registrar.log.internal.storage.RecordStore;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.LogBase;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Position;
import io.registrar.log.paxos.StopReason;
import io.registrar.log.replica.ReplicaStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a replica to its store: steps it with an input, and carries out the output in the order
 * that {@link Output} specifies. Used by one thread at a time, except for {@link #read} and {@link
 * #latest}.
 */
final class ReplicaDriver {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaDriver.class);
  private static final int REPLAY_BYTES = 1 << 20;

  private final ReplicaSetup setup;
  private final ReplicaListener listener;
  private final PendingRequests requests;
  private final ReplicaMetrics metrics;
  private final RecordStore store;
  private final NoticeLog notices = new NoticeLog();
  private final Deque<Delivery> waiting = new ArrayDeque<>();
  private Replica replica;
  private Optional<StopReason> stopped = Optional.empty();
  private volatile ReplicaStatus latest;
  private long sequence;
  private long synced;
  private boolean readsFail;
  private boolean truncated = true;

  private ReplicaDriver(
      ReplicaSetup setup,
      ReplicaListener listener,
      PendingRequests requests,
      ReplicaMetrics metrics,
      Replica replica) {
    this.setup = setup;
    this.listener = listener;
    this.requests = requests;
    this.metrics = metrics;
    this.store = setup.store();
    this.replica = replica;
    this.latest = status();
  }

  /**
   * Restores the replica from its store.
   *
   * @throws IOException if the store cannot be read, or is damaged and cannot be set aside
   */
  static ReplicaDriver open(ReplicaSetup setup, ReplicaListener listener, PendingRequests requests)
      throws IOException {
    RecordStore store = setup.store();
    Damage damage = store.damage();
    ReplicaMetrics metrics = new ReplicaMetrics();
    if (damage.kind() == Damage.Kind.LOST) {
      metrics.damaged(Math.max(1, store.damagedRegions().size()));
      metrics.recovered();
      LOG.warn("the local log is damaged or lost; its remaining files are set aside");
      store.setAside();
      damage = Damage.lost(damage.ensemble().or(() -> setup.memory().ensemble()));
    } else if (!store.survived().iterator().hasNext()) {
      damage = setup.memory().damageIfEmpty();
    }
    Replica replica;
    try {
      replica = Replica.restore(setup.config(), store.survived(), damage, setup.entropy());
    } catch (UncheckedIOException e) {
      throw e.getCause(); // the records are read lazily
    }
    return new ReplicaDriver(setup, listener, requests, metrics, replica);
  }

  void step(Input input) throws IOException {
    take(replica.step(input));
  }

  /** Warns of a message of another log that the replica is not shown. */
  void ignoreOtherLog(MemberId from) {
    notices.log(new Delivery.Noticed(Delivery.Notice.FOREIGN, from));
  }

  boolean hasToSync() {
    return sequence > synced;
  }

  /** Syncs all written records and notifies the replica, which may then write more. */
  void sync() throws IOException {
    long through = sequence;
    long began = System.nanoTime();
    store.sync();
    metrics.synced(Duration.ofNanos(System.nanoTime() - began));
    synced = through;
    step(new Input.Persisted(through));
    deliverWaiting();
  }

  /** Whether segments may have become obsolete since the last call, or before the first. */
  boolean takeTruncation() {
    boolean was = truncated;
    truncated = false;
    return was;
  }

  ReplicaMetrics metrics() {
    return metrics;
  }

  /** Refreshes the peer metrics. */
  void refreshPeerMetrics() {
    metrics.seen(PeerMetrics.of(replica));
  }

  ReplicaStatus status() {
    return new ReplicaStatus(
        replica.member(),
        replica.phase(),
        replica.chosen(),
        replica.footing(),
        replica.base(),
        replica.coordinates() ? ReplicaStatus.Role.COORDINATOR : ReplicaStatus.Role.FOLLOWER,
        stopped,
        null);
  }

  /** See {@link ReplicaLoop#latest}. */
  ReplicaStatus latest() {
    return latest;
  }

  /** The ensemble id, once the replica has a log. */
  Optional<EnsembleId> ensemble() {
    return replica.base().map(LogBase::ensemble);
  }

  /** The last observed position of each voter and learner. */
  Map<Member, Position> peers() {
    Map<Member, Position> peers = new TreeMap<>(replica.learners());
    replica.observations().forEach(seen -> peers.put(seen.of(), seen.progress().end()));
    peers.put(replica.member(), replica.chosen());
    return peers;
  }

  /** Reads chosen entries, as {@link RecordStore#read}. Any thread may call this. */
  List<Entry> read(Position from, Position through, int maxBytes) throws IOException {
    return store.read(from, through, maxBytes);
  }

  void close() throws IOException {
    store.close();
  }

  private void take(Output output) throws IOException {
    output.send().forEach(outgoing -> setup.network().send(outgoing.to(), outgoing.frame()));
    latest = status(); // before the store drops entries, so that a reader can tell why they went
    if (!output.persist().isEmpty()) {
      store.append(output.persist(), replica::checkpoint);
      sequence = output.sequence();
    }
    waiting.addAll(output.deliver());
    if (!canDeferDelivery(output)) {
      deliverWaiting();
    }
    for (Output.Load load : output.load()) {
      load(load);
    }
  }

  /** Reads synchronously: a load is limited to one message, and usually hits the page cache. */
  private void load(Output.Load load) throws IOException {
    List<Entry> entries;
    try {
      entries = store.read(load.from(), load.through(), load.most());
    } catch (DamagedEntryException e) {
      damaged(e);
      return;
    } catch (IOException e) {
      readFailed(load, e);
      return;
    }
    readsFail = false;
    step(new Input.Loaded(load, entries));
  }

  /** The peer gets no reply, and retries here or elsewhere. Logs once per run of failures. */
  private void readFailed(Output.Load load, IOException why) {
    if (!readsFail) {
      LOG.warn(
          "entries from position {} on cannot be read now, and member {} has to wait for them: {}",
          load.from().value(),
          load.to().value(),
          why.toString());
    }
    readsFail = true;
  }

  private void damaged(DamagedEntryException found) throws IOException {
    LOG.warn("an entry in the log's store is missing or corrupt", found);
    metrics.damaged(1);
    step(new Input.Damaged());
  }

  /**
   * A follower defers applying chosen entries until after the sync, because the coordinator is
   * waiting for its vote, and the vote requires the sync.
   */
  private boolean canDeferDelivery(Output output) {
    return hasToSync()
        && !replica.coordinates()
        && output.deliver().stream().allMatch(Delivery.Chosen.class::isInstance);
  }

  private void deliverWaiting() throws IOException {
    for (Delivery next = waiting.poll(); next != null; next = waiting.poll()) {
      deliver(next);
    }
  }

  private void deliver(Delivery delivery) throws IOException {
    if (delivery instanceof Delivery.Chosen it) {
      listener.chosen(it.position(), it.entry(), it.effect());
    } else if (delivery instanceof Delivery.Replay it) {
      replay(it);
    } else if (delivery instanceof Delivery.Truncated it) {
      store.truncate(it.footing());
      truncated = true;
    } else if (delivery instanceof Delivery.ResetRequired it) {
      discardAndRecover(it);
    } else {
      if (delivery instanceof Delivery.Stopped it) {
        stopped = Optional.of(it.reason());
      } else if (delivery instanceof Delivery.Noticed it) {
        notices.log(it);
      } else if (delivery instanceof Delivery.Elected) {
        metrics.elected();
      }
      listener.onDelivery(delivery);
      completeRequest(delivery);
    }
  }

  private void completeRequest(Delivery delivery) {
    Optional<PendingRequest> waiting = Optional.empty();
    if (delivery instanceof Delivery.Settled it) {
      waiting = requests.take(it.request());
    } else if (delivery instanceof Delivery.Acquired it) {
      waiting = requests.take(it.request());
    } else if (delivery instanceof Delivery.Confirmed it) {
      waiting = requests.take(it.request());
    } else if (delivery instanceof Delivery.Readable it) {
      waiting = requests.take(it.request());
    } else if (delivery instanceof Delivery.Elected it) {
      waiting = requests.take(it.request());
    }
    waiting.ifPresent(pending -> pending.complete(delivery));
  }

  private void replay(Delivery.Replay replay) throws IOException {
    LogBase base = replay.footing().base();
    EntryRules rules = new EntryRules(base);
    listener.reset(replay.footing());
    Position at = base.begin();
    while (!at.isAfter(replay.through())) {
      List<Entry> entries;
      try {
        entries = store.read(at, replay.through(), REPLAY_BYTES);
      } catch (DamagedEntryException e) {
        damaged(e);
        return;
      }
      for (Entry entry : entries) {
        listener.chosen(at, entry, rules.apply(at, entry.content()));
        at = at.next();
      }
    }
  }

  private void discardAndRecover(Delivery.ResetRequired restart) throws IOException {
    LOG.warn(
        "the log's store is set aside ({}); its entries are fetched from the other members",
        restart.cause());
    metrics.recovered();
    Optional<EnsembleId> ensemble = restart.ensemble().or(() -> setup.memory().ensemble());
    store.setAside();
    // The log may have had one member at startup; recovery needs the members added since.
    Set<MemberId> others = new LinkedHashSet<>();
    replica.base().ifPresent(base -> others.addAll(base.membership().voters().keySet()));
    others.addAll(setup.network().addresses().all().keySet());
    replica =
        Replica.restore(
            setup.config().knowing(others),
            store.survived(),
            Damage.lost(ensemble),
            setup.entropy());
    sequence = 0;
    synced = 0;
    step(new Input.Start());
  }
}
