package io.registrar.jdbc;

import io.registrar.spi.Batch;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.ClosedException;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StorageException;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/** Polls the head, because {@code NOTIFY} would serialise the commits of the whole server. */
final class JournalPoller implements ChangeFeed, JdbcStorage.Resource {
  /** With the election's and the header's polls, under 20 requests a second. */
  private static final Duration IDLE_PERIOD = Duration.ofMillis(85);

  private static final Duration BUSY_PERIOD = Duration.ofMillis(15);
  private static final Duration POLL_TIMEOUT = Duration.ofSeconds(2);

  /** Reading a backlog may take longer than the caller waits for news. */
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(20);

  /** Asked first, to keep an error a second out of the server's log. */
  private static final String READABLE =
      "select has_table_privilege(to_regclass('registrar_journal'), 'select') is true";

  private final JdbcStorage storage;
  private final CountDownLatch closed = new CountDownLatch(1);
  private @Nullable BoundedConnection inUse; // guarded by this
  private long version;
  private @Nullable HeadRow seen;
  private ChangeEvent last = new ChangeEvent.Quiet();
  private Deadline due = Deadline.after(Duration.ZERO);
  private Deadline busy = due;

  JournalPoller(JdbcStorage storage, long afterVersion) {
    this.storage = storage;
    this.version = afterVersion;
  }

  @Override
  public ChangeEvent next(Duration timeout) throws StorageException {
    Deadline deadline = Deadline.after(timeout);
    requireOpen();
    while (last instanceof ChangeEvent.Quiet && !deadline.hasPassed()) {
      Uninterruptibly.await(due.atMost(deadline.left()), closed::await);
      requireOpen();
      if (due.hasPassed()) {
        due = Deadline.after(busy.hasPassed() ? IDLE_PERIOD : BUSY_PERIOD);
        ChangeEvent event = poll();
        if (event instanceof ChangeEvent.Committed) {
          busy = Deadline.after(Duration.ofSeconds(1));
          due = Deadline.after(BUSY_PERIOD);
          return event;
        }
        last = event;
      }
    }
    return last;
  }

  private ChangeEvent poll() throws StorageException {
    Deadline deadline = Deadline.after(POLL_TIMEOUT);
    try (BoundedConnection connection = storage.database().borrow(deadline)) {
      try {
        use(connection);
        requireOpen();
        HighWaterMark.Mark least = storage.highWater().mark();
        HeadRow head = connection.glance(deadline, storage.database()::head);
        HeadRow known = seen == null ? head : seen;
        boolean rewritten = head.version() == version && !head.header().equals(known.header());
        if (head.version() < version || head.epoch() < known.epoch() || rewritten) {
          return new ChangeEvent.StartFromSnapshot(head.version());
        }
        if (least.require(head).version() == version) {
          seen = head;
          return new ChangeEvent.Quiet();
        }
        deadline = Deadline.after(READ_TIMEOUT);
        return connection.query(deadline, handle -> changes(handle, head));
      } finally {
        use(null); // before the pool has it back
      }
    } catch (SQLException e) {
      requireOpen();
      throw storage.failed("following the changes", deadline, e);
    } catch (StorageException e) {
      storage.recordFailure(e);
      throw e;
    }
  }

  private synchronized void use(@Nullable BoundedConnection connection) {
    inUse = connection;
  }

  private ChangeEvent changes(Handle handle, HeadRow head) {
    if (seen == null && !handle.select(READABLE).mapTo(Boolean.class).one()) {
      return new ChangeEvent.StartFromSnapshot(head.version());
    }
    try {
      return handle
          .createQuery(JournalRing.READ)
          .bind("name", storage.database().registry().text())
          .bind("after", version)
          .bind("seen", seen == null ? null : seen.header().bytes())
          .scanResultSet((rows, context) -> step(rows.get(), head));
    } catch (JdbiException e) {
      if (!SqlFailures.isWithheld(SqlFailures.sqlOf(e))) {
        throw e;
      }
      return new ChangeEvent.StartFromSnapshot(head.version()); // dropped, altered or forbidden
    }
  }

  private ChangeEvent step(ResultSet row, HeadRow polled) throws SQLException {
    boolean found = row.next();
    if (!found || row.getString("kind") == null) {
      long oldest = found ? row.getLong("oldest") : 0;
      return new ChangeEvent.StartFromSnapshot(oldest > version ? oldest : polled.version());
    }
    HeadRow head = HeadTable.head(row);
    Batch.Builder batch = Batch.of(head.header());
    do {
      RecordKey key = new RecordKey(row.getString("kind"), row.getString("id"));
      byte[] value = row.getBytes("value");
      batch = value == null ? batch.delete(key) : batch.put(key, value);
    } while (row.next());
    seen = head;
    version = head.version();
    return new ChangeEvent.Committed(version, head.epoch(), batch.build());
  }

  private void requireOpen() throws StorageException {
    storage.requireOpen();
    if (closed.getCount() == 0) {
      throw new ClosedException("the change feed after version " + version + " was closed");
    }
  }

  @Override
  public synchronized void close() {
    closed.countDown();
    if (inUse != null) {
      inUse.abort();
    }
    storage.untrack(this);
  }
}
