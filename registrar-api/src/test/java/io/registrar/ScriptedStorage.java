package io.registrar;

import io.registrar.memory.InMemoryStorage;
import io.registrar.spi.Batch;
import io.registrar.spi.BatchSize;
import io.registrar.spi.Capability;
import io.registrar.spi.Floor;
import io.registrar.spi.Limits;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.testing.ForwardingSession;
import io.registrar.testing.ForwardingStorage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;

/** The storage in memory, whose commits go wrong as a test asks, in the order in which it asks. */
final class ScriptedStorage extends ForwardingStorage {
  final List<Batch> committed = Collections.synchronizedList(new ArrayList<>());
  final InMemoryStorage inner;
  final List<Integer> upgradedTo = Collections.synchronizedList(new ArrayList<>());
  volatile List<String> olderMembers = List.of();
  final Queue<StorageException> upgradesFail = new ConcurrentLinkedQueue<>();
  private final Queue<Step> script = new ConcurrentLinkedQueue<>();
  final Map<String, Long> recalled = new ConcurrentHashMap<>();
  volatile Map<String, Long> toRemember = Map.of();
  private final Set<Capability> capabilities;
  private volatile boolean ignoresInterrupts;
  private volatile Gate confirming = openGate();
  private volatile Limits limits = new Limits(1 << 20, 4 << 20, 100_000);
  private volatile Optional<BatchSize> usual = Optional.empty();

  ScriptedStorage(Capability... capabilities) {
    this(new InMemoryStorage(), capabilities);
  }

  private ScriptedStorage(InMemoryStorage inner, Capability[] capabilities) {
    super(inner);
    this.inner = inner;
    this.capabilities = Set.of(capabilities);
  }

  /** What happens to one commit. */
  interface Step {
    long commit(StorageSession session, Batch batch, Duration timeout) throws StorageException;
  }

  /** The next commit that has no step yet does this. */
  ScriptedStorage then(Step step) {
    script.add(step);
    return this;
  }

  ScriptedStorage thenFail(StorageException failure) {
    return then(
        (session, batch, timeout) -> {
          throw failure;
        });
  }

  /** The next commit waits until the latch is open. */
  Gate thenWait() {
    Gate gate = new Gate();
    then(
        (session, batch, timeout) -> {
          gate.pass();
          return session.commit(batch, timeout);
        });
    return gate;
  }

  /** Confirmations wait from now on until the latch is open. */
  Gate confirmationsWait() {
    confirming = new Gate();
    return confirming;
  }

  private static Gate openGate() {
    Gate gate = new Gate();
    gate.open.countDown();
    return gate;
  }

  /** Its sessions may be driven by anybody. */
  ScriptedStorage ignoringInterrupts() {
    ignoresInterrupts = true;
    return this;
  }

  void limits(Limits now) {
    limits = now;
  }

  void usualBatch(BatchSize now) {
    usual = Optional.of(now);
  }

  static void awaitUninterruptibly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** Holds a commit. */
  static final class Gate {
    final CountDownLatch reached = new CountDownLatch(1);
    final CountDownLatch open = new CountDownLatch(1);

    /** Says that it is reached, and waits until it is open. */
    void pass() {
      reached.countDown();
      awaitUninterruptibly(open);
    }
  }

  @Override
  public Map<String, Long> toRemember() {
    return toRemember;
  }

  @Override
  public void recall(Map<String, Long> remembered) {
    recalled.putAll(remembered);
  }

  @Override
  public Limits limits() {
    return limits;
  }

  @Override
  public BatchSize usualBatch() {
    return usual.orElseGet(() -> BatchSize.largest(limits));
  }

  @Override
  public Set<Capability> capabilities() {
    return capabilities;
  }

  @Override
  public StorageSession acquire(String owner, Floor floor, Duration timeout)
      throws StorageException {
    StorageSession session = inner.acquire(owner, floor, timeout);
    return new ForwardingSession(session) {
      @Override
      public long commit(Batch batch, Duration within) throws StorageException {
        Step step = script.poll();
        long version =
            step == null ? session.commit(batch, within) : step.commit(session, batch, within);
        committed.add(batch);
        return version;
      }

      @Override
      public void confirm(Duration within) throws StorageException {
        confirming.pass();
        session.confirm(within);
      }

      @Override
      public boolean ignoresInterrupts() {
        return ignoresInterrupts;
      }
    };
  }

  @Override
  public List<String> olderMembers() {
    return olderMembers;
  }

  @Override
  public void upgrade(int level, Duration timeout) throws StorageException {
    StorageException failure = upgradesFail.poll();
    if (failure != null) {
      throw failure;
    }
    upgradedTo.add(level);
  }
}
