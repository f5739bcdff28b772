package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.log.LogCapture;
import io.registrar.log.replica.ReplicaStatus;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.ClosedException;
import io.registrar.spi.Floor;
import io.registrar.spi.RegistryName;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.support.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A sole member that fails between two calls says that it must be opened again. */
class FailedReplicaTest {
  private static final Duration CALL = TestEnsemble.CALL;

  @TempDir private Path root;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void itsSessionIsClosedWithTheCause(boolean listens) throws Exception {
    try (LogStorage storage = open(listens ? Map.of("log_listen", "127.0.0.1:0") : Map.of())) {
      StorageSession session = EnsembleTest.lead(storage);
      EnsembleTest.put(session, "a", "1");
      fail(storage);
      mustBeClosed(() -> EnsembleTest.put(session, "b", "2"));
      mustBeClosed(() -> session.confirm(CALL));
    }
    try (LogStorage again = open(Map.of())) {
      assertThat(EnsembleTest.records(again.read(CALL))).isEqualTo(Map.of("a", "1"));
    }
  }

  @Test
  void withoutAnElectionEveryWayToTakeOverOrFollowIsClosed() throws Exception {
    try (LogStorage storage = open(Map.of());
        ChangeFeed feed = storage.changes(0)) {
      feed.next(Duration.ofMillis(200));
      fail(storage);
      mustBeClosed(() -> storage.acquire("test", Floor.NONE, CALL));
      mustBeClosed(() -> storage.read(CALL));
      mustBeClosed(() -> feed.next(Duration.ofMillis(1)));
    }
  }

  @Test
  void itReportsDeletedSegmentsUntilItIsClosed() throws Exception {
    Path segment = directory().resolve("current/segment-0000000001.log");
    LogStorage storage = open(Map.of());
    try (storage) {
      EnsembleTest.put(EnsembleTest.lead(storage), "a", "1");
      fail(storage);
      Files.delete(segment);
      assertThat(storage.deletedFile()).contains(segment);
      Files.createSymbolicLink(segment, segment);
      assertThat(storage.deletedFile()).as("though its stat fails").contains(segment);
    }
    assertThat(storage.deletedFile()).isEmpty();
  }

  @Test
  void aFailedDiskIsLoggedWithoutAStackTrace() throws Exception {
    try (LogCapture log = new LogCapture("io.registrar.log")) {
      try (LogStorage storage = open(Map.of())) {
        fail(storage);
      }
      assertThat(log.lines).anyMatch(line -> line.contains("store has failed: the lock file"));
      assertThat(log.stacks).isEmpty();
    }
  }

  /** Returns once the replica has closed its store, which is its last step. */
  private void fail(LogStorage storage) throws Exception {
    Path lock = directory().resolve("lock");
    Files.delete(lock);
    Files.writeString(lock, "process 7");
    assertThat(storage.deletedFile()).isEmpty();
    assertThat(storage.log().awaitStatus(ReplicaStatus::hasEnded, CALL.toNanos()).failure())
        .isInstanceOf(IOException.class);
    Deadline deadline = Deadline.after(CALL);
    while (System.getProperty("io.registrar.disk.held:" + lock.toRealPath()) != null) {
      assertThat(deadline.hasPassed()).as("the store is still open").isFalse();
      Thread.sleep(5);
    }
  }

  private void mustBeClosed(ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOf(ClosedException.class)
        .hasMessageContaining(directory().resolve("lock").toString())
        .hasCauseInstanceOf(IOException.class);
  }

  private Path directory() {
    return LogFlags.read(settings(Map.of())).directory();
  }

  private LogStorage open(Map<String, String> flags) throws Exception {
    return (LogStorage) new ReplicatedLogStorageProvider().open(settings(flags), CALL);
  }

  private StorageSettings settings(Map<String, String> flags) {
    return StorageSettings.read(
        new ReplicatedLogStorageProvider(), RegistryName.DEFAULT, root, flags);
  }
}
