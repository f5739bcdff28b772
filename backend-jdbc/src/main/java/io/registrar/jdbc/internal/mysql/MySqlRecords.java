package io.registrar.jdbc.internal.mysql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.jdbc.internal.HeadRow;
import io.registrar.jdbc.internal.ServerState;
import io.registrar.jdbc.internal.Sql;
import io.registrar.jdbc.internal.SqlFailures;
import io.registrar.jdbc.internal.SqlRecords;
import io.registrar.jdbc.internal.SqlScripts;
import io.registrar.jdbc.internal.Watchdog;
import io.registrar.spi.Batch;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;
import org.jspecify.annotations.Nullable;

/** The records of the registry of this name, with {@code varbinary} keys. */
record MySqlRecords(String name) implements SqlRecords {
  /** More keys in one condition could exceed the optimiser's memory, and have it scan the table. */
  private static final int KEYS_PER_CONDITION = 500;

  /** A snapshot reads a larger backlog with less memory. */
  private static final long STEP_BYTES = 48 << 20;

  private static final String FROM = " from registrar_record force index (primary)";

  /** No rows unless every version has its entry, and the first follows the header that was seen. */
  private static final String JOURNAL =
      """
      select changed from registrar_journal force index (by_version)
      where name = :name and version > :after and (
        select count(*) = :head - :after and sum(length(changed)) < 12 << 20
          and max(version = :after + 1 and coalesce(previous_mark = unhex(sha2(:seen, 256)), true))
        from registrar_journal force index (by_version) where name = :name and version > :after)
      """;

  /** A literal that depends on no character set or escaping. */
  static String literal(byte[] bytes) {
    return "x'" + HexFormat.of().formatHex(bytes) + "'";
  }

  static String literal(String text) {
    return literal(text.getBytes(UTF_8));
  }

  @Override
  public Commits commits(Connection connection, ServerState server) {
    return new MySqlCommit(connection, this, server.timeline());
  }

  /** {@code where} clauses that together match these records. */
  List<String> conditions(Collection<RecordKey> keys) {
    List<RecordKey> sorted = keys.stream().sorted().toList();
    List<String> conditions = new ArrayList<>();
    for (int from = 0; from < sorted.size(); from += KEYS_PER_CONDITION) {
      int to = Math.min(sorted.size(), from + KEYS_PER_CONDITION);
      conditions.add(condition(sorted.subList(from, to)));
    }
    return conditions;
  }

  /** One list of ids for each kind: with an {@code or} for each key, servers take far longer. */
  private String condition(List<RecordKey> keys) {
    Map<String, StringJoiner> ids = new LinkedHashMap<>();
    for (RecordKey key : keys) {
      ids.computeIfAbsent(key.kind(), kind -> new StringJoiner(",")).add(literal(key.id()));
    }
    return ids.entrySet().stream()
        .map(kind -> "kind=" + literal(kind.getKey()) + " and id in (" + kind.getValue() + ")")
        .collect(Collectors.joining(" or ", ours() + " and (", ")"));
  }

  private String ours() {
    return " where name = " + literal(name);
  }

  @Override
  public List<StoredRecord> page(Connection connection, String kind, String id, int records)
      throws SQLException {
    String after = "kind > " + literal(kind) + " or kind = " + literal(kind) + " and id > ";
    String where = ours() + " and (" + after + literal(id) + ") order by kind, id limit ";
    return select(connection, where + count(connection, where + records, PAGE_BYTES));
  }

  /** How many records it takes to reach so many bytes. Large values are not read for this. */
  private static int count(Connection connection, String where, long limit) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      ResultSet row = statement.executeQuery("select bytes" + FROM + where);
      int count = 0;
      for (long bytes = 0; bytes < limit && row.next(); count++) {
        bytes += row.getLong(1);
      }
      return count;
    }
  }

  private static List<StoredRecord> select(Connection connection, String where)
      throws SQLException {
    try (Statement statement = connection.createStatement()) {
      ResultSet row = statement.executeQuery("select kind, id, value" + FROM + where);
      List<StoredRecord> found = new ArrayList<>();
      while (row.next()) {
        RecordKey key = SqlFailures.keyOfRow(row.getString(1), new String(row.getBytes(2), UTF_8));
        found.add(new StoredRecord(key, row.getBytes(3)));
      }
      return found;
    }
  }

  @Override
  public ChangeEvent changes(Handle handle, long after, @Nullable Header seen, long polled)
      throws SQLException {
    try {
      handle.execute(MySqlStatements.of(Sql.BEGIN_SNAPSHOT));
      Query read = handle.createQuery(MySqlStatements.of(Sql.READ_HEAD)).bind("name", name);
      Optional<HeadRow> head = SqlScripts.row(read, HeadRow::durable);
      ChangeEvent step = head.isEmpty() ? null : step(handle, head.get(), after, seen);
      handle.execute("commit");
      return step == null ? new ChangeEvent.StartFromSnapshot(polled) : step;
    } catch (SQLException | RuntimeException e) {
      Watchdog.abort(handle.getConnection()); // the open transaction must not be reused
      throw e;
    }
  }

  private @Nullable ChangeEvent step(Handle handle, HeadRow head, long after, @Nullable Header seen)
      throws SQLException {
    List<byte[]> entries =
        handle
            .createQuery(JOURNAL)
            .bindMap(Map.of("name", name, "after", after, "head", head.version()))
            .bind("seen", seen == null ? null : seen.bytes())
            .mapTo(byte[].class)
            .list();
    Set<RecordKey> keys =
        entries.stream()
            .flatMap(entry -> Arrays.stream(new String(entry, UTF_8).split("\0")))
            .filter(key -> !key.isEmpty())
            .map(key -> key.split("/", 2))
            .map(parts -> new RecordKey(parts[0], parts[1]))
            .collect(Collectors.toCollection(HashSet::new));
    Batch.Builder batch = Batch.of(head.header());
    long left = STEP_BYTES;
    for (String where : conditions(keys)) {
      String fitting = where + " order by kind, id";
      fitting += " limit " + count(handle.getConnection(), fitting, left);
      for (StoredRecord found : select(handle.getConnection(), fitting)) {
        batch.put(found.key(), found.value());
        keys.remove(found.key());
        left -= found.value().length;
      }
    }
    keys.forEach(batch::delete);
    return entries.isEmpty() || left <= 0
        ? null
        : new ChangeEvent.Committed(head.version(), head.epoch(), batch.build());
  }
}
