package io.registrar.log;

import io.registrar.internal.base.message.Causes;
import io.registrar.log.internal.consensus.model.Content;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.runtime.loop.ReplicaLoop;
import io.registrar.log.paxos.Position;
import io.registrar.log.replica.ReplicaEndedException;
import io.registrar.log.replica.ReplicaStatus;
import io.registrar.spi.support.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** [For embedders] Reads the log without fencing the writer. Thread-safe. */
public final class LogReader {
  private static final long RETRY_NANOS = Duration.ofMillis(10).toNanos();

  private static final int READ_BYTES = 1 << 20;

  private final ReplicaLoop loop;
  private final EntryMonitor monitor;

  LogReader(ReplicaLoop loop, EntryMonitor monitor) {
    this.loop = loop;
    this.monitor = monitor;
  }

  /** The first position that is kept; 0 while this member has no log. */
  public long begin() {
    return loop.latest().footing().map(footing -> footing.base().begin().value()).orElse(0L);
  }

  /**
   * The last position that was chosen before the call, by any writer. Queries a majority.
   *
   * @throws LogUnavailableException it could not be determined in time
   */
  public long end(Duration timeout) throws LogException {
    Deadline deadline = Deadline.after(timeout);
    try {
      do {
        ReplicaEvent end = loop.ask(Input.Read::new).awaitOrCancel(deadline.leftNanos());
        if (end instanceof ReplicaEvent.Readable readable) {
          return readable.position().value();
        }
        // The replica's request queue is full; retry shortly.
        loop.await(ReplicaStatus::hasEnded, Math.min(RETRY_NANOS, deadline.leftNanos()));
      } while (!deadline.hasPassed() && !loop.status().hasEnded());
    } catch (ReplicaEndedException e) {
      throw new LogUnavailableException(String.valueOf(e.getMessage()), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LogUnavailableException("interrupted while determining the end of the log", e);
    }
    if (loop.status().hasEnded()) {
      throw ReplicatedLog.ended(loop.status());
    }
    throw new LogUnavailableException(
        "the end of the log could not be determined within " + deadline, null);
  }

  /**
   * The entries from one position through another, in order. It waits until this member has learned
   * that far.
   *
   * @param from 0 for the first that is kept
   * @throws EntriesGoneException {@code from} is not 0, and some of them have been truncated
   * @throws LogUnavailableException this member did not learn that far in time
   */
  public List<LogEntry> read(long from, long through, Duration timeout) throws LogException {
    Deadline deadline = Deadline.after(timeout);
    await(through - 1, deadline);
    if (monitor.last() < through) {
      throw unavailable("this member knows the log through " + monitor.last() + ", not " + through);
    }
    long at = from == 0 ? begin() : from;
    List<LogEntry> found = new ArrayList<>();
    while (at <= through) {
      at = from == 0 ? readKept(at, through, found) : readBatch(at, through, found);
    }
    return found;
  }

  /**
   * Waits for the next entry after a position. Pass 0 at first, then the last position read.
   *
   * @return the entries after it that are known, in order; empty if none came in time
   * @throws EntriesGoneException {@code after} is not 0, and the position after it has been
   *     truncated
   * @throws LogUnavailableException this member has stopped and all its entries were read; retrying
   *     will not help
   */
  public List<LogEntry> tail(long after, Duration timeout) throws LogException {
    Deadline deadline = Deadline.after(timeout);
    List<LogEntry> found = new ArrayList<>();
    long at = after;
    long before;
    boolean over;
    do {
      over = monitor.isOver();
      await(at, deadline);
      before = at;
      long next = at == 0 ? begin() : at + 1;
      if (next > 0 && monitor.last() >= next) {
        long last = monitor.last();
        at = (after == 0 ? readKept(next, last, found) : readBatch(next, last, found)) - 1;
      }
    } while (found.isEmpty() && (at > before || !over && !deadline.hasPassed()));
    if (found.isEmpty() && over) {
      throw unavailable("this member has stopped, and has no entries after " + at);
    }
    return found;
  }

  /** Adds the cause, if this member has failed. */
  private LogUnavailableException unavailable(String what) {
    Throwable failure = loop.status().failure();
    return new LogUnavailableException(
        failure == null ? what : what + ": " + Causes.message(failure), failure);
  }

  private void await(long beyond, Deadline deadline) throws LogUnavailableException {
    try {
      monitor.awaitBeyond(beyond, deadline.leftNanos());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LogUnavailableException("interrupted while waiting for the log to grow", e);
    }
  }

  /** As {@link #readBatch}, but starts over at the first kept position after a truncation. */
  private long readKept(long from, long through, List<LogEntry> found) throws LogException {
    try {
      return readBatch(from, through, found);
    } catch (EntriesGoneException e) {
      found.clear();
      return e.begin();
    }
  }

  /** Returns the position after the last one examined. */
  private long readBatch(long from, long through, List<LogEntry> found) throws LogException {
    if (from < begin()) {
      throw new EntriesGoneException(from, begin());
    }
    List<Entry> entries;
    try {
      entries = loop.read(new Position(from), new Position(through), READ_BYTES);
    } catch (IOException e) {
      if (from < begin()) {
        throw new EntriesGoneException(from, begin());
      }
      throw new LogUnavailableException(
          "the log cannot be read at " + from + ": " + Causes.message(e), e);
    }
    long at = from;
    for (Entry entry : entries) {
      if (entry.content() instanceof Content.Append append && monitor.counts(at)) {
        found.add(new LogEntry(at, append.payload().toArray()));
      }
      at++;
    }
    return at;
  }
}
