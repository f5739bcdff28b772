package io.registrar.jdbc.internal.session;

import io.registrar.internal.base.backend.AbstractSnapshot;
import io.registrar.internal.base.message.Causes;
import io.registrar.jdbc.internal.BoundedConnection;
import io.registrar.jdbc.internal.DatabaseAddress;
import io.registrar.jdbc.internal.HeadRow;
import io.registrar.jdbc.internal.SqlFailures;
import io.registrar.jdbc.internal.SqlRecords;
import io.registrar.jdbc.internal.connection.Database;
import io.registrar.jdbc.internal.connection.OpenRegistry;
import io.registrar.spi.ClosedException;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.support.Deadline;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A read-only, repeatable-read transaction. It ends, and its connection goes back to the pool, with
 * the last record or with {@link #close}.
 */
public final class JdbcSnapshot extends AbstractSnapshot
    implements SessionSnapshot, OpenRegistry.Resource {
  private static final String END = "commit";
  private static final Logger LOG = LoggerFactory.getLogger(JdbcSnapshot.class);

  /** A close has ten seconds for all its steps, and an aborted connection ends the read too. */
  private static final Duration FOR_A_CLOSE = Duration.ofSeconds(2);

  private final DatabaseAddress address;
  private final Duration timeout;
  private final SqlRecords records;
  private final int fetchSize;
  private final Consumer<JdbcSnapshot> onEnd;
  private final ReentrantLock reading = new ReentrantLock();
  private final Queue<StoredRecord> fetched = new ArrayDeque<>();
  private volatile @Nullable BoundedConnection connection;
  private volatile boolean over;
  private volatile boolean closed;
  private @Nullable StorageException failure;
  private String lastKind = "";
  private String lastId = "";

  /**
   * @param head the head within the transaction
   * @param connection on which the transaction was begun
   */
  public JdbcSnapshot(
      HeadRow head,
      BoundedConnection connection,
      Database database,
      Duration timeout,
      Consumer<JdbcSnapshot> onEnd) {
    super(head.version(), head.epoch(), head.header());
    this.connection = connection;
    this.address = database.address();
    this.records = database.records();
    this.fetchSize = database.settings().fetchSize();
    this.timeout = timeout;
    this.onEnd = onEnd;
  }

  @Override
  public boolean isOver() {
    return over || closed;
  }

  @Override
  public Optional<StoredRecord> next() throws StorageException {
    reading.lock();
    try {
      if (closed) {
        throw closed();
      }
      if (failure != null) {
        throw failure;
      }
      BoundedConnection from = connection;
      if (fetched.isEmpty() && from != null) {
        fetch(from);
      }
      return Optional.ofNullable(fetched.poll());
    } finally {
      reading.unlock();
    }
  }

  private void fetch(BoundedConnection from) throws StorageException {
    Deadline deadline = Deadline.after(timeout);
    try {
      for (StoredRecord record :
          from.call(deadline, raw -> records.page(raw, lastKind, lastId, fetchSize))) {
        fetched.add(record);
        lastKind = record.key().kind();
        lastId = record.key().id();
      }
      if (fetched.isEmpty()) {
        release(from);
      }
    } catch (SQLException e) {
      from.abort();
      release(from);
      failure = closed ? closed() : SqlFailures.of("reading " + this, address, deadline, e);
      throw failure;
    }
  }

  private ClosedException closed() {
    return new ClosedException("the snapshot of version " + version() + " was closed");
  }

  @Override
  public void close() {
    closed = true;
    BoundedConnection from = connection;
    if (from != null && reading.isLocked()) {
      from.abort(); // unblocks the reader
    }
    reading.lock();
    try {
      release(connection);
    } finally {
      reading.unlock();
    }
  }

  /** Ends the transaction and gives the connection back. */
  private void release(@Nullable BoundedConnection held) {
    over = true;
    connection = null;
    fetched.clear();
    if (held == null) {
      return;
    }
    try (held) {
      if (!held.isClosed()) {
        Deadline end = Deadline.after(timeout);
        held.call(closed ? end.atMost(FOR_A_CLOSE) : end, JdbcSnapshot::endTransaction);
      }
    } catch (SQLException e) {
      LOG.debug("closing {} at {} failed: {}", this, address, Causes.message(e));
      held.abort();
    }
    onEnd.accept(this);
  }

  private static boolean endTransaction(java.sql.Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.execute(END);
    }
  }

  @Override
  public String toString() {
    return "the snapshot of version " + version();
  }
}
