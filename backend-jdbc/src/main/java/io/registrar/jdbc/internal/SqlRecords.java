package io.registrar.jdbc.internal;

import io.registrar.spi.Batch;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.Header;
import io.registrar.spi.StoredRecord;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** One registry's records, whose keys compare as bytes, and the journal of their changes. */
public interface SqlRecords {
  /** A page ends with the record that reaches this size. */
  int PAGE_BYTES = 8 << 20;

  /** Prepares commits on a connection. */
  Commits commits(Connection connection, ServerState server) throws SQLException;

  /**
   * The next records in key order, at most so many and {@link #PAGE_BYTES}; empty only at the end.
   *
   * @param kind with {@code id}, the last key that was read; both empty at first
   */
  List<StoredRecord> page(Connection connection, String kind, String id, int records)
      throws SQLException;

  /**
   * One step of rules 9.3 and 9.4, read from one state: {@code Committed} or {@code
   * StartFromSnapshot}.
   *
   * @param seen the header of version {@code after}, if known
   * @param polled a version beyond {@code after} that the head has reached
   */
  ChangeEvent changes(Handle handle, long after, @Nullable Header seen, long polled)
      throws SQLException;

  /** The commits of one connection. Used by one thread. */
  interface Commits extends AutoCloseable {
    /**
     * Writes head, records and journal in one transaction, if the head has the known epoch, version
     * and guard. After an exception the outcome is unknown, unless {@link Dialect#isRolledBack}.
     *
     * @param next the new version
     * @return whether it took effect
     */
    boolean run(Batch batch, HeadRow known, long next) throws SQLException;

    @Override
    default void close() throws SQLException {}
  }
}
