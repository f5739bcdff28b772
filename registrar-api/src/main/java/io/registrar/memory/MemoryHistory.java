package io.registrar.memory;

import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.ClosedException;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The recent commits, retained for change feeds. Thread-safe. */
final class MemoryHistory {
  private static final int MAX_RETAINED = 1_000;

  private final TreeMap<Long, ChangeEvent.Committed> kept = new TreeMap<>();

  /** The version of the last commit; {@code evicted} is that of the last evicted one. */
  private long latest;

  private long evicted;

  synchronized void add(ChangeEvent.Committed commit) {
    kept.put(commit.version(), commit);
    latest = commit.version();
    if (kept.size() > MAX_RETAINED) {
      evicted = kept.pollFirstEntry().getKey();
    }
    notifyAll();
  }

  synchronized void wake() {
    notifyAll();
  }

  /**
   * @param storageClosed whether the feed's storage is closed; code that makes it true must call
   *     {@link #wake}
   * @param link the way by which the feed's master reaches the registry
   */
  ChangeFeed after(long version, BooleanSupplier storageClosed, SharedMemory link) {
    return new Feed(version, storageClosed, link);
  }

  private final class Feed implements ChangeFeed {
    private final BooleanSupplier storageClosed;
    private final SharedMemory link;
    private long position;
    private boolean closed;

    Feed(long version, BooleanSupplier storageClosed, SharedMemory link) {
      this.link = link;
      this.position = version;
      this.storageClosed = storageClosed;
    }

    @Override
    public ChangeEvent next(Duration timeout) throws ClosedException, UnavailableException {
      synchronized (MemoryHistory.this) {
        long end = System.nanoTime() + timeout.toNanos();
        while (true) {
          if (closed || storageClosed.getAsBoolean()) {
            throw new ClosedException("the feed after version " + position + " was closed");
          }
          link.requireReachable();
          if (position < evicted || position > latest) {
            return new ChangeEvent.StartFromSnapshot(evicted);
          }
          Map.Entry<Long, ChangeEvent.Committed> next = kept.higherEntry(position);
          if (next != null) {
            position = next.getKey();
            return next.getValue();
          }
          long millis = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
          if (millis <= 0) {
            return new ChangeEvent.Quiet();
          }
          await(millis);
        }
      }
    }

    private void await(long millis) throws UnavailableException {
      try {
        MemoryHistory.this.wait(millis);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new UnavailableException("interrupted while waiting for a commit", e);
      }
    }

    @Override
    public void close() {
      synchronized (MemoryHistory.this) {
        closed = true;
        MemoryHistory.this.notifyAll();
      }
    }
  }
}
