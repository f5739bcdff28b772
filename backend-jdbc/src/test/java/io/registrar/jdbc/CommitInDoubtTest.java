package io.registrar.jdbc;

import static io.registrar.jdbc.LeaseSite.SOON;
import static io.registrar.jdbc.TestDatabase.lead;
import static io.registrar.jdbc.TestDatabase.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.registrar.jdbc.LeaseSite.Engine;
import io.registrar.jdbc.internal.HeadRow;
import io.registrar.jdbc.internal.Sql;
import io.registrar.jdbc.internal.connection.Database;
import io.registrar.jdbc.internal.connection.HostConnector;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.FencedException;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.support.Deadline;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/** What a caller is told of a commit without an answer, whatever has happened since. */
@Tag("slow")
class CommitInDoubtTest {
  private static final Map<Engine, LeaseSite> SITES = new EnumMap<>(Engine.class);

  private final StatementHooks hooks = new StatementHooks();
  private LeaseSite site;
  @AutoClose private JdbcStorage storage;

  private void open(Engine engine) throws Exception {
    if (!SITES.containsKey(engine)) {
      SITES.put(engine, LeaseSite.of(engine));
    }
    site = SITES.get(engine);
    storage = (JdbcStorage) site.open("600secs", site.address(), hooks.provider());
  }

  @ParameterizedTest
  @MethodSource(LeaseSite.ENGINES)
  void onlyACommitThatArrivedIsAcknowledgedAfterTakeovers(Engine engine) throws Exception {
    open(engine);
    Callable<?> takeovers =
        () -> {
          lead(storage).commit(put("theirs", "1"), SOON);
          return lead(storage);
        };
    assertThat(failureOf(Lost.ANSWER, takeovers)).isNull();
    assertThat(failureOf(Lost.REQUEST, takeovers)).isInstanceOf(FencedException.class);
  }

  @ParameterizedTest
  @EnumSource
  void aHistoryThatHasForgottenTheSuccessorProvesNothing(Lost lost) throws Exception {
    open(Engine.POSTGRESQL);
    Callable<?> takeovers =
        () -> {
          StorageSession successor = lead(storage);
          successor.commit(put("theirs", "1"), SOON);
          // The first epoch that forgets the successor's, at the last moment.
          Floor far = new Floor(successor.epoch() + 999, 0);
          hooks.beforeNext(Sql.NEXT_EPOCH, () -> storage.acquire("far", far, SOON).close());
          return successor;
        };
    assertThat(failureOf(lost, takeovers)).isInstanceOf(CommitUnknownException.class);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      REQUEST | update registrar_head set epoch = epoch + 1     | CommitUnknownException
      REQUEST | update registrar_head set version = version + 2 | CommitUnknownException
      ANSWER  | update registrar_head set version = version + 1 | CommitUnknownException
      REQUEST | update registrar_head set version = version - 1 | DamagedException
      REQUEST | delete from registrar_epoch; update registrar_head set epoch = 0 | DamagedException
      """)
  void aHeadThatSomethingElseWroteDecidesNothing(Lost lost, String edit, String told)
      throws Exception {
    open(Engine.POSTGRESQL);
    assertThat(failureOf(lost, () -> site.sql(edit)))
        .extracting(it -> it.getClass().getSimpleName())
        .isEqualTo(told);
  }

  @Test
  void aShortenedHistoryStillProvesThatNothingWasCommitted() throws Exception {
    open(Engine.POSTGRESQL);
    Floor far = new Floor(storage.readHead(SOON).epoch() + 5000, 0);
    assertThat(failureOf(Lost.REQUEST, () -> storage.acquire("far", far, SOON)))
        .isInstanceOf(FencedException.class);
  }

  @ParameterizedTest
  @CsvSource({"ANSWER, +1, CommitUnknownException", "REQUEST, -1, DamagedException"})
  void aSuccessorThatBeganAtAnotherVersionDecidesNothing(Lost lost, String shift, String told)
      throws Exception {
    open(Engine.POSTGRESQL);
    Callable<?> takeover =
        () -> {
          site.sql("update registrar_head set version = version " + shift);
          try (Storage other = site.open("600secs")) {
            return lead(other);
          }
        };
    assertThat(failureOf(lost, takeover))
        .extracting(it -> it.getClass().getSimpleName())
        .isEqualTo(told);
  }

  @ParameterizedTest
  @MethodSource(LeaseSite.ENGINES)
  void aCommitThatWasFoundWithoutEffectCannotArriveLater(Engine engine) throws Exception {
    open(engine);
    List<HeadRow> delayed = new ArrayList<>();
    for (int attempt = 0; attempt < 3; attempt++) {
      hooks.insteadOfNextCommit(
          (real, batch, known, next) -> {
            for (HeadRow earlier : delayed) {
              assertThat(real.run(batch, earlier, next)).as("a late commit took effect").isFalse();
            }
            delayed.add(known);
            if (delayed.size() < 3) {
              throw cut();
            }
            return real.run(batch, known, next);
          });
    }
    long version = lead(storage).commit(put("a", "1"), SOON);
    assertThat(delayed).hasSize(3);
    assertThat(storage.readHead(SOON).version()).isEqualTo(version);
  }

  @ParameterizedTest
  @MethodSource(LeaseSite.ENGINES)
  void anErrorThatFollowsTheCommitIsNoRollback(Engine engine) throws Exception {
    open(engine);
    Database database = storage.database();
    StorageSession session = lead(storage);
    for (boolean survives : List.of(true, false)) {
      HostConnector.Login login = database.logIn(Deadline.after(SOON));
      try (Connection connection = login.connection()) {
        Connection failing = failingOnce(connection, survives ? () -> {} : connection::close);
        hooks.insteadOfNextCommit(
            (real, batch, known, next) ->
                database.records().commits(failing, login.server()).run(batch, known, next));
        assertThat(session.commit(put("a", "1"), SOON)).isEqualTo(storage.readHead(SOON).version());
      }
    }
  }

  /** Its first statement runs to its end, and then reports "statement completion unknown". */
  private static Connection failingOnce(Connection real, Executable then) {
    AtomicBoolean failed = new AtomicBoolean();
    Intercepted failing =
        (method, arguments, call) -> {
          Object result = call.get();
          if (method.startsWith("execute") && !failed.getAndSet(true)) {
            then.execute();
            throw new PSQLException(new ServerErrorMessage("SERROR\0C40003\0Munknown\0"));
          }
          return result;
        };
    return Intercepted.of(
        Connection.class,
        real,
        (method, arguments, call) ->
            switch (method) {
              case "createStatement" -> Intercepted.of(Statement.class, call.get(), failing);
              case "prepareStatement" ->
                  Intercepted.of(PreparedStatement.class, call.get(), failing);
              default -> call.get();
            });
  }

  enum Lost {
    REQUEST,
    ANSWER
  }

  private Throwable failureOf(Lost lost, Callable<?> meanwhile) throws StorageException {
    StorageSession session = lead(storage);
    session.commit(put("earlier", "1"), SOON); // so that the head can be set back
    hooks.insteadOfNextCommit(
        (real, batch, known, next) -> {
          if (lost == Lost.ANSWER) {
            real.run(batch, known, next);
          }
          meanwhile.call();
          throw cut();
        });
    return catchThrowable(() -> session.commit(put("ours", "1"), SOON));
  }

  private static SQLException cut() {
    return new SQLException("the connection was cut", "08006");
  }
}
