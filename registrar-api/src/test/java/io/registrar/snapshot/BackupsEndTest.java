package io.registrar.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.internal.base.disk.PendingFile;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.memory.InMemoryStorage;
import io.registrar.record.MasterInfo;
import io.registrar.spi.Batch;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.testing.ForwardingSession;
import io.registrar.testing.ForwardingStorage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The masters may share a directory, so one term's backups must leave the next term's alone. */
@Timeout(120)
class BackupsEndTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration A_WHILE = Duration.ofMillis(150);
  private static final Clock TOMORROW = Clock.offset(Clock.systemUTC(), Duration.ofDays(1));

  private final Storage storage = new InMemoryStorage();
  private final CompletableFuture<Thread> waiting = new CompletableFuture<>();
  private final CompletableFuture<Boolean> goOn = new CompletableFuture<>();
  private final Registrar registrar;
  private volatile boolean answersLate;
  @TempDir private Path directory;

  BackupsEndTest() throws Exception {
    Storage slow =
        new ForwardingStorage(storage) {
          @Override
          public StorageSession acquire(String owner, Floor floor, Duration timeout)
              throws StorageException {
            return new ForwardingSession(super.acquire(owner, floor, timeout)) {
              @Override
              public long commit(Batch batch, Duration within) throws StorageException {
                long version = super.commit(batch, within);
                if (answersLate) {
                  pause();
                }
                return version;
              }
            };
          }
        };
    registrar =
        Registrar.recover(slow, RegistrarOptions.leading(new MasterInfo("m", "", "", "")).build());
  }

  @AfterEach
  void close() {
    goOn.complete(true);
    registrar.close();
  }

  @Test
  void aDeposedLeaderDeletesNothing() throws Exception {
    Path first = backUpOnce();
    storage.acquire("another", Floor.NONE, LONG).close();
    try (ScheduledBackups deposed = keepingOne(HOUR, TOMORROW)) {
      registrar.terminated().get();
    }
    assertThat(first).exists();
  }

  @Test
  void filesThatAppearAfterItsCommitAreKept() throws Exception {
    Path first = backUpOnce();
    List<Path> successors =
        List.of(Path.of(first + "2" + BackupDirectory.SUFFIX), Path.of(first + PendingFile.SUFFIX));
    answersLate = true;
    try (ScheduledBackups backups = keepingOne(HOUR, TOMORROW)) {
      waiting.get();
      for (Path file : successors) {
        Files.copy(first, file);
      }
      goOn.complete(true);
      await().atMost(LONG).until(() -> Files.notExists(first));
    }
    assertThat(successors).allMatch(Files::exists);
  }

  @Test
  void theScheduleEndsWithTheRegistrar() throws Exception {
    goOn.complete(true);
    try (ScheduledBackups backups = keepingOne(HOUR, pausingClock())) {
      Thread timer = waiting.get();
      registrar.close();
      await().atMost(LONG).until(() -> !timer.isAlive());
    }
  }

  @Test
  void closingWaitsForABackupThatIsUnderWay() throws Exception {
    ScheduledBackups backups = keepingOne(HOUR, pausingClock());
    waiting.get();
    var closed = new FutureTask<>(backups::close, true);
    Daemons.start("closing", closed);
    assertThat(closed).failsWithin(A_WHILE);
    goOn.complete(true);
    assertThat(closed).succeedsWithin(LONG);
  }

  private void pause() {
    waiting.complete(Thread.currentThread());
    goOn.join();
  }

  /** Pauses the thread of the backups. */
  private Clock pausingClock() {
    Thread own = Thread.currentThread();
    InstantSource source =
        () -> {
          if (Thread.currentThread() != own) {
            pause();
          }
          return Instant.now();
        };
    return source.withZone(ZoneOffset.UTC);
  }

  private Path backUpOnce() {
    try (ScheduledBackups backups = keepingOne(HOUR, Clock.systemUTC())) {
      await().atMost(LONG).until(() -> LastBackup.of(registrar.registry()).isPresent());
    }
    return Path.of(LastBackup.of(registrar.registry()).orElseThrow().file());
  }

  private ScheduledBackups keepingOne(Duration interval, Clock clock) {
    return ScheduledBackups.start(registrar, new BackupOptions(directory, interval, 1), clock);
  }
}
