package io.registrar.jdbc;

import static io.registrar.jdbc.TestDatabase.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.registrar.jdbc.internal.BoundedConnection;
import io.registrar.spi.support.Deadline;
import java.sql.Statement;
import org.junit.jupiter.api.Test;

class BriefConnectionErrorsTest {
  @Test
  void onlyABrokenConnectionLosesItsStackAndThePoolStillDropsIt() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    try (JdbcStorage storage = (JdbcStorage) database.open();
        BoundedConnection pooled = storage.database().borrow(Deadline.after(TIMEOUT))) {
      assertThat(catchThrowable(() -> run(pooled, "select 1 / 0")).getStackTrace()).isNotEmpty();
      assertThat(pooled.isClosed()).isFalse();

      pooled.abort();

      assertThat(catchThrowable(() -> run(pooled, "select 1")).getStackTrace()).isEmpty();
      assertThat(pooled.isClosed()).isTrue();
      assertThat(storage.readHead(TIMEOUT).version()).isZero();
    } finally {
      database.server().takeBack(database.name());
    }
  }

  private static void run(BoundedConnection pooled, String sql) throws Exception {
    pooled.raw(
        Deadline.after(TIMEOUT),
        connection -> {
          try (Statement statement = connection.createStatement()) {
            return statement.execute(sql);
          }
        });
  }
}
