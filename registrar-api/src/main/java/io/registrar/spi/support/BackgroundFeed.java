package io.registrar.spi.support;

import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.ClosedException;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * [For backend authors] A feed that fetches each step on a thread of its own. A step that takes
 * longer than the timeout of {@link #next} goes on, and a later call returns it (rules 5.4, 9.5).
 * Once it has answered {@code StartFromSnapshot}, it always does (rules 9.2, 9.4).
 *
 * <p>One thread calls {@code next}, which ignores interrupts. Any thread may close it.
 *
 * @since 1.2.0
 */
public final class BackgroundFeed implements ChangeFeed {
  private final String thread;
  private final String place;
  private final Callable<ChangeEvent> fetch;
  private @Nullable FutureTask<ChangeEvent> pending; // guarded by this
  private boolean closed; // guarded by this

  /**
   * Fetches nothing before the first call of {@link #next}.
   *
   * @param thread the name of the daemon thread that runs a fetch
   * @param place names the engine and the registry in messages
   * @param fetch returns the step after the one that it returned last, and sees what earlier
   *     fetches wrote; one runs at a time. If there is no commit, it waits a while and returns
   *     {@code Quiet}, and is then called again. It is never interrupted, so its requests need
   *     timeouts of their own. {@code next} throws its {@link StorageException}, and reports any
   *     other failure as {@link UnavailableException}.
   */
  public BackgroundFeed(String thread, String place, Callable<ChangeEvent> fetch) {
    this.thread = thread;
    this.place = place;
    this.fetch = fetch;
  }

  @Override
  public ChangeEvent next(Duration timeout) throws StorageException {
    Deadline deadline = Deadline.after(timeout);
    ChangeEvent event;
    do {
      event = await(deadline);
    } while (event instanceof ChangeEvent.Quiet && !deadline.hasPassed());
    return event;
  }

  /** Ends a waiting {@link #next} at once. A fetch that is under way runs to its end. */
  @Override
  public synchronized void close() {
    closed = true;
    if (pending != null) {
      pending.cancel(false);
    }
  }

  private ChangeEvent await(Deadline deadline) throws StorageException {
    try {
      ChangeEvent event = Uninterruptibly.get(deadline, begin());
      if (!(event instanceof ChangeEvent.StartFromSnapshot)) {
        finish();
      }
      return event;
    } catch (TimeoutException stillFetching) {
      return new ChangeEvent.Quiet();
    } catch (CancellationException byClose) {
      throw wasClosed();
    } catch (ExecutionException e) {
      finish();
      throw e.getCause() instanceof StorageException failure
          ? failure
          : new UnavailableException("cannot follow " + place + ": " + e.getMessage(), e);
    }
  }

  private synchronized FutureTask<ChangeEvent> begin() throws ClosedException {
    if (closed) {
      throw wasClosed();
    } else if (pending == null) {
      FutureTask<ChangeEvent> next = new FutureTask<>(fetch);
      Thread fetcher = new Thread(next, thread);
      fetcher.setDaemon(true);
      fetcher.start();
      pending = next; // only now: a fetch without a thread would be quiet for ever
    }
    return pending;
  }

  private synchronized void finish() {
    pending = null;
  }

  private ClosedException wasClosed() {
    return new ClosedException("the change feed of " + place + " was closed");
  }
}
