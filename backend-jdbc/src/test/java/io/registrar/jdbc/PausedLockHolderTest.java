package io.registrar.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.sql.PostgresServer;
import io.registrar.spi.FencedException;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import io.registrar.tck.fault.Deadline;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A master that stops while the server holds the head's row for it blocks nobody. */
class PausedLockHolderTest {
  @Test
  void aTakeoverEndsTheServersProcessThatWaitsForTheRestOfACommit() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    try (DelayingProxy relay = new DelayingProxy(database.server().address());
        Storage far =
            database.open(
                Map.of("jdbc_url", PostgresServer.url(relay.address(), database.name())));
        Storage near = database.open()) {
      StorageSession stopped = TestDatabase.lead(far);
      stopped.commit(TestDatabase.put("a", "1"), TestDatabase.TIMEOUT);
      // All but the message with which a request ends: the server has done it, and waits.
      relay.holdEndOfRequestWith("unfinished");
      CompletableFuture<String> call =
          CompletableFuture.supplyAsync(() -> TestDatabase.outcomeOf(stopped, "unfinished", "1"));
      Deadline.after(TestDatabase.TIMEOUT)
          .await("the server holds the row", () -> relay.isHolding() && holdsTheRow(database));

      long before = System.nanoTime();
      StorageSession later = TestDatabase.lead(near);
      assertThat(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - before)).isLessThan(10);
      later.commit(TestDatabase.put("b", "1"), TestDatabase.TIMEOUT);
      assertThat(TestDatabase.records(near)).isEqualTo(Map.of("a", "1", "b", "1"));
      assertThat(call.get(30, TimeUnit.SECONDS)).isEqualTo("FencedException");
      assertThatThrownBy(() -> stopped.confirm(TestDatabase.TIMEOUT))
          .isInstanceOf(FencedException.class);
    }
  }

  @Test
  void aPersonsForgottenTransactionIsEndedByTheNextCommit() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    try (Storage storage = database.open();
        Connection person = database.server().connect(database.name());
        Statement statement = person.createStatement()) {
      StorageSession session = TestDatabase.lead(storage);
      session.commit(TestDatabase.put("a", "1"), TestDatabase.TIMEOUT);
      person.setAutoCommit(false);
      statement.execute("update registrar_head set owner = 'me'");
      session.commit(TestDatabase.put("a", "2"), TestDatabase.TIMEOUT);
      assertThat(TestDatabase.records(storage)).isEqualTo(Map.of("a", "2"));
      assertThatThrownBy(person::commit).isInstanceOf(SQLException.class);
    }
  }

  private static boolean holdsTheRow(TestDatabase database) {
    try {
      return database.sql("select name from registrar_head for update skip locked").isEmpty();
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }
}
