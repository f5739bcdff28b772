package io.registrar.jdbc;

import static io.registrar.jdbc.TestDatabase.TIMEOUT;
import static io.registrar.jdbc.TestDatabase.lead;
import static io.registrar.jdbc.TestDatabase.put;
import static io.registrar.jdbc.TestDatabase.records;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.registrar.fixture.sql.MySqlServer;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.MergedChanges;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.TcpProxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server whose redo log is stalled shows commits that a crash would undo. */
@Tag("slow")
class MariaDbDurabilityTest {
  private static final Duration BRIEFLY = Duration.ofSeconds(1);

  @TempDir private Path directory;
  @AutoClose private MySqlServer server;
  private String database;

  MySqlServer.Flavour flavour() {
    return MySqlServer.Flavour.MARIADB;
  }

  private void start(String options) throws Exception {
    Path library = directory.resolve("stall.so");
    Process gcc =
        new ProcessBuilder(
                "gcc",
                "-shared",
                "-fPIC",
                "-o",
                library.toString(),
                "src/test/c/stall-redo.c",
                "-ldl")
            .inheritIO()
            .start();
    assertThat(gcc.waitFor()).isZero();
    Map<String, String> environment =
        Map.of(
            "LD_PRELOAD",
            library.toString(),
            "STALL",
            stall().toString(),
            "STALL_SYNCS",
            stallSyncs().toString());
    // A table whose statistics are being saved cannot be opened, which would hide the faults.
    String all = options + " --innodb-stats-persistent=0";
    server = MySqlServer.startNew(flavour(), environment, all.split(" "));
    database = server.createDatabase();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"--skip-log-bin", "--log-bin=binlog --sync-binlog=1 --binlog-do-db=other"})
  void noReaderSeesACommitBeforeItIsDurable(String options) throws Exception {
    start(options);
    try (Storage leader = open();
        Storage standby = open();
        ChangeFeed feed = ((MergedChanges) standby).mergedChanges(0)) {
      StorageSession session = lead(leader);
      Files.createFile(stall());
      Future<Long> commit = aside(() -> session.commit(put("a", "1"), Duration.ofMinutes(2)));
      awaitHead("version = 1");
      assertThatThrownBy(() -> standby.read(BRIEFLY)).isInstanceOf(UnavailableException.class);
      assertThatThrownBy(() -> ((HeadLookup) standby).readHead(BRIEFLY))
          .isInstanceOf(UnavailableException.class);
      assertThatThrownBy(() -> feed.next(BRIEFLY)).isInstanceOf(UnavailableException.class);
      Future<Map<String, String>> patient = aside(() -> records(standby));
      server.await(
          database,
          "select 1 from information_schema.processlist where state = 'User lock' limit 1");
      Files.delete(stall());
      assertThat(commit.get(1, TimeUnit.MINUTES)).isEqualTo(1);
      assertThat(patient.get(1, TimeUnit.MINUTES)).isEqualTo(Map.of("a", "1"));
      assertThat(feed.next(TIMEOUT)).isInstanceOf(ChangeEvent.Committed.class);
    }
  }

  @Test
  void noReaderSeesATakeoverBeforeItIsDurable() throws Exception {
    start("--skip-log-bin");
    try (Storage leader = open();
        Storage standby = open()) {
      Files.createFile(stall());
      Future<StorageSession> takeover = aside(() -> lead(leader));
      awaitHead("epoch = 1");
      assertThatThrownBy(() -> ((HeadLookup) standby).readHead(BRIEFLY))
          .isInstanceOf(UnavailableException.class);
      Files.delete(stall());
      assertThat(takeover.get(1, TimeUnit.MINUTES).epoch()).isEqualTo(1);
    }
  }

  /** The second resolution finds the guard raised, or the epoch over, and has nothing to change. */
  @ParameterizedTest
  @ValueSource(strings = {"fence = 1", "epoch = 2"})
  void aLostReplyIsNotResolvedByWhatACrashWouldUndo(String found) throws Exception {
    start("--skip-log-bin");
    try (TcpProxy network = TcpProxy.to(server.address());
        Storage leader = server.open(server.url(database, network.address()))) {
      StorageSession session = lead(leader);
      Files.createFile(stall());
      Future<Long> commit = aside(() -> session.commit(put("a", "1"), Duration.ofSeconds(10)));
      awaitHead("version = 1");
      // As a master of an earlier release would write it, without a lock for readers.
      aside(
          () ->
              server.sql(
                  database,
                  "begin; update registrar_head set "
                      + found
                      + "; insert into registrar_epoch values ('registry', 2, 1, '', now(), 1); commit"));
      awaitHead(found);
      network.cut();
      assertThatThrownBy(() -> commit.get(1, TimeUnit.MINUTES))
          .hasCauseInstanceOf(CommitUnknownException.class);
      server.kill();
      Files.delete(stall());
      server.resume();
      assertThat(server.sql(database, "select version from registrar_head")).containsExactly("0");
    }
  }

  /** The crash may have come before the sync, so a power loss could still undo the commit. */
  @Test
  void noReaderSeesARecoveredCommitBeforeItIsSynced() throws Exception {
    startWithACommit();
    try (Storage standby = open();
        ChangeFeed feed = ((MergedChanges) standby).mergedChanges(0)) {
      restartWithStalledSyncs();
      assertThatThrownBy(() -> standby.read(BRIEFLY)).isInstanceOf(UnavailableException.class);
      assertThatThrownBy(() -> ((HeadLookup) standby).readHead(BRIEFLY))
          .isInstanceOf(UnavailableException.class);
      assertThatThrownBy(() -> feed.next(BRIEFLY)).isInstanceOf(UnavailableException.class);
      Files.delete(stallSyncs());
      assertThat(records(standby)).isEqualTo(Map.of("a", "1"));
    }
    assertThat(server.sql(database, "select epoch from registrar_epoch")).containsExactly("1");
  }

  @Test
  void readingWaitsForNoSyncOnceThereHasBeenOne() throws Exception {
    startWithACommit();
    Files.createFile(stallSyncs());
    try (Storage reader = open()) {
      assertThat(records(reader)).isEqualTo(Map.of("a", "1"));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void readingNeedsNoRightToWrite(boolean afterACrash) throws Exception {
    startWithACommit();
    if (afterACrash) {
      restartWithStalledSyncs();
    }
    server.sql(
        "", "revoke all privileges, grant option from registrar; grant select on *.* to registrar");
    try (Storage reader = open()) {
      assertThat(records(reader)).isEqualTo(Map.of("a", "1"));
    }
  }

  private void startWithACommit() throws Exception {
    start("--skip-log-bin");
    try (Storage leader = open()) {
      lead(leader).commit(put("a", "1"), TIMEOUT);
    }
  }

  private void restartWithStalledSyncs() throws Exception {
    assumeTrue(flavour() == MySqlServer.Flavour.MARIADB, "MySQL does not start without a sync");
    server.kill();
    Files.createFile(stallSyncs());
    server.resume();
  }

  private Path stallSyncs() {
    return directory.resolve("stall-syncs");
  }

  private Path stall() {
    return directory.resolve("stall");
  }

  private Storage open() throws StorageException {
    return server.open(server.url(database));
  }

  private void awaitHead(String condition) {
    server.await(database, "select 1 from registrar_head where " + condition);
  }

  private static <T> Future<T> aside(Callable<T> call) {
    FutureTask<T> task = new FutureTask<>(call);
    new Thread(task, "aside").start();
    return task;
  }
}
