package io.registrar.jdbc.internal.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.registrar.jdbc.TestDatabase;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/** Which of the server's errors prove that a commit had no effect. */
class SqlFailuresTest {
  @ParameterizedTest
  @CsvSource({"40001,true", "40P01,true", "53100,true", "40003,false", "08007,false"})
  void anErrorThatTheSessionSurvives(String state, boolean rolledBack) throws Exception {
    SQLException error = failureOf("do $$ begin raise sqlstate '" + state + "'; end $$");
    assertThat(PostgresFailures.isRolledBack(error)).isEqualTo(rolledBack);
  }

  @Test
  void anErrorThatEndsTheSessionProvesNothing() throws Exception {
    SQLException fatal = failureOf("select pg_terminate_backend(pg_backend_pid()), pg_sleep(30)");
    SQLException diskFull = new PSQLException(new ServerErrorMessage("SPANIC\0C53100\0Mfull\0"));
    diskFull.setNextException(fatal.getNextException());
    assertThat(PostgresFailures.isRolledBack(diskFull)).isFalse();
  }

  private static SQLException failureOf(String sql) throws SQLException {
    TestDatabase database = TestDatabase.fresh();
    return catchThrowableOfType(SQLException.class, () -> database.sql(sql));
  }
}
