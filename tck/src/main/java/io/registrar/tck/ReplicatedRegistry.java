package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.Capability;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.OutcomeRules.Outcome;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.internal.MachineLoad;
import io.registrar.tck.fault.internal.MachineTooBusy;
import io.registrar.tck.history.Finding;
import io.registrar.tck.network.HookFailed;
import io.registrar.tck.report.TckReport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A registry on a set of replicas that one test has to itself. A test stalls replicas, attempts one
 * commit, and ends the stall. The registry is then reopened, and must hold what that commit was
 * told. Driven by the test's thread.
 */
final class ReplicatedRegistry implements AutoCloseable {
  /** How long the engine and its clients may need to work again after a stall. */
  private static final Duration RECOVERY = Duration.ofSeconds(60);

  private static final long PAUSE_NANOS = 100_000_000;

  private final RegistryUnderTest underTest;
  private final Faults.ReplicatedEngine engine;
  private final StorageTarget target;
  private final FeedReplay replay = new FeedReplay();
  private final List<Storage> open = new ArrayList<>();
  private @Nullable StorageSession session;
  private @Nullable Attempt attempt;
  private int batches;

  /** A commit's reported outcome, and the expected states without and with its effect. */
  private record Attempt(Outcome told, RegistryContents without, RegistryContents with) {}

  private ReplicatedRegistry(
      RegistryUnderTest underTest, Faults.ReplicatedEngine engine, StorageTarget target) {
    this.underTest = underTest;
    this.engine = engine;
    this.target = target;
  }

  /** Starts the backend's set and commits to it, or ends the test as not applicable. */
  static ReplicatedRegistry start(RegistryUnderTest underTest) throws Exception {
    Faults.ReplicatedEngine engine =
        underTest.offered(Faults.REPLICAS, TckReport.NO_REPLICAS).call();
    try {
      if (engine.replicas() < 1) {
        throw new HookFailed("withReplicas", "started an engine that has no replica");
      }
      StorageTarget target = engine.target(underTest.directory("replicated"));
      ReplicatedRegistry registry = new ReplicatedRegistry(underTest, engine, target);
      registry.reopen();
      registry.commit();
      return registry;
    } catch (Exception | AssertionError e) {
      try (engine) {
        throw e;
      }
    }
  }

  int replicas() {
    return engine.replicas();
  }

  FeedReplay replay() {
    return replay;
  }

  /** The provider's own storage that the session belongs to, until the stall ends. */
  Storage writer() {
    return open.get(0);
  }

  StorageSession session() {
    return Objects.requireNonNull(session);
  }

  /** A further storage until the stall ends, or the writer if the registry cannot be shared. */
  Storage reader() throws StorageException {
    return writer().capabilities().contains(Capability.SHARED) ? openAnother() : writer();
  }

  /** Commits while nothing is stalled, until a commit is acknowledged. */
  void commit() throws Exception {
    patiently(
        () -> {
          try {
            replay.commit(session(), nextBatch());
          } catch (CommitUnknownException e) {
            session = replay.settle(writer());
            throw new UnavailableException("no commit is acknowledged although nothing stalls", e);
          }
          return replay.version();
        });
  }

  void stall(int replica) throws Exception {
    engine.stall(replica);
  }

  void stallAll() throws Exception {
    for (int replica = 0; replica < replicas(); replica++) {
      engine.stall(replica);
    }
  }

  /** Tries the one commit of a stall. */
  Outcome attempt(Duration timeout) throws Exception {
    Batch batch = nextBatch();
    RegistryContents without = replay.latest();
    RegistryContents with = without.after(batch, without.version() + 1);
    Outcome told = StalledCommit.make(() -> replay.attempt(session(), batch, timeout), timeout);
    attempt = new Attempt(told, without, with);
    return told;
  }

  /** Resumes replication, so that no write on the primary is lost. */
  void resume() throws Exception {
    engine.resume();
    MachineLoad load = MachineLoad.watch();
    try {
      settle("after replication has resumed");
      commit();
    } catch (UnavailableException e) {
      throw stillStalled("resume()", e, load);
    }
  }

  /** Fails over to a stalled replica, which loses the writes that were not replicated. */
  void failOver() throws Exception {
    // With no client left to send the commit again, only a faulty hook can let it survive.
    closeStorages();
    engine.failOver();
    MachineLoad load = MachineLoad.watch();
    try {
      if (settle("after a failover")) {
        throw new HookFailed(
            "withReplicas",
            "injected nothing: a commit that was made while all replicas were stalled has"
                + " survived the failover. Its stall() must keep writes from the replica, and its"
                + " failOver() must lose them");
      }
      commit();
    } catch (UnavailableException e) {
      throw stillStalled("failOver()", e, load);
    }
  }

  /** A newly opened storage worked before the stall, so it is the engine that has changed. */
  private static HookFailed stillStalled(String method, UnavailableException e, MachineLoad load) {
    Optional<String> excuse = load.excuse(e);
    if (excuse.isPresent()) {
      throw new MachineTooBusy(excuse.get() + ", which may explain " + e + "; repeat the test");
    }
    HookFailed failed =
        new HookFailed(
            "withReplicas",
            "left an engine to which a newly opened storage cannot commit. Its "
                + method
                + " must end every stall, and the target must lead to the primary: "
                + e);
    failed.initCause(e);
    return failed;
  }

  /**
   * Checks the stored state against the commit's reported outcome; returns whether it took effect.
   */
  private boolean settle(String when) throws Exception {
    Attempt made = Objects.requireNonNull(attempt);
    RegistryContents found = reopen();
    boolean tookEffect = found.equals(made.with());
    if (tookEffect && made.told() == Outcome.NO_EFFECT) {
      throw new Finding(
          "5.1",
          "a commit that was reported as failed while replicas were stalled is there "
              + when
              + "; it must throw CommitUnknownException");
    }
    if (!tookEffect && (made.told() == Outcome.COMMITTED || !found.equals(made.without()))) {
      RegistryContents owed = made.told() == Outcome.COMMITTED ? made.with() : made.without();
      throw new Finding(
          "2.2",
          "the state of version "
              + owed.version()
              + " was acknowledged, but is lost "
              + when
              + ": the registry has version "
              + found.version()
              + ". A commit must wait until enough replicas have it");
    }
    return tookEffect;
  }

  /** Rule 7.3 lets a storage fail until it is reopened. Returns the state at the new fence. */
  private RegistryContents reopen() throws Exception {
    return patiently(
        () -> {
          closeStorages();
          session = openAnother().acquire("tck", Floor.NONE, RegistryUnderTest.timeout());
          return replay.adopt(RegistryContents.drain(session().snapshot()));
        });
  }

  private Storage openAnother() throws StorageException {
    Storage storage = underTest.openUnwrapped(target);
    open.add(storage);
    return storage;
  }

  private Batch nextBatch() {
    return Samples.puts(3, "batch " + ++batches);
  }

  private static <T> T patiently(RetryBudget.Call<T> call) throws StorageException {
    Deadline end = Deadline.after(RECOVERY);
    while (true) {
      try {
        return call.make();
      } catch (UnavailableException e) {
        if (end.hasPassed()) {
          throw e;
        }
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }
  }

  private void closeStorages() {
    open.forEach(Storage::close);
    open.clear();
  }

  @Override
  public void close() throws IOException {
    try (engine) {
      closeStorages();
    }
  }
}
