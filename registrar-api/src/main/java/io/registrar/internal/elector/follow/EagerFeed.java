package io.registrar.internal.elector.follow;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.ClosedException;
import io.registrar.spi.SharedArrays;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a feed on a thread of its own while the caller is busy, because a storage keeps only its
 * latest commits. The caller gets them merged. Once it has caught up, the thread ends, and calls go
 * straight to the feed.
 */
final class EagerFeed implements SharedArrays.SharingFeed {
  private static final Logger LOG = LoggerFactory.getLogger(EagerFeed.class);
  private static final Duration PERIOD = Duration.ofSeconds(1);
  private static final Duration PAUSE = Duration.ofMillis(200);

  private final ChangeFeed source;
  private final CountDownLatch closed = new CountDownLatch(1);

  @GuardedBy("this")
  private @Nullable Backlog backlog;

  @GuardedBy("this")
  private @Nullable Throwable failure;

  @GuardedBy("this")
  private boolean caughtUp;

  @GuardedBy("this")
  private boolean reading = true;

  private EagerFeed(ChangeFeed source) {
    this.source = source;
  }

  /** Takes ownership of the source. */
  static EagerFeed start(ChangeFeed source) {
    EagerFeed feed = new EagerFeed(source);
    Daemons.start("registrar-read-ahead", feed::run);
    return feed;
  }

  @Override
  public ChangeEvent nextShared(Duration timeout) throws StorageException {
    Backlog taken;
    synchronized (this) {
      caughtUp |= backlog == null;
      if (!Uninterruptibly.await(Deadline.after(timeout), this::awaitNews)) {
        return new ChangeEvent.Quiet();
      }
      if (isClosed()) {
        throw new ClosedException("the change feed was closed");
      }
      taken = backlog;
      backlog = null;
      if (taken == null) {
        throwFailure();
      }
    }
    return taken == null ? SharedArrays.next(source, timeout) : taken.merged();
  }

  private synchronized boolean awaitNews(long time, TimeUnit unit) throws InterruptedException {
    if (!hasNews()) {
      unit.timedWait(this, time);
    }
    return hasNews();
  }

  @GuardedBy("this")
  private boolean hasNews() {
    return backlog != null || !reading || isClosed();
  }

  /** As the source would have, if the caller had asked it. */
  @GuardedBy("this")
  private void throwFailure() throws StorageException {
    if (failure instanceof StorageException checked) {
      throw checked;
    } else if (failure instanceof RuntimeException unchecked) {
      throw unchecked;
    } else if (failure instanceof Error error) {
      throw error;
    }
  }

  private void run() {
    Throwable why = null;
    try {
      boolean more = true;
      while (more) {
        more = keep(poll());
      }
    } catch (StorageException | RuntimeException | Error e) {
      why = e;
    }
    synchronized (this) {
      failure = why;
      reading = false;
      notifyAll();
    }
  }

  private ChangeEvent poll() throws StorageException {
    try {
      return SharedArrays.next(source, PERIOD);
    } catch (UnavailableException e) {
      LOG.debug("the change feed is temporarily unavailable", e);
      Uninterruptibly.await(Deadline.after(PAUSE), closed::await);
      return new ChangeEvent.Quiet();
    }
  }

  /** Whether to read on. A source repeats {@code StartFromSnapshot}, so that need not be kept. */
  private synchronized boolean keep(ChangeEvent event) {
    if (event instanceof ChangeEvent.Committed step) {
      if (backlog == null) {
        backlog = new Backlog(step);
      } else {
        backlog.add(step);
      }
      notifyAll();
    }
    boolean full = backlog != null && backlog.isFull();
    return !(caughtUp || full || isClosed() || event instanceof ChangeEvent.StartFromSnapshot);
  }

  private boolean isClosed() {
    return closed.getCount() == 0;
  }

  @Override
  public void close() {
    closed.countDown();
    source.close();
    synchronized (this) {
      backlog = null;
      notifyAll();
    }
  }
}
