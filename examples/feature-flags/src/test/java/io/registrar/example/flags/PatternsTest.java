package io.registrar.example.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.Operation;
import io.registrar.Outcome;
import io.registrar.OutcomeUnknownException;
import io.registrar.Principal;
import io.registrar.Refusal;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.RegistryEdit;
import io.registrar.RequestKey;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.InMemoryStorage;
import io.registrar.memory.SharedMemory;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordIndex;
import io.registrar.record.RecordType;
import io.registrar.record.Registry;
import io.registrar.spi.Batch;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.testing.ForwardingSession;
import io.registrar.testing.ForwardingStorage;
import io.registrar.testing.TestRegistrar;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The index and the patterns that the manual shows for records, operations and request keys. */
class PatternsTest {
  static final RecordIndex<Flag> BY_VALUE = RecordIndex.of(Flag.TYPE, flag -> Set.of(flag.value()));

  record Page(String id, String text, String etag) {
    static final RecordType<Page> TYPE = RecordType.json("page", Page.class, Page::id);
  }

  record Replace(Page page, Optional<String> ifMatch) implements Operation<Page> {
    @Override
    public Page perform(RegistryEdit edit) throws Refusal {
      if (!edit.get(Page.TYPE, page.id()).map(Page::etag).equals(ifMatch)) {
        throw new Refusal(Refusal.Cause.CONFLICT, page.id() + " has changed; read it again");
      }
      edit.put(Page.TYPE, page);
      return page;
    }
  }

  record Lease(String id, Instant renewed) {
    static final RecordType<Lease> TYPE =
        RecordType.json("lease", Lease.class, Lease::id)
            .expiring(lease -> Optional.of(lease.renewed()), Duration.ofMinutes(10))
            .withGrace(Duration.ofMinutes(2));
  }

  record Worker(String id, Instant seen) {}

  record Task(String id, Optional<String> worker) {
    static final RecordType<Task> TYPE = RecordType.json("task", Task.class, Task::id);
  }

  static final RecordType<Worker> WORKERS =
      RecordType.json("worker", Worker.class, Worker::id)
          .expiring(worker -> Optional.of(worker.seen()), Duration.ofMinutes(1))
          .withGrace(Duration.ofMinutes(1))
          .onExpiry(worker -> requeueJobsOf(worker.id()));

  private static Operation<Boolean> requeueJobsOf(String worker) {
    return edit -> {
      for (Task task : edit.all(Task.TYPE).toList()) {
        if (task.worker().equals(Optional.of(worker))) {
          edit.put(Task.TYPE, new Task(task.id(), Optional.empty()));
        }
      }
      return true;
    };
  }

  @Test
  void aSilentWorkersJobsAreQueuedAgain() {
    try (TestRegistrar master = TestRegistrar.of(WORKERS, Task.TYPE)) {
      master.apply(
          edit -> {
            edit.put(WORKERS, new Worker("w", edit.now()));
            edit.put(Task.TYPE, new Task("t", Optional.of("w")));
            return true;
          });
      CompletableFuture<Registry> gone = new CompletableFuture<>();
      master
          .registrar()
          .watch(
              WORKERS,
              update -> {
                if (update.registry().count(WORKERS) == 0) {
                  gone.complete(update.registry());
                }
              });
      master.clock().advance(Duration.ofMinutes(2));
      assertThat(gone)
          .succeedsWithin(Duration.ofSeconds(30))
          .extracting(registry -> registry.all(Task.TYPE).toList())
          .isEqualTo(List.of(new Task("t", Optional.empty())));
    }
  }

  @Test
  void aLeaseExpires() throws Exception {
    try (TestRegistrar master = TestRegistrar.of(Lease.TYPE)) {
      master.apply(
          edit -> {
            edit.put(Lease.TYPE, new Lease("a", edit.now()));
            return true;
          });
      CompletableFuture<Registry> emptied = new CompletableFuture<>();
      master
          .registrar()
          .watch(
              Lease.TYPE,
              update -> {
                if (update.registry().count(Lease.TYPE) == 0) {
                  emptied.complete(update.registry());
                }
              });
      master.clock().advance(Duration.ofMinutes(11));
      assertThat(emptied).succeedsWithin(Duration.ofSeconds(30));
    }
  }

  @Test
  void aStandbyReadsWhatTheLeaderHasJustWritten(@TempDir Path work) throws Exception {
    SharedMemory memory = new SharedMemory();
    try (var leader = LeaderElector.on("memory", work.resolve("a"), memory::open).start()) {
      Registrar registrar = leader.awaitLead(Duration.ofSeconds(30));
      try (var elector = LeaderElector.on("memory", work.resolve("b"), memory::open).start()) {
        Flag written = registrar.applyAndWait(new SetFlag(new Flag("dark-mode", "on"))).result();
        Optional<Flag> flag = elector.current(Duration.ofSeconds(5)).get(Flag.TYPE, "dark-mode");
        assertThat(flag).contains(written);
      }
    }
  }

  @Test
  void flagsAreFoundByValueAndByPrefix() {
    try (TestRegistrar master = TestRegistrar.of(Flag.TYPE)) {
      Flag search = master.apply(new SetFlag(new Flag("beta/search", "on")));
      Flag upload = master.apply(new SetFlag(new Flag("beta/upload", "off")));
      Flag dark = master.apply(new SetFlag(new Flag("dark-mode", "on")));
      Registry registry = master.registry();
      List<Flag> enabled = registry.lookUp(BY_VALUE, "on");
      List<Flag> beta = registry.withPrefix(Flag.TYPE, "beta/").toList();
      assertThat(enabled).containsExactly(search, dark);
      assertThat(beta).containsExactly(search, upload);
    }
  }

  @Test
  void aWriteWithAStaleEtagIsRefused() {
    try (TestRegistrar master = TestRegistrar.of(Page.TYPE)) {
      master.apply(new Replace(new Page("home", "first", "a"), Optional.empty()));
      Page won = master.apply(new Replace(new Page("home", "second", "b"), Optional.of("a")));
      for (Optional<String> stale : List.of(Optional.of("a"), Optional.<String>empty())) {
        assertThat(master.refuse(new Replace(new Page("home", "lost", "c"), stale)).cause())
            .isEqualTo(Refusal.Cause.CONFLICT);
      }
      assertThat(master.registry().all(Page.TYPE)).containsExactly(won);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRetryAfterAnUnknownOutcomeAppliesOnce(boolean tookEffect) throws Exception {
    Operation<String> append =
        edit -> {
          String value = edit.get(Flag.TYPE, "f").map(Flag::value).orElse("") + "x";
          edit.put(Flag.TYPE, new Flag("f", value));
          return value;
        };
    String user = "ann";
    String idempotencyKey = "request-1";
    String body = "x";
    String method = "POST";
    String path = "/log";
    String query = null;
    String fingerprint = RequestKey.fingerprintOf(Arrays.asList(method, path, query, body));
    Operation<String> request =
        RequestKey.of(user, idempotencyKey, fingerprint).once(String.class, append);
    RegistrarOptions options = RegistrarOptions.leading(new MasterInfo("m", "", "", "")).build();
    AtomicBoolean cut = new AtomicBoolean();
    try (Storage storage = new InMemoryStorage()) {
      try (Registrar first = Registrar.recover(inDoubt(storage, cut, tookEffect), options)) {
        cut.set(true);
        assertThatThrownBy(() -> first.applyAndWait(request, Principal.MASTER))
            .isInstanceOf(OutcomeUnknownException.class);
      }
      try (Registrar next = Registrar.recover(storage, options)) {
        assertThat(next.applyAndWait(request, Principal.MASTER))
            .isInstanceOf(tookEffect ? Outcome.Unchanged.class : Outcome.Applied.class)
            .hasFieldOrPropertyWithValue("result", "x");
        assertThat(next.registry().all(Flag.TYPE)).containsExactly(new Flag("f", "x"));
      }
    }
  }

  private static Storage inDoubt(Storage storage, AtomicBoolean cut, boolean takesEffect) {
    return new ForwardingStorage(storage) {
      @Override
      public StorageSession acquire(String owner, Floor floor, Duration timeout)
          throws StorageException {
        return new ForwardingSession(super.acquire(owner, floor, timeout)) {
          @Override
          public long commit(Batch batch, Duration within) throws StorageException {
            long version = !cut.get() || takesEffect ? super.commit(batch, within) : 0;
            if (cut.get()) {
              throw new CommitUnknownException("the connection was cut");
            }
            return version;
          }
        };
      }
    };
  }
}
