package io.registrar.tck.history;

import io.registrar.spi.Batch;
import io.registrar.spi.ClosedException;
import io.registrar.spi.FencedException;
import io.registrar.spi.Floor;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.internal.CallTime;
import io.registrar.tck.fault.internal.MachineLoad;
import io.registrar.tck.fault.internal.TooLate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * [Internal] Makes calls on a fresh registry through any of its storages, and keeps what they were
 * told as a history for {@link HistoryCheck}. A failure that the contract allows is an empty
 * answer; any other is an {@link AssertionError} that names its rule. Thread-safe.
 */
public final class ObservedRegistry {
  /** How much longer than its timeout a call may take on a busy machine. */
  public static final Duration MARGIN = Deadline.scaled(Duration.ofSeconds(5));

  /** Why this thread's latest call had no answer, for the message of {@link #patiently}. */
  private static final ThreadLocal<StorageException> LATEST_FAILURE = new ThreadLocal<>();

  private final Map<Integer, StorageException> thrownByCommits = new ConcurrentHashMap<>();
  private final Queue<Call> calls = new ConcurrentLinkedQueue<>();
  private final Map<Integer, Batch> batches = new ConcurrentHashMap<>();
  private final AtomicInteger operations = new AtomicInteger();
  private final Set<Storage> closed = ConcurrentHashMap.newKeySet();
  private final Map<String, Duration> longest = new ConcurrentHashMap<>();
  private volatile boolean floored;

  /** [Internal] A call that reaches the engine. */
  @FunctionalInterface
  public interface Attempt<T> {
    T make() throws StorageException;
  }

  /** Acquires, and reads the session's snapshot. */
  public Optional<ObservedSession> acquire(Storage storage, Floor floor, Duration timeout) {
    if (floor.version() > 0) {
      floored = true;
    }
    long invoked = System.nanoTime();
    try {
      // All have one name: it is a label, and must not be taken for an identity.
      StorageSession session =
          timed("acquire", timeout, () -> storage.acquire("tck", floor, timeout));
      State fence = drain(session.snapshot(), timeout);
      if (session.epoch() <= floor.epoch()) {
        throw new Finding("3.1", "epoch " + session.epoch() + " does not exceed " + floor);
      }
      add(new Call.Acquired(client(), invoked, System.nanoTime(), session.epoch(), fence.seen()));
      return Optional.of(new ObservedSession(this, storage, session, fence.version(), floor));
    } catch (StorageException e) {
      if (!(e instanceof FencedException)) {
        mustBeAllowed("acquire", storage, e);
      }
      add(new Call.AcquireFailed(client(), invoked, System.nanoTime()));
      return Optional.empty();
    }
  }

  /** Reads all records; the answer is their version. */
  public Optional<Long> read(Storage storage, Duration timeout) {
    return state(storage, timeout).map(State::version);
  }

  /** Reads the head of a storage that implements {@link HeadLookup}. */
  public Optional<HeadLookup.Head> readHead(Storage storage, Duration timeout) {
    long invoked = System.nanoTime();
    try {
      HeadLookup.Head head =
          timed("readHead", timeout, () -> storage.headLookup().orElseThrow().readHead(timeout));
      long op = NumberedBatch.number(head.header().bytes());
      add(new Call.HeadRead(client(), invoked, System.nanoTime(), head.version(), op));
      return Optional.of(head);
    } catch (StorageException e) {
      mustBeAllowed("readHead", storage, e);
      return Optional.empty();
    }
  }

  /** Closes a storage, and accepts {@code ClosedException} from its calls from now on. */
  public void close(Storage storage) {
    closed.add(storage);
    MachineLoad began = MachineLoad.watch();
    storage.close();
    mustBeInTime("6.1", "close", Duration.ofSeconds(10), began);
  }

  public boolean isClosed(Storage storage) {
    return closed.contains(storage);
  }

  /**
   * Reads the final state and checks the recorded history against it. All writers must have
   * stopped.
   */
  public void mustBeExplained(Storage storage, Duration timeout) {
    State after = patiently("4.2", "a read", timeout, () -> state(storage, timeout));
    Function<Call.Commit, Batch> written =
        commit -> Objects.requireNonNull(batches.get(commit.op()));
    History history = new History(State.empty(), List.copyOf(calls), after, written, floored);
    // Each call has been timed against its own timeout.
    List<Violation> violations = HistoryCheck.of(history, Duration.ofDays(1));
    if (!violations.isEmpty()) {
      StringBuilder what = new StringBuilder("first " + violations.get(0));
      if (violations.get(0).call() instanceof Call.Commit commit) {
        Optional.ofNullable(thrownByCommits.get(commit.op()))
            .ifPresent(e -> what.append("\n      which threw ").append(Thrown.text(e)));
      }
      violations.stream()
          .skip(1)
          .limit(2)
          .forEach(next -> what.append("\n      then ").append(next));
      throw new Finding(Violation.contractRules(violations), what.toString());
    }
  }

  /** Repeats a call on a healthy connection until it has an answer. */
  public static <T> T patiently(
      String rule, String what, Duration time, Supplier<Optional<T>> call) {
    io.registrar.spi.support.Deadline end = io.registrar.spi.support.Deadline.after(time);
    for (int attempt = 1; ; attempt++) {
      LATEST_FAILURE.remove();
      Optional<T> answer = call.get();
      if (answer.isPresent()) {
        return answer.get();
      } else if ((end.hasPassed() && attempt > 1) || Thread.currentThread().isInterrupted()) {
        String why =
            Optional.ofNullable(LATEST_FAILURE.get())
                .map(e -> "; it last threw " + Thrown.text(e))
                .orElse("");
        throw late(rule, what + " on a healthy connection has not succeeded within " + time + why);
      }
      LockSupport.parkNanos(Math.min(attempt, 50) * 2_000_000L);
    }
  }

  /** Makes a call, and fails if it ends long after its timeout, in whatever way. */
  public <T> T timed(String what, Duration timeout, Attempt<T> call) throws StorageException {
    MachineLoad began = MachineLoad.watch();
    try {
      return call.make();
    } finally {
      mustBeInTime("5.4", what, timeout, began);
    }
  }

  /** The longest time that a timed call of this name has taken; empty if there was none. */
  public Optional<Duration> longest(String what) {
    return Optional.ofNullable(longest.get(what));
  }

  /** Fails unless the storage was unavailable, or says truly that it is closed. */
  public void mustBeAllowed(String what, Storage storage, StorageException failure) {
    LATEST_FAILURE.set(failure);
    if (!(failure instanceof UnavailableException
        || (failure instanceof ClosedException && isClosed(storage)))) {
      AssertionError broken = new Finding("7.3", what + " may not fail with " + failure);
      broken.initCause(failure);
      throw broken;
    }
  }

  /** The failure of a rule that a starved machine can cause too. */
  public static AssertionError late(String rule, String what) {
    AssertionError broken = new Finding(rule, what);
    broken.initCause(new TooLate(what));
    return broken;
  }

  Optional<State> state(Storage storage, Duration timeout) {
    long invoked = System.nanoTime();
    try {
      State state = drain(timed("read", timeout, () -> storage.read(timeout)), timeout);
      add(new Call.Read(client(), invoked, System.nanoTime(), state.seen()));
      return Optional.of(state);
    } catch (StorageException e) {
      mustBeAllowed("read", storage, e);
      return Optional.empty();
    }
  }

  /** Numbers a batch. The model keeps arrays of its own, which no storage has seen. */
  int number(IntFunction<Batch> batch) {
    int op = operations.incrementAndGet();
    batches.put(op, batch.apply(op));
    return op;
  }

  void threw(int op, StorageException failure) {
    thrownByCommits.put(op, failure);
    LATEST_FAILURE.set(failure);
  }

  void add(Call call) {
    calls.add(call);
  }

  /**
   * Returns a client id for the current thread, since the calls of one client must be sequential.
   */
  static int client() {
    return System.identityHashCode(Thread.currentThread());
  }

  private State drain(Snapshot snapshot, Duration timeout) throws StorageException {
    return State.of(snapshot, () -> timed("a snapshot's next", timeout, snapshot::next));
  }

  void mustBeInTime(String rule, String what, Duration timeout, MachineLoad began) {
    CallTime time = began.timeOf(what, timeout);
    longest.merge(what, time.took(), (one, other) -> one.compareTo(other) > 0 ? one : other);
    if (time.took().compareTo(timeout.plus(MARGIN)) > 0) {
      AssertionError late = new Finding(rule, time.toString());
      late.initCause(new TooLate(time));
      throw late;
    }
  }
}
