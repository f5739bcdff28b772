package io.registrar.jdbc.internal.mysql;

import static io.registrar.jdbc.internal.mysql.HeadTransaction.literal;

import io.registrar.jdbc.internal.HeadRow;
import io.registrar.jdbc.internal.RecordTable;
import io.registrar.jdbc.internal.ServerState;
import io.registrar.jdbc.internal.SqlScripts;
import io.registrar.jdbc.internal.Watchdog;
import io.registrar.spi.Batch;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** The records of the registry of this name, with {@code varbinary} keys. */
record MySqlRecords(String name) implements RecordTable {
  /** More keys in one condition could exceed the optimiser's memory, and have it scan the table. */
  private static final int KEYS_PER_CONDITION = 500;

  private static final String FROM = " from registrar_record force index (primary)";

  @Override
  public Commits commits(Connection connection, ServerState server) {
    return (batch, known, next) -> commit(batch, known, next, server.timeline()).run(connection);
  }

  /**
   * Rule 3.2, the fence, is the condition on the epoch. A key takes at most twice its counted bytes
   * here, which {@link MySqlSettings#limits} relies on.
   */
  private HeadTransaction commit(Batch batch, HeadRow known, long next, int timeline) {
    HeadTransaction commit =
        new HeadTransaction(
            ("update registrar_head set version = " + next + ", timeline = " + timeline)
                + (", header = " + literal(batch.header().bytes()))
                + (" where name = " + literal(name) + " and epoch = " + known.epoch())
                + (" and version = " + known.version() + " and fence = " + known.commitGuard()));
    for (String keys : conditions(batch.deletes())) {
      commit.then("delete from registrar_record" + keys);
    }
    // A name may be longer than what a key is allowed for its syntax.
    String before =
        ";set @name = "
            + literal(name)
            + ";replace into registrar_record (name, kind, id, value) values ";
    for (StoredRecord put : batch.puts()) {
      commit.append(
          before + "(@name," + literal(put.key().kind()) + "," + literal(put.key().id()) + ",");
      commit.append(literal(put.value())).append(")");
      before = ",";
    }
    new MySqlJournal(this).entry(batch, known, next).ifPresent(commit::then);
    return commit;
  }

  /** {@code where} clauses that together match these records. */
  List<String> conditions(List<RecordKey> keys) {
    List<String> conditions = new ArrayList<>();
    for (int from = 0; from < keys.size(); from += KEYS_PER_CONDITION) {
      conditions.add(
          keys.subList(from, Math.min(keys.size(), from + KEYS_PER_CONDITION)).stream()
              .map(key -> "kind=" + literal(key.kind()) + " and id=" + literal(key.id()))
              .collect(
                  Collectors.joining(" or ", " where name = " + literal(name) + " and (", ")")));
    }
    return conditions;
  }

  @Override
  public void beginSnapshot(Handle handle) throws SQLException {
    SqlScripts.execute(
        handle.getConnection(),
        "set transaction isolation level repeatable read;"
            + " start transaction with consistent snapshot, read only");
  }

  /** Asks for the sizes first, which have a column so that large values need not be read. */
  @Override
  public List<StoredRecord> page(Connection connection, String kind, String id, int records)
      throws SQLException {
    String following =
        (" where name = " + literal(name) + " and (kind > " + literal(kind))
            + (" or kind = " + literal(kind) + " and id > " + literal(id))
            + ") order by kind, id limit ";
    int fitting = 0;
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("select bytes" + FROM + following + records)) {
      for (long bytes = 0; bytes < PAGE_BYTES && row.next(); fitting++) {
        bytes += row.getLong(1);
      }
    }
    return fitting == 0 ? List.of() : select(connection, following + fitting);
  }

  long bytes(Connection connection, String where) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("select sum(bytes)" + FROM + where)) {
      return row.next() ? row.getLong(1) : 0;
    }
  }

  List<StoredRecord> select(Connection connection, String where) throws SQLException {
    List<StoredRecord> found = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("select kind, id, value" + FROM + where)) {
      while (row.next()) {
        RecordKey key = new RecordKey(text(row.getBytes(1)), text(row.getBytes(2)));
        found.add(new StoredRecord(key, row.getBytes(3)));
      }
    }
    return found;
  }

  static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  @Override
  public ChangeEvent changes(Handle handle, long after, @Nullable Header seen, long polled)
      throws SQLException {
    try {
      beginSnapshot(handle);
      Optional<ChangeEvent> step = new MySqlJournal(this).step(handle, after, seen);
      SqlScripts.execute(handle.getConnection(), "commit");
      return step.orElse(new ChangeEvent.StartFromSnapshot(polled));
    } catch (SQLException | RuntimeException e) {
      Watchdog.abort(handle.getConnection()); // or its next user would read this old state
      throw e;
    }
  }
}
