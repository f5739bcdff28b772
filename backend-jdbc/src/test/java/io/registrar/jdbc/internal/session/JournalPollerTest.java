package io.registrar.jdbc.internal.session;

import static io.registrar.jdbc.TestDatabase.TIMEOUT;
import static io.registrar.jdbc.TestDatabase.lead;
import static io.registrar.jdbc.TestDatabase.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.registrar.fixture.sql.PostgresServer;
import io.registrar.jdbc.TestDatabase;
import io.registrar.spi.Batch;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeEvent.Committed;
import io.registrar.spi.ChangeEvent.StartFromSnapshot;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.ClosedException;
import io.registrar.spi.Floor;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.Header;
import io.registrar.spi.MergedChanges;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The journal is optional and may be stale: then commits go on, and feeds say so. */
@Tag("slow")
class JournalPollerTest {
  private static final String OTHERS =
      " from pg_stat_activity where datname = current_database() and pid <> pg_backend_pid()"
          + " and application_name like 'registrar%'";

  private TestDatabase database;
  private Storage storage;
  private StorageSession session;

  @BeforeEach
  void commitVersionOne() throws Exception {
    database = TestDatabase.fresh();
    storage = database.open();
    session = lead(storage);
    session.commit(put("a", "1"), TIMEOUT);
  }

  @AfterEach
  void close() throws Exception {
    storage.close();
    database.server().takeBack(database.name());
  }

  @Test
  void mergesCommitsAcrossEpochsAndAJumpOfTheVersion() throws Exception {
    session.commit(put("b", "1"), TIMEOUT);
    session = storage.acquire("next", new Floor(7, 100_000), TIMEOUT);
    session.snapshot().close();
    session.commit(put("b", "2"), TIMEOUT);
    Batch last = Batch.of(Header.of(new byte[] {1})).delete(new RecordKey("test", "a")).build();
    long version = session.commit(last, TIMEOUT);
    Committed merged = (Committed) first(storage, 1);
    assertThat(merged.version()).isEqualTo(version);
    assertThat(merged.epoch()).isEqualTo(session.epoch());
    assertThat(merged.batch().header()).isEqualTo(last.header());
    assertThat(merged.batch().deletes()).isEqualTo(last.deletes());
    assertThat(merged.batch().puts()).singleElement().matches(it -> it.value()[0] == '2');
    assertThat(first(storage, 50)).isInstanceOf(StartFromSnapshot.class);
    assertThat(first(storage, version + 1)).isEqualTo(new StartFromSnapshot(version));
  }

  @Test
  void largeCommitsAreKeptAndHugeOnesAreGaps() throws Exception {
    for (int keys : List.of(10, 100, 1000)) {
      long version = session.commit(batch(keys, 10_000), TIMEOUT);
      assertThat(((Committed) first(storage, version - 1)).batch().puts()).hasSize(keys);
    }
    long huge = session.commit(batch(2100, 0), TIMEOUT);
    session.commit(put("b", "1"), TIMEOUT);
    assertThat(first(storage, 1)).isEqualTo(new StartFromSnapshot(huge));
    assertThat(first(storage, huge)).isInstanceOf(Committed.class);
  }

  @Test
  void aBacklogOfTooManyBytesIsLeftToASnapshot() throws Exception {
    for (int i = 0; i < 13; i++) {
      session.commit(put("large" + i, "x".repeat(4 << 20)), TIMEOUT);
    }
    assertThat(first(storage, 1)).isInstanceOf(StartFromSnapshot.class);
    assertThat(first(storage, 13)).isInstanceOf(Committed.class);
  }

  @Test
  void anOverwrittenSlotIsAGap() throws Exception {
    session = storage.acquire("next", new Floor(0, 16_384), TIMEOUT);
    session.snapshot().close();
    session.commit(put("b", "1"), TIMEOUT);
    assertThat(database.sql("select version from registrar_journal")).containsExactly("16385");
    assertThat(first(storage, 0)).isEqualTo(new StartFromSnapshot(1));
  }

  @Test
  void anEntryOfAnotherHistoryIsNotUsed() throws Exception {
    session.commit(put("b", "1"), TIMEOUT);
    database.sql("update registrar_head set header = 'other'");
    assertThat(first(storage, 1)).isInstanceOf(StartFromSnapshot.class);
    // Restored to version 1, and led to an equal header by a release without a journal.
    database.sql("update registrar_head set header = 'b', epoch = 2");
    database.sql("insert into registrar_epoch values ('registry', 2, 1, 'old', now(), 1)");
    assertThat(first(storage, 1)).isInstanceOf(StartFromSnapshot.class);
  }

  @Test
  void aFeedNoticesThatItsOwnVersionWasRewritten() throws Exception {
    try (ChangeFeed feed = feed(storage, 0)) {
      assertThat(feed.next(TIMEOUT)).isInstanceOf(Committed.class);
      database.sql("update registrar_head set header = 'other'");
      lead(storage).commit(put("b", "1"), TIMEOUT);
      assertThat(feed.next(TIMEOUT)).isInstanceOf(StartFromSnapshot.class);
      assertThat(feed.next(TIMEOUT)).isInstanceOf(StartFromSnapshot.class);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "drop table registrar_journal",
        "revoke all on registrar_journal from USER",
        "alter table registrar_journal drop column keys"
      })
  void commitsGoOnWhenTheJournalIsTakenAway(String sql) throws Exception {
    String user = user();
    try (Storage limited = database.open(Map.of("jdbc_user", user));
        ChangeFeed feed = feed(limited, 1)) {
      StorageSession leader = lead(limited);
      leader.commit(put("b", "1"), TIMEOUT);
      assertThat(feed.next(TIMEOUT)).isInstanceOf(Committed.class);
      database.sql(sql.replace("USER", user));
      assertThat(leader.commit(put("c", "1"), TIMEOUT)).isEqualTo(3);
      assertThat(feed.next(TIMEOUT)).isEqualTo(new StartFromSnapshot(3));
      List<String> connections = database.sql("select pid" + OTHERS);
      for (int i = 0; i < 3; i++) {
        assertThat(first(limited, 2)).isEqualTo(new StartFromSnapshot(3));
      }
      assertThat(database.sql("select pid" + OTHERS)).isNotEmpty().isSubsetOf(connections);
    }
  }

  @Test
  void aLeaderThatMayNotCreateTheJournalWritesItOnceItIsThere() throws Exception {
    database.sql("drop table registrar_journal");
    database.sql("revoke create on schema public from public");
    String user = user();
    try (Storage limited = database.open(Map.of("jdbc_user", user))) {
      StorageSession leader = lead(limited);
      leader.commit(put("b", "1"), TIMEOUT);
      database.open().close();
      database.sql("grant select, insert, update on registrar_journal to " + user);
      Deadline deadline = Deadline.after(TIMEOUT);
      while (!(first(limited, leader.commit(put("b", "2"), TIMEOUT) - 1) instanceof Committed)) {
        assertThat(deadline.hasPassed()).isFalse();
      }
    }
  }

  @Test
  void theJournalIsNotPublished() throws Exception {
    database.sql("create publication everything for all tables");
    assertThat(database.sql("select tablename from pg_publication_tables"))
        .contains("registrar_head")
        .doesNotContain("registrar_journal");
    database.sql("drop publication everything");
  }

  @Test
  void aFeedResumesAfterItsConnectionWasCut() throws Exception {
    try (ChangeFeed feed = feed(storage, 1)) {
      assertThat(
              whileBlocked(feed, () -> database.sql("select pg_terminate_backend(pid)" + OTHERS)))
          .isInstanceOf(UnavailableException.class);
      session.commit(put("b", "1"), TIMEOUT);
      assertThat(((Committed) feed.next(TIMEOUT)).version()).isEqualTo(2);
    }
  }

  @Test
  void aStepThatOutlastsItsCallIsDeliveredByALaterOne() throws Exception {
    try (ChangeFeed feed = feed(storage, 0);
        Connection connection = database.server().connect(database.name());
        Statement statement = connection.createStatement()) {
      statement.execute("begin; lock table registrar_journal");
      assertThatThrownBy(() -> feed.next(Duration.ofSeconds(1)))
          .isInstanceOf(UnavailableException.class)
          .hasMessageContaining("has not answered within 1secs");
      statement.execute("commit");
      assertThat(((Committed) feed.next(TIMEOUT)).version()).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @CsvSource({"199ms, 10secs, from 200ms", "3secs, 10secs, to 2secs", "1secs, 1secs, half of"})
  void anUnbearablePollIntervalIsRefused(String interval, String lease, String why) {
    assertThatThrownBy(
            () -> database.open(Map.of("jdbc_poll_interval", interval, "jdbc_lease", lease)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("jdbc_poll_interval", why);
  }

  @ParameterizedTest
  @ValueSource(strings = {"current read", "takeover"})
  void aCallThatFindsALaterHeadWakesTheFeed(String call) throws Exception {
    int rounds = 10;
    Duration waited = Duration.ZERO;
    try (Storage standby = database.open(Map.of("jdbc_poll_interval", "2secs"));
        ChangeFeed feed = feed(standby, 1)) {
      for (int i = 0; i < rounds; i++) {
        long version = lead(storage).commit(put("b", "" + i), TIMEOUT);
        if (call.equals("takeover")) {
          lead(standby).close();
        } else {
          ((HeadLookup) standby).readHead(TIMEOUT);
        }
        long begun = System.nanoTime();
        assertThat(((Committed) feed.next(TIMEOUT)).version()).isEqualTo(version);
        waited = waited.plusNanos(System.nanoTime() - begun);
      }
    }
    assertThat(waited.dividedBy(Duration.ofSeconds(2))).as("intervals").isLessThan(rounds / 2);
  }

  @Test
  void closingUnblocksARequest() throws Exception {
    ChangeFeed feed = feed(storage, 1);
    assertThat(whileBlocked(feed, feed)).isInstanceOf(ClosedException.class);
    assertThatThrownBy(() -> feed.next(Duration.ofMillis(1))).isInstanceOf(ClosedException.class);
  }

  /** What {@code next} throws if this happens while its request waits for a lock. */
  private Throwable whileBlocked(ChangeFeed feed, AutoCloseable event) throws Exception {
    try (Connection connection = database.server().connect(database.name());
        Statement statement = connection.createStatement()) {
      statement.execute("begin; lock table registrar_head");
      FutureTask<Throwable> next = new FutureTask<>(() -> catchThrowable(() -> feed.next(TIMEOUT)));
      new Thread(next).start();
      while (!next.isDone()
          && database.sql("select pid" + OTHERS + " and wait_event_type = 'Lock'").isEmpty()) {
        Thread.onSpinWait();
      }
      event.close();
      return next.get(1, TimeUnit.SECONDS);
    }
  }

  private String user() throws Exception {
    String user = "journal_" + System.nanoTime();
    database.sql("create role " + user + " login password '" + PostgresServer.PASSWORD + "'");
    database.sql("grant select, insert, update, delete on all tables in schema public to " + user);
    return user;
  }

  private static Batch batch(int keys, int valueBytes) {
    Batch.Builder batch = Batch.of(Header.of(new byte[] {(byte) keys}));
    for (int i = 0; i < keys; i++) {
      batch.put(new RecordKey("test", "\"/é,".repeat(100) + i), new byte[valueBytes]);
    }
    return batch.build();
  }

  private static ChangeFeed feed(Storage storage, long after) throws StorageException {
    return ((MergedChanges) storage).mergedChanges(after);
  }

  private static ChangeEvent first(Storage storage, long after) throws StorageException {
    try (ChangeFeed feed = feed(storage, after)) {
      return feed.next(TIMEOUT);
    }
  }
}
