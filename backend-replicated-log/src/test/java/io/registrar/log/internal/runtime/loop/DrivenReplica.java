package io.registrar.log.internal.runtime.loop;

import static io.registrar.log.internal.runtime.SyncRules.require;

import io.registrar.log.internal.consensus.message.EnvelopeCodec;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.consensus.step.Damage;
import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.consensus.step.ReplicaConfig;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.wire.MalformedException;
import io.registrar.log.internal.port.AddressBook;
import io.registrar.log.internal.runtime.HeldStore;
import io.registrar.log.internal.runtime.NoOpListener;
import io.registrar.log.internal.runtime.SyncRules;
import io.registrar.log.internal.runtime.offline.EnsembleMemory;
import io.registrar.log.internal.transport.PeerNetwork;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.Footing;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.Position;
import io.registrar.log.replica.ReplicaStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * One process of a member: the real {@link ReplicaDriver} on a {@link HeldStore}, with the test in
 * the place of {@link ReplicaThreads}. All that the driver lets out goes to the {@link SyncRules}.
 */
final class DrivenReplica extends NoOpListener implements EnsembleMemory {
  /** So long that no lease ends by the real clock. The test gives the ticks itself. */
  private static final Duration TICK = Duration.ofHours(1);

  private final SyncRules rules;
  private final HeldStore store;
  private final ReplicaDriver driver;
  private Optional<EnsembleId> ensemble;
  private Optional<Membership> remembered = Optional.empty();
  private Optional<Runnable> job = Optional.empty();
  private Position applied = Position.ZERO;
  private boolean inJob;
  private boolean ended;
  private boolean closed;

  DrivenReplica(
      ReplicaConfig config,
      Optional<DrivenReplica> earlier,
      Random random,
      SyncRules rules,
      Consumer<DrivenReplica> hold,
      BiConsumer<MemberId, Bytes> wire)
      throws IOException {
    this.rules = rules;
    earlier.ifPresent(DrivenReplica::losePower);
    this.ensemble = earlier.flatMap(it -> it.ensemble);
    this.store = new HeldStore(earlier.map(it -> it.store), random, rules, () -> hold.accept(this));
    earlier.ifPresent(it -> it.store.fail());
    this.driver =
        ReplicaDriver.open(
            new ReplicaSetup(config, TICK, store, this, new Network(wire), random::nextLong),
            this,
            new PendingRequests());
    driver.start();
  }

  private void losePower() {
    ended = true;
  }

  /** Waits for the job under way. */
  void shutDown() throws IOException {
    driver.syncAll();
    driver.close();
    closed = true;
  }

  /** Waits for the job under way, unless the replica has earlier deliveries to make. */
  void findDamage() throws IOException {
    driver.step(new Input.Damaged());
  }

  boolean isClosed() {
    return closed;
  }

  boolean hasEnded() {
    return ended;
  }

  ReplicaDriver driver() {
    return driver;
  }

  HeldStore store() {
    return store;
  }

  boolean votesBeyond(long position) {
    return applied.value() > position
        && driver.durableStatus().filter(ReplicaStatus::votes).isPresent();
  }

  Position applied() {
    return applied;
  }

  /** Shows the status and some chosen entries, as other threads may ask for them at any time. */
  void inspect(int back) throws IOException {
    Optional<ReplicaStatus> published = driver.durableStatus();
    if (published.isPresent()) {
      ReplicaStatus status = published.get();
      rules.publishes(status, store.synced(), remembered);
      Position from = new Position(Math.max(0, status.chosen().value() - back));
      if (status.footing().filter(it -> !it.base().begin().isAfter(from)).isPresent()) {
        rules.reads(from, driver.read(from, status.chosen(), 1 << 10));
      }
    }
  }

  void takeJob() {
    Optional<Runnable> next = driver.takeJob();
    require(next.isEmpty() || (job.isEmpty() && !inJob), "a second job", driver.latest());
    job = job.or(() -> next);
  }

  /** Runs the job that was taken, if it has not begun; false if there was none. */
  boolean runJob() {
    Optional<Runnable> taken = job;
    if (taken.isPresent()) {
      job = Optional.empty();
      inJob = true;
      taken.get().run();
      inJob = false;
    }
    return taken.isPresent();
  }

  @Override
  public void reset(Footing footing) {
    rules.replays(footing, store.synced());
    applied = footing.base().begin().previous();
  }

  @Override
  public void chosen(Position position, Entry entry, ReplicaEvent.Effect effect) {
    require(position.equals(applied.next()), "applied out of order", position);
    rules.reads(position, List.of(entry));
    applied = position;
  }

  @Override
  public void onDelivery(ReplicaEvent delivery) {
    rules.answers(delivery);
  }

  @Override
  public Optional<EnsembleId> ensemble() {
    return ensemble;
  }

  @Override
  public Damage damageIfEmpty() {
    return ensemble.isPresent() ? Damage.lost(ensemble) : Damage.none();
  }

  @Override
  public void keep(EnsembleId id, Membership membership, AddressBook addresses) throws IOException {
    rules.remembers(membership, store.synced());
    store.hold();
    ensemble = Optional.of(id);
    remembered = Optional.of(membership);
  }

  private final class Network implements PeerNetwork {
    private final AddressBook addresses = new AddressBook();
    private final BiConsumer<MemberId, Bytes> wire;

    Network(BiConsumer<MemberId, Bytes> wire) {
      this.wire = wire;
    }

    @Override
    public void send(MemberId to, Bytes frame) {
      try {
        rules.sends(EnvelopeCodec.decode(frame), store.synced());
      } catch (MalformedException e) {
        throw new AssertionError("a replica has sent what none can read", e);
      }
      wire.accept(to, frame);
    }

    @Override
    public AddressBook addresses() {
      return addresses;
    }

    @Override
    public void start(Receiver receiver) {
      // The test steps the driver itself.
    }

    @Override
    public void close() {
      // Nothing is open.
    }
  }
}
