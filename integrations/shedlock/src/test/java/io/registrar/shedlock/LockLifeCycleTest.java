package io.registrar.shedlock;

import static io.registrar.shedlock.LockContractTest.named;
import static io.registrar.shedlock.LockInstance.PATIENCE;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.RegistryEdit;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.record.MasterInfo;
import io.registrar.spi.Floor;
import io.registrar.watch.Watch;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Locks at the start and at the end of a process. */
class LockLifeCycleTest {
  @TempDir private Path work;
  private final SharedMemory memory = new SharedMemory();
  private final List<LeaderElector> electors = new ArrayList<>();

  @AfterEach
  void close() {
    electors.forEach(LeaderElector::close);
  }

  private LeaderElector start(SharedMemory link) {
    electors.add(
        LeaderElector.on("memory", work.resolve("m" + electors.size()), link::open).start());
    return electors.get(electors.size() - 1);
  }

  private static Optional<SimpleLock> lock(RegistrarLockProvider provider, String name) {
    return provider.lock(named(name, ofDays(1), ZERO));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLeaderThatLeavesGrantsNoMoreAndWaitsForItsRun(boolean stops) throws Exception {
    LeaderElector first = start(memory);
    var locks = new RegistrarLockProvider(first);
    SimpleLock running = lock(locks, "a").orElseThrow();
    LeaderElector second = start(memory);
    var leaving =
        CompletableFuture.runAsync(
            stops ? first::close : first::handOver, it -> new Thread(it).start());

    await().atMost(PATIENCE).until(() -> first.holdLead().map(LockLifeCycleTest::closed).isEmpty());
    assertThat(lock(locks, "b")).isEmpty();
    SimpleLock extended = running.extend(ofDays(1), ZERO).orElseThrow();
    assertThat(first.registrar()).as("it still serves").isPresent();
    extended.unlock();

    leaving.join();
    assertThat(second.awaitLead(PATIENCE).registry().count(StoredLock.TYPE)).isZero();
  }

  private static boolean closed(Watch hold) {
    hold.close();
    return true;
  }

  @Test
  void aRunThatNeverEndsDelaysAHandOverOnlyForAWhile() throws Exception {
    LeaderElector first = start(memory);
    lock(new RegistrarLockProvider(first), "a").orElseThrow();
    LeaderElector second = start(memory);
    first.handOver();
    assertThat(second.awaitLead(PATIENCE).registry().count(StoredLock.TYPE)).isOne();
  }

  @Test
  void aRequestWaitsForTheFirstElectionButNotForALockThatWasHeld() throws Exception {
    try (Registrar dead =
        Registrar.recover(
            memory.open(), RegistrarOptions.leading(new MasterInfo("m", "", "", "")).build())) {
      dead.applyAndWait(
              edit -> {
                edit.put(StoredLock.TYPE, new StoredLock("held", "grant", 0));
                return true;
              })
          .result();
    }
    memory.cutOff();
    var locks = new RegistrarLockProvider(start(memory));
    List<FutureTask<Optional<SimpleLock>>> requests = new ArrayList<>();
    for (String name : List.of("free", "held")) {
      var request = new FutureTask<>(() -> lock(locks, name));
      Thread thread = new Thread(request);
      thread.start();
      await()
          .atMost(PATIENCE)
          .pollInterval(ofMillis(5))
          .until(() -> thread.getState() == Thread.State.TIMED_WAITING);
      requests.add(request);
    }
    memory.reconnect();
    requests.get(0).get().orElseThrow().unlock();
    assertThat(requests.get(1).get()).isEmpty();
    lock(locks, "held").orElseThrow().unlock();
  }

  @Test
  void aRequestBeforeTheAddressNeitherWaitsNorUsesUpTheWait() {
    var address = new CompletableFuture<String>();
    electors.add(LeaderElector.on("memory", work, memory::open).address(address).start());
    var locks = new RegistrarLockProvider(electors.get(0));
    assertThat(lock(locks, "a")).isEmpty();
    address.complete("http://late");
    lock(locks, "a").orElseThrow().unlock();
  }

  @Test
  void aRequestOfAnotherThreadWaitsForTheAddress() throws Exception {
    var address = new CompletableFuture<String>();
    electors.add(LeaderElector.on("memory", work, memory::open).address(address).start());
    var locks = new RegistrarLockProvider(electors.get(0));
    var request = new FutureTask<>(() -> lock(locks, "a"));
    Thread thread = new Thread(request);
    thread.start();
    await()
        .atMost(PATIENCE)
        .until(() -> request.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
    address.complete("http://late");
    assertThat(request.get()).hasValueSatisfying(SimpleLock::unlock);
  }

  @Test
  void aProviderThatStopsGrantingLetsItsRunExtendAndRelease() throws Exception {
    LeaderElector elector = start(memory);
    var locks = new RegistrarLockProvider(elector);
    SimpleLock running = lock(locks, "a").orElseThrow();
    assertThat(locks.stopGranting()).isTrue();
    assertThat(lock(locks, "b")).isEmpty();
    running.extend(ofDays(1), ZERO).orElseThrow().unlock();
    assertThat(locks.stopGranting()).isFalse();
    assertThat(elector.current(PATIENCE).count(StoredLock.TYPE)).isZero();
  }

  @Test
  void ofTheRequestsThatWaitForOneLockOnlyOneGoesOn() throws Exception {
    memory.cutOff();
    var election = new FirstElection(start(memory));
    List<FutureTask<Boolean>> requests = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      requests.add(new FutureTask<>(() -> election.admits("a")));
      Thread thread = new Thread(requests.get(i));
      thread.start();
      await().atMost(PATIENCE).until(() -> thread.getState() == Thread.State.TIMED_WAITING);
    }
    memory.reconnect();
    assertThat(List.of(requests.get(0).get(), requests.get(1).get()))
        .containsExactlyInAnyOrder(true, false);
  }

  @Test
  void aWaitingRequestDoesNotRepeatARunThatOvertookIt() throws Exception {
    var address = new CompletableFuture<String>();
    electors.add(LeaderElector.on("memory", work, memory::open).address(address).start());
    var election = new FirstElection(electors.get(0));
    var request = new FutureTask<>(() -> election.admits("a"));
    synchronized (election) { // holds the request up as it begins to wait
      Thread thread = new Thread(request);
      thread.start();
      await().atMost(PATIENCE).until(() -> thread.getState() == Thread.State.BLOCKED);
      address.complete("http://late");
      electors.get(0).awaitLead(PATIENCE);
      assertThat(election.admits("a")).isTrue();
    }
    assertThat(request.get()).isFalse();
  }

  @Test
  void aRunIsWaitedForInALaterTermToo() throws Exception {
    LeaderElector elector = start(memory);
    Registrar first = elector.awaitLead(PATIENCE);
    var runs = new RunningLocks(elector);
    RunningLocks.Run run = runs.begin().orElseThrow();
    memory.letLeaseRunOut();
    memory.open().acquire("another", Floor.NONE, PATIENCE).close();
    first.apply(RegistryEdit::fencingToken).exceptionally(fenced -> null).join();
    await().atMost(PATIENCE).until(() -> elector.registrar().filter(it -> it != first).isPresent());

    runs.holdIn(elector.registrar());
    elector.handOver();

    await().during(Duration.ofSeconds(1)).until(() -> elector.registrar().isPresent());
    run.end();
    await().atMost(PATIENCE).until(() -> elector.registrar().isEmpty());
  }

  @Test
  void aRequestDoesNotWaitForEverBehindABlockedOperation() throws Exception {
    LeaderElector elector = start(memory);
    var goOn = new CompletableFuture<Boolean>();
    elector.awaitLead(PATIENCE).apply(edit -> goOn.join());
    var desk =
        new LockDesk(
            elector, new LockCountdown(System::nanoTime, InstantSource.system()), ofMillis(100));
    try {
      assertThat(desk.lock(named("a", ofDays(1), ZERO))).isEmpty();
    } finally {
      goOn.complete(true);
    }
  }

  @Test
  void aRequestOfANewStandbyIsSkipped() throws Exception {
    start(memory).awaitLead(PATIENCE);
    assertThat(lock(new RegistrarLockProvider(start(memory)), "a")).isEmpty();
  }
}
