package io.registrar.jdbc.internal.mysql;

import static io.registrar.jdbc.internal.mysql.HeadTransaction.literal;

import io.registrar.jdbc.internal.HeadRow;
import io.registrar.jdbc.internal.JournalRing;
import io.registrar.spi.Batch;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * The entries of {@link JournalRing}. An entry's keys are {@code kind/id}, each ended by U+0000.
 */
record MySqlJournal(MySqlRecords records) {
  /** A snapshot reads a larger backlog with less memory. */
  private static final long MOST_BYTES = 48 << 20;

  private static final String AFTER =
      " from registrar_journal force index (by_version) where name = ? and version > ?";

  /** The statement that notes a commit; empty if it has too many keys. */
  Optional<String> entry(Batch batch, HeadRow known, long next) {
    List<RecordKey> keys = JournalRing.keys(batch);
    OptionalInt slot = JournalRing.slot(next, keys);
    if (slot.isEmpty()) {
      return Optional.empty();
    }
    String changed =
        keys.stream().map(key -> key.kind() + "/" + key.id() + '\0').collect(Collectors.joining());
    return Optional.of(
        "replace into registrar_journal (name, slot, version, mark, previous, previous_mark, changed)"
            + (" values (" + literal(records.name()) + "," + slot.getAsInt() + "," + next)
            + ("," + literal(mark(batch.header())) + "," + known.version())
            + ("," + literal(mark(known.header())) + "," + literal(changed) + ")"));
  }

  /** Within a snapshot, the changes up to its head; empty after a gap, or if they are too large. */
  Optional<ChangeEvent> step(Handle handle, long after, @Nullable Header seen) throws SQLException {
    HeadRow head = new MySqlHeads(records.name()).read(handle).orElse(null);
    if (head == null || head.version() <= after || keyBytes(handle, after) > MOST_BYTES / 4) {
      return Optional.empty();
    }
    Set<RecordKey> keys = new LinkedHashSet<>();
    long version = head.version();
    byte[] mark = mark(head.header());
    for (Entry entry : entries(handle, after)) {
      if (entry.version() == version && Arrays.equals(entry.mark(), mark)) {
        entry.changed().forEach(keys::add);
        version = entry.previous();
        mark = entry.previousMark();
      }
    }
    if (version != after || seen != null && !Arrays.equals(mark(seen), mark)) {
      return Optional.empty();
    }
    Batch.Builder batch = Batch.of(head.header());
    long bytes = 0;
    for (String where : records.conditions(List.copyOf(keys))) {
      bytes += records.bytes(handle.getConnection(), where);
      if (bytes > MOST_BYTES) {
        return Optional.empty();
      }
      for (StoredRecord found : records.select(handle.getConnection(), where)) {
        batch.put(found.key(), found.value());
        keys.remove(found.key());
      }
    }
    keys.forEach(batch::delete);
    return Optional.of(new ChangeEvent.Committed(head.version(), head.epoch(), batch.build()));
  }

  private List<Entry> entries(Handle handle, long after) {
    String sql =
        "select version, mark, previous, previous_mark, changed" + AFTER + " order by version desc";
    return handle
        .select(sql, records.name(), after)
        .map(
            (row, context) ->
                new Entry(
                    row.getLong(1),
                    row.getBytes(2),
                    row.getLong(3),
                    row.getBytes(4),
                    row.getBytes(5)))
        .list();
  }

  private long keyBytes(Handle handle, long after) {
    return handle
        .select("select coalesce(sum(length(changed)), 0)" + AFTER, records.name(), after)
        .mapTo(Long.class)
        .one();
  }

  private static byte[] mark(Header header) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(header.bytes());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java runtime has SHA-256", e);
    }
  }

  private record Entry(long version, byte[] mark, long previous, byte[] previousMark, byte[] keys) {
    Stream<RecordKey> changed() {
      return Arrays.stream(MySqlRecords.text(keys).split("\0"))
          .filter(key -> !key.isEmpty())
          .map(key -> key.split("/", 2))
          .map(parts -> new RecordKey(parts[0], parts[1]));
    }
  }
}
