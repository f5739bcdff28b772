package io.registrar.jdbc.internal.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.sql.PostgresServer;
import io.registrar.jdbc.TestDatabase;
import io.registrar.spi.Storage;
import io.registrar.tck.fault.Deadline;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who keeps others from the head is named, with what can be done; and not everybody is ended. */
class BlockingBackendTest {
  private static final String TOUCH = "update registrar_head set owner = owner";

  private TestDatabase database;
  private String master;
  private String person;

  @BeforeEach
  void makeRoles() throws Exception {
    database = TestDatabase.fresh();
    try (Storage storage = database.open()) {
      master = newRole("master");
      person = newRole("person");
    }
  }

  private String newRole(String kind) throws SQLException {
    String role = kind + "_" + database.name() + "_" + System.nanoTime();
    database.sql("create role " + role + " login password '" + PostgresServer.PASSWORD + "'");
    database.sql("grant usage on schema public to " + role);
    database.sql("grant all on all tables in schema public to " + role);
    return role;
  }

  private Connection logIn(String role) throws SQLException {
    return DriverManager.getConnection(database.url(), role, PostgresServer.PASSWORD);
  }

  @Test
  void idleTransactionOfAnotherUserIsTerminatedOnceGranted() throws Exception {
    try (Connection holding = logIn(person);
        Statement statement = holding.createStatement();
        Waiting waiting = new Waiting(logIn(master));
        Handle looking = Jdbi.open(logIn(master))) {
      holding.setAutoCommit(false);
      statement.execute(TOUCH);
      int holder = PoolerProbe.backend(holding);
      waiting.begin();

      BlockingBackend hidden = found(looking, waiting);
      assertThat(hidden.doing()).isEqualTo(BlockingBackend.Doing.HIDDEN);
      assertThat(hidden.advice())
          .contains(Integer.toString(holder), person)
          .contains("pg_terminate_backend(" + holder + ")")
          .contains("GRANT pg_read_all_stats, pg_signal_backend TO " + master);

      database.sql("grant pg_read_all_stats, pg_signal_backend to " + master);
      BlockingBackend idle = found(looking, waiting);
      assertThat(idle.doing()).isEqualTo(BlockingBackend.Doing.NOTHING);
      assertThat(idle.end(looking, waiting.process)).isTrue();
      waiting.done.join();
    }
  }

  @Test
  void commitWaitingForAStandbyIsNotTerminated() throws Exception {
    try (Waiting committing = new Waiting(logIn(master));
        Waiting waiting = new Waiting(logIn(master));
        Handle looking = Jdbi.open(logIn(master))) {
      expectStandby("nobody");
      try {
        // Again and again, for the server's processes learn one after the other what is expected.
        committing.again = true;
        committing.begin();
        Deadline.after(TestDatabase.TIMEOUT)
            .await("it waits for a standby", () -> waitsForStandby(committing.process));
        waiting.begin();
        assertThat(found(looking, waiting).doing()).isEqualTo(BlockingBackend.Doing.COMMITTING);
      } finally {
        committing.again = false;
        expectStandby("");
      }
      committing.done.join();
      waiting.done.join();
    }
  }

  private void expectStandby(String name) throws SQLException {
    database.sql("alter system set synchronous_standby_names = '" + name + "'");
    database.sql("select pg_reload_conf()");
  }

  private boolean waitsForStandby(int process) {
    String event = "select wait_event from pg_stat_activity where pid = " + process;
    try {
      return List.of("SyncRep").equals(database.sql(event));
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }

  /** Looks until the one that waits is kept waiting. */
  private static BlockingBackend found(Handle looking, Waiting waiting) {
    Deadline.after(TestDatabase.TIMEOUT)
        .await("it waits", () -> !BlockingBackend.find(looking, waiting.process).isEmpty());
    return BlockingBackend.find(looking, waiting.process).get(0);
  }

  /** A connection that wants the head. */
  private static final class Waiting implements AutoCloseable {
    final Connection connection;
    final int process;
    final CompletableFuture<Void> done = new CompletableFuture<>();
    volatile boolean again;

    Waiting(Connection connection) throws SQLException {
      this.connection = connection;
      this.process = PoolerProbe.backend(connection);
    }

    void begin() {
      Thread thread = new Thread(this::touch, "waits-for-head");
      thread.setDaemon(true);
      thread.start();
    }

    private void touch() {
      try (Statement statement = connection.createStatement()) {
        do {
          statement.execute(TOUCH);
        } while (again);
        done.complete(null);
      } catch (SQLException e) {
        done.completeExceptionally(e);
      }
    }

    @Override
    public void close() throws SQLException {
      connection.close();
    }
  }
}
