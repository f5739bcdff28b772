package io.registrar.log.registry;

import io.registrar.log.internal.consensus.step.Delivery;
import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.internal.port.Deadline;
import io.registrar.log.internal.port.ReplicaEndedException;
import io.registrar.log.internal.runtime.LogNode;
import io.registrar.log.internal.runtime.PendingRequest;
import io.registrar.log.internal.runtime.ReplicaLoop;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.replica.ReplicaStatus;
import io.registrar.spi.Capability;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.DamagedException;
import io.registrar.spi.Election;
import io.registrar.spi.Floor;
import io.registrar.spi.Limits;
import io.registrar.spi.MembershipAdmin;
import io.registrar.spi.NotSupportedException;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A registry in the replicated log, open at one member. */
final class LogStorage implements Storage, MembershipAdmin {
  /** A batch is one entry, which is at most 4 MiB. */
  static final Limits LIMITS = new Limits(1 << 20, 3 << 20, 40_000);

  private static final Logger LOG = LoggerFactory.getLogger(LogStorage.class);

  /** After which a read asks again that found no room. */
  private static final long AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /** What a close may take as a whole, and what of that is left to the replica. */
  private static final Duration CLOSE = Duration.ofSeconds(10);

  private static final long REPLICA_CLOSE_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final LogNode node;
  private final ReplicaLoop loop;
  private final RegistryStateMachine stateMachine;
  private final Set<Capability> capabilities;
  private final CallGate gate;
  private final LogCommitter committer;
  private final LogElection election;
  private final PeerClocks clocks;
  private final LogMembers members;
  private final LogCompactor snapshots;
  private final Set<PendingRequest> awaited = ConcurrentHashMap.newKeySet();

  LogStorage(
      LogNode node,
      RegistryStateMachine stateMachine,
      Set<Capability> capabilities,
      LogElection election,
      PeerClocks clocks,
      MemberReports memberReports,
      String name) {
    this.node = node;
    this.loop = node.loop();
    this.stateMachine = stateMachine;
    this.capabilities = Set.copyOf(capabilities);
    this.gate = new CallGate(name);
    this.committer = new LogCommitter(loop, stateMachine);
    this.election = election;
    this.clocks = clocks;
    this.members = new LogMembers(node, memberReports);
    this.snapshots = new LogCompactor(loop, stateMachine);
  }

  @Override
  public Limits limits() {
    return LIMITS;
  }

  @Override
  public Set<Capability> capabilities() {
    return capabilities;
  }

  @Override
  public StorageSession acquire(String owner, Floor floor, Duration timeout)
      throws StorageException {
    Deadline deadline = Deadline.after(timeout);
    try (CallGate.Call call = gate.enter()) {
      stateMachine.beginAcquire();
      try {
        return begin(owner, floor, deadline);
      } finally {
        stateMachine.endAcquire();
      }
    }
  }

  private StorageSession begin(String owner, Floor floor, Deadline deadline)
      throws StorageException {
    Bytes name = Bytes.of(owner.getBytes(StandardCharsets.UTF_8));
    while (true) {
      ReplicaReadiness.awaitVote(loop, gate::isClosed, deadline);
      Delivery end =
          await(
              "acquire",
              loop.ask(request -> new Input.Acquire(request, name, floor.epoch())),
              deadline);
      requireReadable();
      if (end instanceof Delivery.Acquired acquired) {
        AppliedState fence = stateMachine.takeFence(acquired.epoch());
        LogSession session =
            new LogSession(committer, gate, new StateSnapshot(fence, gate), floor.version());
        snapshots.leads(acquired.epoch());
        LOG.info("epoch {} has begun, after version {}", fence.epoch(), fence.version());
        return session;
      }
      boolean overtaken =
          end instanceof Delivery.Settled settled
              && settled.result() instanceof RequestResult.Refused refused
              && (refused.reason() == RequestResult.Reason.FENCED
                  || refused.reason() == RequestResult.Reason.NOT_A_VOTER);
      if (!overtaken || deadline.hasPassed()) {
        gate.requireOpen();
        throw unavailable("acquire", end, deadline);
      }
    }
  }

  @Override
  public Snapshot read(Duration timeout) throws StorageException {
    Deadline deadline = Deadline.after(timeout);
    try (CallGate.Call call = gate.enter()) {
      barrier("read", deadline);
      return new StateSnapshot(stateMachine.state(), gate);
    }
  }

  /** What {@link #read} shows, as a value. */
  AppliedState currentState(Duration timeout) throws StorageException {
    Deadline deadline = Deadline.after(timeout);
    try (CallGate.Call call = gate.enter()) {
      barrier("read", deadline);
      return stateMachine.state();
    }
  }

  private void barrier(String what, Deadline deadline) throws StorageException {
    barrier(what, deadline, answer -> {});
  }

  /**
   * Returns when this replica has learned everything chosen before the call.
   *
   * @param asked is given what is waited for, which another thread may {@link ReplicaLoop#withdraw}
   */
  void barrier(String what, Deadline deadline, Consumer<PendingRequest> asked)
      throws StorageException {
    Delivery end = askToRead(what, deadline, asked);
    while (isBusy(end) && !deadline.hasPassed()) {
      // So many ask that there is no room for more. Those before go together, so it is soon there.
      pause(what, deadline);
      end = askToRead(what, deadline, asked);
    }
    if (!(end instanceof Delivery.Readable)) {
      gate.requireOpen();
      throw unavailable(what, end, deadline);
    }
  }

  private Delivery askToRead(String what, Deadline deadline, Consumer<PendingRequest> asked)
      throws StorageException {
    ReplicaReadiness.requireActive(loop.status());
    PendingRequest answer = loop.ask(Input.Read::new);
    asked.accept(answer);
    Delivery end = await(what, answer, deadline);
    requireReadable();
    return end;
  }

  private static boolean isBusy(Delivery end) {
    return end instanceof Delivery.Settled settled
        && settled.result() instanceof RequestResult.Refused refused
        && refused.reason() == RequestResult.Reason.BUSY;
  }

  private void pause(String what, Deadline deadline) throws UnavailableException {
    try {
      loop.await(ReplicaStatus::hasEnded, Math.min(AGAIN_NANOS, deadline.leftNanos()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException("interrupted: " + what, e);
    }
  }

  /** Either this sees that the storage is closed, or {@link #close} sees what is waited for. */
  private Delivery await(String what, PendingRequest answer, Deadline deadline)
      throws UnavailableException {
    awaited.add(answer);
    try {
      if (gate.isClosed()) {
        loop.withdraw(answer);
      }
      return loop.await(answer, deadline.leftNanos());
    } catch (ReplicaEndedException e) {
      throw new UnavailableException(what + ": " + e.getMessage(), e);
    } finally {
      awaited.remove(answer);
    }
  }

  private UnavailableException unavailable(String what, Delivery end, Deadline deadline) {
    String why = "did not succeed within " + deadline;
    if (Thread.currentThread().isInterrupted()) {
      why = "was interrupted";
    } else if (end instanceof Delivery.Settled settled
        && settled.result() instanceof RequestResult.Refused refused
        && refused.reason() != RequestResult.Reason.WITHDRAWN) {
      why = "was refused (" + refused.reason() + ")";
    }
    return new UnavailableException(
        what + " " + why + "; " + ReplicaReadiness.describe(loop.status()));
  }

  private void requireReadable() throws DamagedException {
    Optional<IllegalArgumentException> damage = stateMachine.damage();
    if (damage.isPresent()) {
      throw new DamagedException(
          "the log does not read as a registry: " + damage.get().getMessage(), damage.get());
    }
  }

  @Override
  public Election election() throws StorageException {
    gate.requireOpen();
    if (!capabilities.contains(Capability.ELECTION)) {
      throw new NotSupportedException(
          "this log has one member, which listens nowhere, so there is nobody to elect; start it"
              + " with --log_listen=HOST:PORT");
    }
    return election;
  }

  @Override
  public ChangeFeed changes(long afterVersion) throws StorageException {
    gate.requireOpen();
    return new LogChangeFeed(this, stateMachine.backlog(), gate, afterVersion);
  }

  @Override
  public List<MemberReport> members() {
    return members.list();
  }

  @Override
  public String addMember(int id, String address, Duration timeout) throws StorageException {
    try (CallGate.Call call = gate.enter()) {
      return members.add(id, address);
    }
  }

  @Override
  public void promoteMember(int id, Duration timeout, Consumer<String> progress)
      throws StorageException {
    gate.requireOpen();
    members.promote(id, Deadline.after(timeout), progress);
  }

  @Override
  public void removeMember(int id, Duration timeout, Consumer<String> progress)
      throws StorageException {
    gate.requireOpen();
    members.remove(id, Deadline.after(timeout), progress);
  }

  @Override
  public String moveMember(int id, String address, Duration timeout) throws StorageException {
    try (CallGate.Call call = gate.enter()) {
      return members.move(id, address);
    }
  }

  @Override
  public List<String> olderMembers() {
    return loop.metrics().peers().behind().stream()
        .map(id -> "member " + id.value() + " runs an older release, or was not heard by this one")
        .toList();
  }

  @Override
  public Optional<Instant> clockElsewhere(Duration timeout) {
    return clocks.earliest();
  }

  @Override
  public Map<String, Long> gauges() {
    return LogGauges.read(node, stateMachine);
  }

  @Override
  public Map<String, Instant> certificates() {
    return node.certificateValidUntil()
        .map(until -> Map.of(LogFlags.TLS_CERT.name(), until))
        .orElse(Map.of());
  }

  /** The member below, for those who look after it. */
  LogNode node() {
    return node;
  }

  RegistryStateMachine stateMachine() {
    return stateMachine;
  }

  @Override
  public void close() {
    Deadline deadline = Deadline.after(CLOSE);
    gate.close();
    election.close();
    stateMachine.backlog().wake();
    awaited.forEach(loop::withdraw);
    gate.awaitEmpty(deadline.leftNanos() - REPLICA_CLOSE_NANOS);
    snapshots.close();
    node.close(deadline.leftNanos());
  }
}
