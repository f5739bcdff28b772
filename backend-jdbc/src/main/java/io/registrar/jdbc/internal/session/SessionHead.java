package io.registrar.jdbc.internal.session;

import io.registrar.internal.base.backend.DamageAdvice;
import io.registrar.internal.base.thread.Reports;
import io.registrar.jdbc.internal.HeadRow;
import io.registrar.jdbc.internal.SqlFailures;
import io.registrar.jdbc.internal.connection.Database;
import io.registrar.jdbc.internal.connection.HighWaterMark;
import io.registrar.jdbc.internal.connection.WriteConnection;
import io.registrar.spi.Batch;
import io.registrar.spi.DamagedException;
import io.registrar.spi.FencedException;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks and advances the head for one session. Used by one thread at a time. */
final class SessionHead {
  private static final Logger LOG = LoggerFactory.getLogger(SessionHead.class);

  /** The request's share of a commit's timeout; the rest is for resolving a lost reply. */
  private static final int REQUEST_PERCENT = 50;

  /** The share for a batch that takes the server seconds: resolving is no slower for its size. */
  private static final int LARGE_REQUEST_PERCENT = 80;

  private static final int LARGE_BYTES = 8 << 20;
  private static final int LARGE_KEYS = 20_000;

  /** The share of the timeout that must remain to start a request and resolve it. */
  private static final int ATTEMPT_PERCENT = 25;

  private final Database database;
  private final HighWaterMark highWater;
  private final ReconnectingWriter writer;
  private final long epoch;
  private final long floor;
  private HeadRow known;
  private @Nullable FencedException successor;

  /**
   * @param fence the head after the takeover
   * @param floor the version that the first commit must exceed
   */
  SessionHead(
      Database database,
      HighWaterMark highWater,
      ReconnectingWriter writer,
      HeadRow fence,
      long floor) {
    this.database = database;
    this.highWater = highWater;
    this.writer = writer;
    this.epoch = fence.epoch();
    this.known = fence;
    this.floor = floor;
  }

  /**
   * Commits the next version. A request that can no longer take effect is retried with the commit
   * guard that the resolver has raised.
   */
  long commit(Batch batch, Deadline deadline) throws StorageException {
    long next = Math.max(known.version(), floor) + 1;
    SQLException lost = null;
    while (deadline.leavesPercent(ATTEMPT_PERCENT)) {
      lost = send(batch, next, deadline);
      if (lost == null) {
        return next;
      }
    }
    throw new UnavailableException(
        "a commit to "
            + database.address()
            + (lost == null
                ? " was not sent, because an earlier call used up its timeout"
                : " failed, and was invalidated before it could take effect: "
                    + SqlFailures.reason(lost)),
        lost);
  }

  /**
   * Sends one request and resolves a lost reply. Returns null if it took effect, else the failure.
   */
  private @Nullable SQLException send(Batch batch, long next, Deadline deadline)
      throws StorageException {
    WriteConnection to =
        writer("a commit, nothing of which was sent,", deadline.share(REQUEST_PERCENT));
    to.server().limits().check(batch); // may be lower than at opening
    boolean large = batch.countedBytes() >= LARGE_BYTES || batch.keys() >= LARGE_KEYS;
    Deadline request = deadline.share(large ? LARGE_REQUEST_PERCENT : REQUEST_PERCENT);
    boolean moved;
    try {
      moved = to.commit(batch, known, next, request);
    } catch (SQLException e) {
      if (database.dialect().isRolledBack(e)) {
        throw SqlFailures.of(
            "a commit, which the server rolled back,", database.address(), request, e);
      }
      return resolve(next, deadline, e) ? null : e;
    }
    if (!moved) {
      verify("a commit without effect", deadline);
      throw new DamagedException(
          DamageAdvice.restart(
              "the head at "
                  + database.address()
                  + " is at "
                  + known
                  + ", as this session expects, so the commit should have updated its row, but it updated none"));
    }
    advance(
        new HeadRow(
            epoch, next, known.commitGuard(), batch.header(), known.systemId(), known.timeline()));
    return null;
  }

  /** Whether it took effect; if not, it never will. */
  private boolean resolve(long next, Deadline deadline, SQLException lost) throws StorageException {
    writer.drop();
    JdbcCommitResolver.Resolution resolution =
        new JdbcCommitResolver(database, known, next, lost).resolve(deadline);
    writer.replace(resolution.writer());
    if (resolution.writer().isEmpty()) {
      // It took effect just before a later acquire: this call succeeds, and the next is fenced.
      successor =
          new FencedException(
              "epoch " + epoch + " was fenced by epoch " + resolution.head().epoch());
      return true;
    }
    Reports.add(
        () ->
            LOG.info(
                "A commit's answer was lost ({}), and its outcome resolved: the head is at {}.",
                SqlFailures.reason(lost),
                resolution.head()));
    boolean took = resolution.head().version() == next;
    advance(resolution.head());
    return took;
  }

  private void advance(HeadRow head) {
    known = head;
    highWater.raise(head);
  }

  /** The pending failure, if the session was fenced just after its last commit took effect. */
  Optional<FencedException> successor() {
    return Optional.ofNullable(successor);
  }

  /** Reads the head, which must be as this session left it. */
  void verify(String tried, Deadline deadline) throws StorageException {
    HeadRow head = read(tried, deadline);
    if (head.epoch() > epoch) {
      throw new FencedException(
          "epoch " + epoch + " was fenced by epoch " + head.epoch() + " at " + database.address());
    }
    new HighWaterMark.Mark(epoch, known.version(), database.address()).require(head);
    if (head.version() != known.version() || head.commitGuard() != known.commitGuard()) {
      throw new DamagedException(
          DamageAdvice.restart(
              "the head at "
                  + database.address()
                  + " was changed by something else: it is at "
                  + head
                  + ", and this session had left it at "
                  + known));
    }
  }

  /** Reads the head, retrying after a lost connection, since a read has no side effects. */
  private HeadRow read(String tried, Deadline deadline) throws StorageException {
    while (true) {
      try {
        return writer(tried, deadline).connection().query(deadline, database::head);
      } catch (SQLException e) {
        writer.drop();
        if (!SqlFailures.isOutage(database.dialect(), e)
            || !deadline.leavesPercent(REQUEST_PERCENT)) {
          throw SqlFailures.of(tried, database.address(), deadline, e);
        }
      }
    }
  }

  private WriteConnection writer(String tried, Deadline deadline) throws StorageException {
    try {
      return writer.get(deadline);
    } catch (SQLException e) {
      throw SqlFailures.of(tried, database.address(), deadline, e);
    }
  }
}
