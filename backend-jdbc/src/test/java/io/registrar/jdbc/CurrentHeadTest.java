package io.registrar.jdbc;

import static io.registrar.jdbc.LeaseSite.SOON;
import static io.registrar.jdbc.TestDatabase.TIMEOUT;
import static io.registrar.jdbc.TestDatabase.lead;
import static io.registrar.jdbc.TestDatabase.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.registrar.jdbc.internal.Dialect;
import io.registrar.jdbc.internal.connection.HeadTable;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.DamagedException;
import io.registrar.spi.RegistryName;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No call answers from a head that cannot be the latest. */
@Tag("slow")
class CurrentHeadTest {
  private static TestDatabase database;

  @AutoClose private JdbcStorage storage;
  private StorageSession session;

  @BeforeAll
  static void create() throws SQLException {
    database = TestDatabase.fresh();
  }

  @BeforeEach
  void open() throws StorageException {
    storage = (JdbcStorage) database.open();
    session = lead(storage);
    session.commit(put("a", "1"), SOON);
  }

  @ParameterizedTest
  @CsvSource({
    "readHead, version, -1",
    "readHead, epoch, -1",
    "read, version, -1",
    "feed, version, -1",
    "confirm, epoch, -1",
    "confirm, version, 1",
    "confirm, fence, 1",
    "commit, version, -1"
  })
  void aChangedHeadIsRefusedEvenAfterItIsPutRight(String call, String column, int by)
      throws Exception {
    shift(column, by);
    Throwable told = catchThrowable(() -> call(call, SOON));
    shift(column, -by);
    assertThat(told).isInstanceOf(DamagedException.class);
    assertThatThrownBy(() -> storage.readHead(SOON)).isInstanceOf(DamagedException.class);
  }

  @Test
  void anEpochCountsAsSeenBeforeItsFirstCommit() throws Exception {
    lead(storage);
    aChangedHeadIsRefusedEvenAfterItIsPutRight("readHead", "epoch", -1);
  }

  /** A quiet feed would leave its standby with a copy of what the database has lost. */
  @ParameterizedTest
  @CsvSource({
    "version = version - 1, version = version + 1",
    "epoch = epoch - 1,     epoch = epoch + 1",
    "header = 'other',      header = 'a'"
  })
  void aFeedEndsAtAHeadThatDoesNotContinueItsOwn(String change, String undo) throws Exception {
    long version = storage.readHead(SOON).version();
    try (JdbcStorage standby = (JdbcStorage) database.open();
        ChangeFeed feed = standby.mergedChanges(version)) {
      session.commit(put("a", "2"), SOON);
      assertThat(feed.next(TIMEOUT)).isInstanceOf(ChangeEvent.Committed.class);
      database.sql("update registrar_head set " + change);
      try {
        assertThat(feed.next(TIMEOUT)).isInstanceOf(ChangeEvent.StartFromSnapshot.class);
      } finally {
        database.sql("update registrar_head set " + undo);
      }
    }
  }

  @Test
  void openConnectionsToAReplacedPrimaryAreNotAsked() throws Exception {
    storage.readHead(SOON);
    Map<String, Long> seen = new HashMap<>(storage.toRemember());
    seen.merge("timeline", 1L, Long::sum);
    storage.recall(seen);
    for (String call : List.of("readHead", "confirm")) {
      assertThatThrownBy(() -> call(call, Duration.ofMillis(200)), call)
          .isInstanceOf(UnavailableException.class);
    }
  }

  @Test
  void aHeadThatIsNotKnownToBeDurableIsNoAnswer() throws Exception {
    // MariaDB gives null if the wait for the commit's lock is killed.
    Dialect killed =
        Intercepted.of(
            Dialect.class,
            storage.database().dialect(),
            (method, arguments, call) ->
                "select *, null as durable from registrar_head where name = :name");
    try (Handle handle = Jdbi.open(database.server().connect(database.name()))) {
      assertThatThrownBy(() -> new HeadTable(killed, RegistryName.DEFAULT).read(handle))
          .rootCause()
          .hasMessageContaining("to become durable");
    }
  }

  private static void shift(String column, int by) throws SQLException {
    database.sql("update registrar_head set " + column + " = " + column + " + " + by);
  }

  private void call(String name, Duration timeout) throws StorageException {
    switch (name) {
      case "readHead" -> storage.readHead(timeout);
      case "read" -> storage.read(timeout).close();
      case "feed" -> {
        try (ChangeFeed feed = storage.mergedChanges(0)) {
          feed.next(TIMEOUT);
        }
      }
      case "confirm" -> session.confirm(timeout);
      case "commit" -> session.commit(put("a", "2"), timeout);
      default -> throw new IllegalArgumentException(name);
    }
  }
}
