package io.registrar.jdbc.internal.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.registrar.jdbc.TestDatabase;
import io.registrar.jdbc.internal.Dialect;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.util.PSQLException;
import org.postgresql.util.PSQLState;
import org.postgresql.util.ServerErrorMessage;

/** Which of the server's errors prove that a commit had no effect. */
class SqlFailuresTest {
  @ParameterizedTest
  @CsvSource({"40001,true", "40P01,true", "53100,true", "40003,false", "08007,false"})
  void anErrorThatTheSessionSurvives(String state, boolean rolledBack) throws Exception {
    SQLException error = failureOf("do $$ begin raise sqlstate '" + state + "'; end $$");
    assertThat(PostgresFailures.isRolledBack(error)).isEqualTo(rolledBack);
  }

  /** A connection, a shutdown, a disk or a proxy can fail after the commit. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "08006", "08P01", "25P03", "53300", "57P01", "57P02", "58030", "XX000", "XX001", "40"
      })
  void anErrorThatCanFollowTheCommitProvesNothing(String state) {
    SQLException error = new PSQLException(new ServerErrorMessage("SERROR\0C" + state + "\0Mx\0"));
    assertThat(PostgresFailures.isRolledBack(error)).isFalse();
  }

  @Test
  void anErrorThatTheServerDidNotSendProvesNothing() {
    assertThat(PostgresFailures.isRolledBack(new SQLException("of a pool", "40001"))).isFalse();
    assertThat(
            PostgresFailures.isRolledBack(
                new PSQLException("of the driver", PSQLState.OUT_OF_MEMORY)))
        .isFalse();
  }

  @Test
  void anErrorThatEndsTheSessionProvesNothing() throws Exception {
    SQLException fatal = failureOf("select pg_terminate_backend(pg_backend_pid()), pg_sleep(30)");
    SQLException diskFull = new PSQLException(new ServerErrorMessage("SPANIC\0C53100\0Mfull\0"));
    diskFull.setNextException(fatal.getNextException());
    assertThat(PostgresFailures.isRolledBack(diskFull)).isFalse();
  }

  @Test
  void aConnectionThatBreaksAsTheLoginBeginsIsAnOutage() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String url = "jdbc:postgresql://127.0.0.1:" + server.getLocalPort() + "/x?sslmode=disable";
      CompletableFuture<SQLException> failure =
          CompletableFuture.supplyAsync(
              () ->
                  catchThrowableOfType(
                      SQLException.class,
                      () -> DriverManager.getConnection(url, "u", "p").close()));
      try (Socket client = server.accept()) {
        // AuthenticationSASL, torn within the name of its mechanism.
        client.getOutputStream().write(new byte[] {'R', 0, 0, 0, 23, 0, 0, 0, 10, 'S', 'C', 'R'});
        client.shutdownOutput();
        assertThat(PostgresFailures.kindOf(failure.get(1, TimeUnit.MINUTES)))
            .isEqualTo(Dialect.FailureKind.OUTAGE);
      }
    }
  }

  private static SQLException failureOf(String sql) throws SQLException {
    TestDatabase database = TestDatabase.fresh();
    return catchThrowableOfType(SQLException.class, () -> database.sql(sql));
  }
}
