package io.registrar.leader.foreign;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Operation;
import io.registrar.Registrar;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.record.RecordType;
import io.registrar.spi.Batch;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import io.registrar.testing.ForwardingSession;
import io.registrar.testing.ForwardingStorage;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A batch of slow operations is committed early for the sake of leases, and answered early too. */
class SlowBatchTest {
  private static final Duration SLOW = Duration.ofMillis(300);
  private static final RecordType<Lease> LEASES =
      RecordType.json("lease", Lease.class, Lease::id)
          .expiring(it -> Optional.of(it.renewed()), Duration.ofHours(1))
          .withGrace(Duration.ofHours(1));

  record Lease(String id, Instant renewed) {}

  private final CompletableFuture<Boolean> decided = new CompletableFuture<>();
  private final CompletableFuture<Boolean> committing = new CompletableFuture<>();
  private final CountDownLatch laterHasBegun = new CountDownLatch(1);

  @Test
  void itsAnswersDoNotWaitForAnOperationThatArrivesDuringItsCommit(@TempDir Path work)
      throws Exception {
    SharedMemory memory = new SharedMemory();
    CompletableFuture<Boolean> writerIsBusy = new CompletableFuture<>();
    CompletableFuture<Boolean> bothQueued = new CompletableFuture<>();
    CompletableFuture<Boolean> laterMayEnd = new CompletableFuture<>();
    try (LeaderElector elector =
        LeaderElector.on("memory", work, () -> watched(memory.open())).types(LEASES).start()) {
      Registrar term = elector.awaitLead(LifeCycle.LONG);
      try {
        var gate = term.apply(edit -> writerIsBusy.complete(true) && bothQueued.join());
        assertThat(writerIsBusy).succeedsWithin(LifeCycle.LONG);
        var quick = term.apply(renewing("quick", () -> {}));
        var slow = term.apply(renewing("slow", this::decideSlowly));
        bothQueued.complete(true);
        assertThat(committing).succeedsWithin(LifeCycle.LONG);
        var later =
            term.apply(
                edit -> {
                  laterHasBegun.countDown();
                  return laterMayEnd.join();
                });

        assertThat(CompletableFuture.allOf(gate, quick, slow)).succeedsWithin(LifeCycle.LONG);
        laterMayEnd.complete(true);
        assertThat(later).succeedsWithin(LifeCycle.LONG);
      } finally {
        bothQueued.complete(true);
        laterMayEnd.complete(true);
      }
    }
  }

  private void decideSlowly() {
    Uninterruptibly.sleep(SLOW);
    decided.complete(true);
  }

  private static Operation<Boolean> renewing(String id, Runnable first) {
    return edit -> {
      first.run();
      edit.put(LEASES, new Lease(id, edit.now()));
      return true;
    };
  }

  /** The slow operation's commit lasts long enough for the later one to begin, if it may. */
  private Storage watched(Storage storage) {
    return new ForwardingStorage(storage) {
      @Override
      public StorageSession acquire(String holder, Floor floor, Duration timeout)
          throws StorageException {
        return new ForwardingSession(super.acquire(holder, floor, timeout)) {
          @Override
          public long commit(Batch batch, Duration within) throws StorageException {
            if (decided.isDone() && committing.complete(true)) {
              Uninterruptibly.await(Deadline.after(SLOW), laterHasBegun::await);
            }
            return super.commit(batch, within);
          }
        };
      }
    };
  }
}
