package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Outcome;
import io.registrar.Principal;
import io.registrar.Progress;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.RegistryMove;
import io.registrar.fixture.junit.ThisRun;
import io.registrar.memory.InMemoryStorage;
import io.registrar.memory.SharedMemory;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.watch.Watch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests watches and the local copy that feeds them, on each kind of storage. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class ElectorWatchTest {
  record Cell(String id, int value) {}

  private static final RecordType<Cell> CELL = RecordType.json("cell", Cell.class, Cell::id);
  private static final Duration NEVER = Duration.ofHours(1);

  @TempDir private Path work;
  private final SharedMemory memory = new SharedMemory();
  private final List<LeaderElector> electors = new ArrayList<>();

  /** Builds a map from its updates alone, and notes what breaks the contract. */
  private static class Mirror implements Consumer<Watch.Update<Cell>> {
    final Map<String, Cell> cells = new ConcurrentHashMap<>();
    final List<Watch.Update<Cell>> updates = new CopyOnWriteArrayList<>();
    final List<String> faults = new CopyOnWriteArrayList<>();
    private long version = -1;

    @Override
    public void accept(Watch.Update<Cell> update) {
      if (update.version() <= version && !update.wentBack()) {
        faults.add("version " + update.version() + " after " + version);
      }
      version = update.version();
      for (Watch.Change<Cell> change : update.changes()) {
        if (!change.before().equals(Optional.ofNullable(cells.get(change.id())))) {
          faults.add("wrong old value in " + change);
        }
        cells.compute(change.id(), (id, old) -> change.after().orElse(null));
      }
      if (cells.values().stream().mapToInt(Cell::value).sum() != 0) {
        faults.add("a part of a commit at version " + version);
      }
      updates.add(update);
    }

    void awaitEqualTo(Map<String, Cell> model) {
      soon().untilAsserted(() -> assertThat(cells).isEqualTo(model));
      assertThat(faults).isEmpty();
    }
  }

  private final Map<String, Cell> model = new HashMap<>();

  @AfterEach
  void close() {
    electors.forEach(LeaderElector::close);
  }

  @ParameterizedTest
  @ValueSource(strings = {"commits", "merged", "polled"})
  void everyListenerMatchesAModelThroughFailovers(String kind) throws Exception {
    long seed = ThisRun.seed(35);
    Random random = new Random(seed);
    StorageSource source =
        switch (kind) {
          case "commits" -> memory::open;
          case "merged" -> () -> new PolledStorage.Merging(memory.open());
          default -> () -> new PolledStorage(memory.open());
        };
    Duration copyAge = kind.equals("polled") ? Duration.ofMillis(50) : NEVER;
    List<Mirror> mirrors = List.of(new Mirror(), new Mirror(), new Mirror());
    mirrors.forEach(mirror -> start(source, copyAge).watch(CELL, mirror));
    for (int term = 0; term < 3; term++) {
      Registrar leader = leader();
      for (int i = 0; i < 300; i++) {
        transfer(leader, "c" + random.nextInt(20), "d" + random.nextInt(20), random.nextInt(3) - 1);
      }
      mirrors.forEach(mirror -> mirror.awaitEqualTo(model));
      memory.depose();
      leader.terminated().get();
    }
    mirrors.forEach(mirror -> assertThat(mirror.updates).noneMatch(Watch.Update::wentBack));
  }

  @Test
  void aBlockedListenerDelaysNoCommitAndGetsTheChangesMerged() throws Exception {
    start(memory::open, NEVER);
    Semaphore proceed = new Semaphore(0);
    Mirror mirror = new Mirror();
    leader().watch(CELL, mirror.andThen(update -> proceed.acquireUninterruptibly()));
    soon().until(() -> mirror.updates.size() == 1);
    assertThat(mirror.updates.get(0).changes()).isEmpty();
    for (int i = 0; i < 100; i++) {
      transfer(leader(), "a", "b", 1);
    }
    leader().close(); // the last state is still delivered
    proceed.release(2);
    soon().until(() -> mirror.updates.size() == 2);
    mirror.awaitEqualTo(model);
    assertThat(mirror.updates.get(1).changes()).hasSize(2);
  }

  @Test
  void aListenerThatThrowsGetsTheChangesAgainAndAClosedOneNothing() throws Exception {
    LeaderElector elector = start(memory::open, NEVER);
    transfer(leader(), "a", "b", 1);
    AtomicBoolean failed = new AtomicBoolean();
    Mirror mirror = new Mirror();
    Watch watch =
        elector.watch(
            CELL,
            update -> {
              if (!failed.getAndSet(true)) {
                throw new IllegalStateException("the listener's own fault");
              }
              mirror.accept(update);
            });
    mirror.awaitEqualTo(model);
    watch.close();
    transfer(leader(), "a", "b", 1);
    soon().until(() -> threads("registrar-watch") == 0);
    assertThat(mirror.updates).hasSize(1);
  }

  @Test
  void whatAListenerAppliedBeforeItThrewIsCorrectedLater() throws Exception {
    LeaderElector elector = start(memory::open, NEVER);
    transfer(leader(), "a", "b", 1);
    Map<String, Cell> cells = new ConcurrentHashMap<>();
    Semaphore proceed = new Semaphore(0);
    elector.watch(
        CELL,
        update -> {
          for (Watch.Change<Cell> change : update.changes()) {
            cells.compute(change.id(), (id, old) -> change.after().orElse(null));
            if (change.after().isPresent()) {
              proceed.acquireUninterruptibly();
              throw new IllegalStateException("the listener's own fault");
            }
          }
        });
    soon().until(() -> cells.containsKey("a"));
    transfer(leader(), "b", "a", 1); // removes both
    proceed.release();
    soon().until(cells::isEmpty);
  }

  @Test
  void aMasterThatHasHandedOverFollowsWhileItYields() throws Exception {
    LeaderElector elector = start(memory::open, NEVER);
    Registrar first = leader();
    Mirror mirror = new Mirror();
    elector.watch(CELL, mirror);
    elector.handOver();
    first.terminated().get();
    // Not elected, so the first master keeps waiting for a successor.
    try (Registrar second = Registrar.recover(memory.open(), options("unelected"))) {
      transfer(second, "a", "b", 1);
      mirror.awaitEqualTo(model);
      assertThat(second.registry().version()).isEqualTo(elector.copy().registry().version());
    }
  }

  @Test
  void aWatchGoesOnThroughAMove() throws Exception {
    LeaderElector elector = start(memory::open, NEVER);
    Mirror mirror = new Mirror();
    elector.watch(CELL, mirror);
    transfer(leader(), "a", "b", 1);
    elector.move(new SharedMemory()::open, new RegistryMove.Place("next", ""), Progress.NONE);
    transfer(leader(), "a", "c", 1);
    mirror.awaitEqualTo(model);
    assertThat(mirror.updates).noneMatch(Watch.Update::wentBack);
  }

  @Test
  void aRollbackIsAnnounced() throws Exception {
    InMemoryStorage earlier = new InMemoryStorage();
    Registrar.recover(earlier, options("earlier")).close();
    start(memory::open, NEVER);
    transfer(leader(), "a", "b", 1);
    PolledStorage storage = new PolledStorage(memory.open());
    Mirror mirror = new Mirror();
    start(() -> storage, Duration.ofMillis(50)).watch(CELL, mirror);
    mirror.awaitEqualTo(model);
    storage.source = earlier;
    soon().until(() -> mirror.updates.size() == 2);
    assertThat(mirror.updates).map(Watch.Update::wentBack).containsExactly(false, true);
    mirror.awaitEqualTo(Map.of());
  }

  @Test
  void aStandbyIsCurrentUnaskedAndReadsAllRecordsOnce() throws Exception {
    start(memory::open, NEVER);
    leader();
    PolledStorage storage = new PolledStorage.Merging(memory.open());
    LeaderElector standby = start(() -> storage, NEVER);
    soon().until(() -> standby.lastCopy().isPresent());
    long version = transfer(leader(), "a", "b", 1);
    long committed = System.nanoTime();
    awaitVersion(standby, version);
    soon().until(() -> age(standby).toNanos() < System.nanoTime() - committed - 100_000_000);
    assertThat(storage.fullReads).hasValue(1);
  }

  @Test
  void aCopyThatMissesAChangeIsNeverShown() throws Exception {
    start(memory::open, NEVER);
    leader();
    PolledStorage.Merging storage = new PolledStorage.Merging(memory.open());
    Mirror mirror = new Mirror();
    start(() -> storage, Duration.ofMillis(50)).watch(CELL, mirror);
    soon().until(() -> mirror.updates.size() == 1);
    storage.forgets = Optional.of(CELL.key("b"));
    transfer(leader(), "a", "b", 1);
    mirror.awaitEqualTo(model);
  }

  @Test
  void withoutAJournalAStandbyReadsForAListenerAndFollowsOnceThereIsOne() throws Exception {
    start(memory::open, NEVER);
    leader();
    PolledStorage.Merging storage = new PolledStorage.Merging(memory.open());
    storage.keepsJournal = false;
    LeaderElector standby = start(() -> storage, Duration.ofMillis(50));
    Mirror mirror = new Mirror();
    try (Watch watch = standby.watch(CELL, mirror)) {
      soon().until(() -> mirror.updates.size() == 1);
      transfer(leader(), "a", "b", 1);
      mirror.awaitEqualTo(model);
    }
    storage.keepsJournal = true;
    awaitVersion(standby, transfer(leader(), "a", "b", 1));
  }

  @Test
  void healthSaysWhyThereIsNoCopyYet() throws Exception {
    start(memory::open, NEVER);
    leader();
    PolledStorage storage = new PolledStorage.Merging(memory.open());
    storage.source =
        new PolledStorage(memory.open()) {
          @Override
          public Snapshot read(Duration timeout) throws StorageException {
            throw new UnavailableException("not now");
          }
        };
    LeaderElector standby = start(() -> storage, NEVER);
    soon()
        .until(() -> standby.health().explanation().contains("cannot reach its storage: not now"));
    storage.source = memory.open();
    soon().until(() -> standby.health().explanation().isEmpty());
    assertThat(standby.lastCopy()).isPresent();
  }

  /** Changes two cells in one commit, so that the sum of all stays zero. */
  private long transfer(Registrar leader, String from, String to, int amount) throws Exception {
    Map.of(from, -amount, to, amount)
        .forEach(
            (id, more) ->
                model.compute(
                    id,
                    (same, old) -> {
                      int value = (old == null ? 0 : old.value()) + more;
                      return value == 0 ? null : new Cell(id, value);
                    }));
    Outcome<Boolean> outcome =
        leader.applyAndWait(
            edit -> {
              for (String id : List.of(from, to)) {
                if (model.containsKey(id)) {
                  edit.put(CELL, model.get(id));
                } else {
                  edit.remove(CELL, id);
                }
              }
              return true;
            },
            Principal.MASTER);
    assertThat(outcome).isNotInstanceOf(Outcome.Refused.class);
    return leader.registry().version();
  }

  private LeaderElector start(StorageSource source, Duration copyAge) {
    Path own = work.resolve("m" + electors.size());
    electors.add(LeaderElector.on("memory", own, source).types(CELL).copyAge(copyAge).start());
    return electors.get(electors.size() - 1);
  }

  private static RegistrarOptions options(String id) {
    return RegistrarOptions.leading(new MasterInfo(id, "", "", "")).types(List.of(CELL)).build();
  }

  private Registrar leader() {
    return current().orElseGet(() -> soon().until(this::current, Optional::isPresent).get());
  }

  private Optional<Registrar> current() {
    return electors.stream().flatMap(elector -> elector.registrar().stream()).findFirst();
  }

  private static void awaitVersion(LeaderElector standby, long version) {
    soon().until(() -> standby.lastCopy().orElseThrow().registry().version() == version);
  }

  private static Duration age(LeaderElector standby) {
    return standby.lastCopy().orElseThrow().age();
  }

  private static long threads(String name) {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().equals(name))
        .count();
  }

  private static ConditionFactory soon() {
    return await().pollInterval(Duration.ofMillis(5)).atMost(Duration.ofSeconds(30));
  }
}
