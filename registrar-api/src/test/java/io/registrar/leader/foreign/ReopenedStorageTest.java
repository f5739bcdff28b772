package io.registrar.leader.foreign;

import static io.registrar.leader.foreign.LifeCycle.LONG;
import static io.registrar.leader.foreign.LifeCycle.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Operation;
import io.registrar.Registrar;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.record.RecordType;
import io.registrar.spi.Batch;
import io.registrar.spi.Candidate;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.testing.ForwardingSession;
import io.registrar.testing.ForwardingStorage;
import io.registrar.watch.Watch;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever has used an elector's storage turns to the new one once the storage is reopened. */
class ReopenedStorageTest {
  private static final RecordType<Item> ITEM = RecordType.json("item", Item.class, Item::id);

  private record Item(String id) {}

  private final SharedMemory memory = new SharedMemory();
  private final List<Opening> openings = new CopyOnWriteArrayList<>();
  @TempDir private Path work;
  private LeaderElector elector;

  @BeforeEach
  void lead() throws Exception {
    elector = LeaderElector.on("own", work.resolve("first"), this::open).types(ITEM).start();
    elector.awaitLead(LONG);
  }

  @AfterEach
  void close() {
    elector.close();
  }

  @Test
  void theNewStorageIsAskedForDeletedFiles() throws Exception {
    assertThat(openings.get(0).askedForFiles).succeedsWithin(LONG);

    reopen().deleted = Optional.of(work.resolve("own.db"));

    until("out of order", () -> elector.health().explanation().contains("own.db has been deleted"));
  }

  @Test
  void theNewStorageGivesTheGaugesAndWarningsAndIsAskedForTheTime() throws Exception {
    assertThat(elector.storageGauges()).containsEntry("opening", 0L);
    assertThat(warningsForTheAdminPort()).containsExactly("a warning of opening 0");

    Opening second = reopen();

    assertThat(elector.storageGauges()).containsEntry("opening", 1L);
    assertThat(warningsForTheAdminPort()).containsExactly("a warning of opening 1");
    assertThat(second.askedForTime).succeedsWithin(LONG);
  }

  @Test
  void aStandbyFollowsTheNewStorageAndAsksItsElection() throws Exception {
    Set<String> seen = ConcurrentHashMap.newKeySet();
    try (Watch watch =
        elector.watch(ITEM, update -> update.changes().forEach(it -> seen.add(it.id())))) {
      assertThat(elector.leader()).isPresent();
      reopen();
      try (LeaderElector other =
          LeaderElector.on("own", work.resolve("other"), memory::open).types(ITEM).start()) {
        until("the other stands by", () -> other.lastCopy().isPresent());
        until(
            "the other leads",
            () -> {
              elector.registrar().ifPresent(stillOrAgain -> elector.handOver());
              return other.registrar().isPresent();
            });
        Registrar next = other.awaitLead(LONG);
        next.applyAndWait(put("theirs")).result();

        until("the watch has it", () -> seen.contains("theirs") && watch.trouble().isEmpty());
        assertThat(elector.current(LONG).get(ITEM, "theirs")).isPresent();
        Optional<String> leader = Optional.of(next.master().id());
        until("the next leader", () -> elector.leader().map(Candidate::id).equals(leader));
      }
    }
  }

  /** Makes a commit's outcome unknown, and returns once the elector leads on a new storage. */
  private Opening reopen() throws Exception {
    Opening first = openings.get(0);
    Registrar before = elector.awaitLead(LONG);
    first.broken = true;
    assertThat(before.apply(put("unknown"))).failsWithin(LONG);
    until("the next term", () -> elector.registrar().filter(it -> it != before).isPresent());
    assertThat(first.closed).isTrue();
    assertThat(openings).hasSize(2);
    return openings.get(1);
  }

  private List<String> warningsForTheAdminPort() {
    return ElectorView.of(elector).lastStorage().orElseThrow().warnings();
  }

  private Storage open() throws StorageException {
    Opening opening = new Opening(memory.open(), openings.size());
    openings.add(opening);
    return opening;
  }

  private static Operation<Boolean> put(String id) {
    return edit -> {
      edit.put(ITEM, new Item(id));
      return true;
    };
  }

  /** Its answers tell which opening it is. */
  private static final class Opening extends ForwardingStorage {
    final CompletableFuture<Boolean> askedForFiles = new CompletableFuture<>();
    final CompletableFuture<Boolean> askedForTime = new CompletableFuture<>();
    volatile Optional<Path> deleted = Optional.empty();
    volatile boolean broken;
    volatile boolean closed;
    private final long number;

    Opening(Storage storage, long number) {
      super(storage);
      this.number = number;
    }

    @Override
    public StorageSession acquire(String owner, Floor floor, Duration timeout)
        throws StorageException {
      return new ForwardingSession(super.acquire(owner, floor, timeout)) {
        @Override
        public long commit(Batch batch, Duration within) throws StorageException {
          if (broken) {
            throw new CommitUnknownException("no answer from the disk");
          }
          return super.commit(batch, within);
        }
      };
    }

    @Override
    public Optional<Path> deletedFile() {
      askedForFiles.complete(true);
      return deleted;
    }

    @Override
    public Optional<Instant> clockElsewhere(Duration timeout) throws StorageException {
      askedForTime.complete(true);
      return super.clockElsewhere(timeout);
    }

    @Override
    public Map<String, Long> gauges() {
      return Map.of("opening", number);
    }

    @Override
    public List<String> warnings() {
      return List.of("a warning of opening " + number);
    }

    @Override
    public void close() {
      closed = true;
      super.close();
    }
  }
}
