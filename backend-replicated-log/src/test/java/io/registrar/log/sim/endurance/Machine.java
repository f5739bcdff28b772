package io.registrar.log.sim.endurance;

import io.registrar.log.internal.consensus.Replica;
import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.EnvelopeCodec;
import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.step.Damage;
import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.consensus.step.Output;
import io.registrar.log.internal.consensus.step.ReplicaConfig;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.wire.MalformedException;
import io.registrar.log.node.Pace;
import io.registrar.log.paxos.LogBase;
import io.registrar.log.paxos.Timing;
import io.registrar.log.sim.RandomStream;
import io.registrar.log.sim.oracle.Image;
import io.registrar.log.sim.oracle.Oracle;
import io.registrar.log.sim.oracle.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/** One member with its disk, its uplink and its master. The oracle watches all that it does. */
final class Machine {
  private static final boolean TRACES = Boolean.getBoolean("endurance.trace");
  private static final long TICK_MILLIS = Pace.DEFAULT.tick().toMillis();

  /** The bound on what is unsynced, with the entry or the reply to a fetch that crosses it. */
  private static final long MAX_UNSYNCED =
      Conditions.BOUNDS.unsyncedBytes() + 2L * Conditions.BOUNDS.entryBytes();

  /** A narrow link carries 2 Mbit/s, and loses what would have to queue for longer than this. */
  private static final long NARROW_BYTES_A_MILLI = 250;

  private static final long NARROW_QUEUE_MILLIS = 3_000;

  private static final int MAX_MESSAGES_A_STEP = 1_100;

  final int index;
  final Uplink uplink;

  private final Cluster cluster;
  private final RandomStream random;
  private final ReplicaConfig config;
  private final List<DurableRecord> durable = new ArrayList<>();
  private final List<DurableRecord> unsynced = new ArrayList<>();

  /** The times of the ticks at which the record that installs a snapshot was not synced. */
  private final NavigableSet<Long> installingAt = new TreeSet<>();

  private Replica replica;
  private Image store;
  private Master master;
  private int life;
  private boolean up;
  private boolean syncing;
  private long sequence;
  private long synced;
  private long unsyncedBytes;
  private long hangsUntil;
  private KeptLog kept;
  private boolean narrow;
  private long receivesUntil;
  private long leasedAt;

  Machine(Cluster cluster, int index, ReplicaConfig config, RandomStream random) {
    this.cluster = cluster;
    this.index = index;
    this.config = config;
    this.random = random;
    this.uplink =
        new Uplink(
            cluster,
            config.members().size(),
            (to, frame) -> cluster.machine(to).receive(new Input.Received(config.self(), frame)));
  }

  void start() {
    if (up) {
      return;
    }
    up = true;
    syncing = false;
    sequence = 0;
    synced = 0;
    store = new Image();
    kept = new KeptLog();
    durable.forEach(store::apply);
    cluster.oracle.starts(index, durable, Oracle.Kept.ALL);
    replica = Replica.restore(config, durable, Damage.none(), random::bits);
    master = new Master(cluster, this, random);
    step(new Input.Start());
    after(random.between(1, TICK_MILLIS), this::tick);
  }

  void losePower() {
    up = false;
    life++;
    unsynced.clear();
    unsyncedBytes = 0;
    cluster.oracle.died(index);
  }

  /** No sync ends before this time. */
  void hangUntil(long time) {
    hangsUntil = time;
  }

  void receiveLittle(boolean little) {
    narrow = little;
  }

  private void receive(Input.Received message) {
    long now = cluster.now();
    if (!narrow) {
      step(message);
    } else if (receivesUntil - now < NARROW_QUEUE_MILLIS) {
      long bytes = Conditions.weight(message.frame().size());
      receivesUntil = Math.max(receivesUntil, now) + bytes / NARROW_BYTES_A_MILLI;
      after(receivesUntil - now, () -> step(message));
    }
  }

  /** Judges R5, for a machine whose disk does not hang. */
  void requireBoundedLog() {
    long begin = store.footing().orElseThrow().base().begin().value();
    kept.requireBound(begin, cluster.now() - 4 * cluster.conditions().syncMillis() - 1_000);
  }

  /** The time of its last tick with a lease. Its master may be told of the end only later. */
  long leasedAt() {
    return leasedAt;
  }

  /**
   * Whether an unsynced snapshot held its answers back, for a heartbeat interval or more, during
   * the lease that ended at this time.
   */
  boolean wasInstallingDuringLease(long end) {
    Timing timing = config.timing();
    long begin = end - timing.lease() * TICK_MILLIS;
    return installingAt.subSet(begin, end).size() >= timing.heartbeat();
  }

  Master master() {
    return master;
  }

  Optional<LogBase> base() {
    return replica.base();
  }

  /** Schedules something that is dropped if this process dies first. */
  void after(long millis, Runnable what) {
    int inLife = life;
    cluster.after(
        millis,
        () -> {
          if (inLife == life) {
            what.run();
          }
        });
  }

  private void tick() {
    step(new Input.Tick());
    if (replica.lease().isPresent()) {
      leasedAt = cluster.now();
    }
    if (unsynced.stream().anyMatch(DurableRecord.Installed.class::isInstance)) {
      installingAt.add(cluster.now());
    }
    after(TICK_MILLIS, this::tick);
  }

  void step(Input input) {
    if (!up) {
      return;
    }
    Output output = replica.step(input);
    output.persist().forEach(this::write);
    sequence = output.sequence();
    beginSync();
    if (unsyncedBytes > MAX_UNSYNCED || output.send().size() > MAX_MESSAGES_A_STEP) {
      throw new Violation(
          "R4",
          config.self()
              + " holds "
              + unsyncedBytes
              + " unsynced bytes, and sends "
              + output.send().size()
              + " messages at once");
    }
    output.send().forEach(this::send);
    for (ReplicaEvent delivery : output.deliver()) {
      trace("its master", delivery);
      cluster.oracle.told(index, delivery, store);
      kept.told(delivery, cluster.now());
      after(0, () -> master.told(delivery));
    }
    output.load().forEach(load -> step(new Input.Loaded(load, store.read(load))));
  }

  private void send(Output.Outgoing outgoing) {
    try {
      Envelope envelope = EnvelopeCodec.decode(outgoing.frame());
      trace(outgoing.to(), envelope.message());
      cluster.oracle.sent(index, envelope);
    } catch (MalformedException e) {
      throw new Violation("I19", "a replica sends what cannot be read", e);
    }
    uplink.send(outgoing.to().value() - 1, outgoing);
  }

  private void trace(Object to, Object what) {
    if (TRACES) {
      System.out.println(cluster.now() + " " + config.self() + " to " + to + ": " + what);
    }
  }

  private void write(DurableRecord record) {
    store.apply(record);
    unsynced.add(record);
    unsyncedBytes += bytesOf(record);
  }

  private static int bytesOf(DurableRecord record) {
    if (record instanceof DurableRecord.Accepted it) {
      return it.vote().entry().content().encodedSize();
    } else if (record instanceof DurableRecord.Staged it) {
      return it.entry().content().encodedSize();
    }
    return record instanceof DurableRecord.Learned it ? it.entry().content().encodedSize() : 0;
  }

  private void beginSync() {
    if (!syncing && sequence > synced) {
      syncing = true;
      long through = sequence;
      int records = unsynced.size();
      long longest = cluster.conditions().syncMillis();
      after(random.between(longest * 3 / 4, longest), () -> endSync(through, records));
    }
  }

  private void endSync(long through, int records) {
    if (cluster.now() < hangsUntil) {
      after(TICK_MILLIS, () -> endSync(through, records));
      return;
    }
    List<DurableRecord> done = unsynced.subList(0, records);
    for (DurableRecord record : done) {
      durable.add(record);
      unsyncedBytes -= bytesOf(record);
      cluster.oracle.persisted(index, record);
    }
    done.clear();
    syncing = false;
    synced = through;
    step(new Input.Persisted(through));
  }
}
