package io.registrar.admin.internal.watch;

import io.registrar.admin.internal.http.RequestException;
import io.registrar.admin.internal.state.ServedRegistry;
import io.registrar.internal.elector.follow.LocalCopy;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.internal.elector.view.Resumption;
import io.registrar.internal.registrar.watch.LatestRegistry;
import io.registrar.internal.registrar.watch.LatestRegistry.State;
import io.registrar.internal.registrar.watch.WatchPosition;
import io.registrar.record.Digest;
import io.registrar.record.Registry;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What the streams of {@code /watch} read: the master's own copy. It has no thread, so without a
 * stream nothing is woken, compared or read. Thread-safe.
 */
public final class WatchFeed implements AutoCloseable {
  private static final int MAX_STREAMS = 128;

  /** How often a waiting stream has a copy read again that no feed keeps current. */
  private static final long REFRESH_NANOS = Duration.ofMillis(200).toNanos();

  private final ServedRegistry served;
  private final Set<Runnable> streams = new HashSet<>();
  private volatile boolean closed;

  /** Accepts a state that has all that the view has. Does not retain the view. */
  static Predicate<State> including(Registry view) {
    long version = view.version();
    Digest digest = view.digest();
    return it -> it.registry().version() >= version || it.registry().digest().equals(digest);
  }

  public WatchFeed(ServedRegistry served) {
    this.served = served;
  }

  /** Admits a stream, given as the action that ends it at once. */
  synchronized void join(Runnable stream) {
    if (closed || streams.size() >= MAX_STREAMS) {
      String why = closed ? "is stopping" : "serves " + MAX_STREAMS + " streams already";
      throw RequestException.plain(503, "this master " + why + "; ask another, or poll");
    }
    streams.add(stream);
  }

  synchronized void leave(Runnable stream) {
    streams.remove(stream);
  }

  /** The latest state, once it is wanted or time is up; null if there is none, or at shutdown. */
  @Nullable State await(Predicate<State> wanted, long until) throws InterruptedException {
    LatestRegistry latest = copy().latest();
    while (!closed) {
      State now = latest.state().orElse(null);
      long left = until - System.nanoTime();
      if ((now != null && wanted.test(now)) || left <= 0) {
        return now;
      } else if (latest.isClosed()) {
        break;
      }
      copy().refresh(Duration.ZERO);
      latest.await(
          () -> closed || latest.state().orElse(null) != now,
          Duration.ofNanos(Math.min(left, REFRESH_NANOS)));
    }
    return null;
  }

  /** See {@link Resumption#of}. */
  Resumption resume(Optional<WatchPosition> seen, State now, long askedAt)
      throws InterruptedException {
    return Resumption.of(elector(), seen, now, askedAt);
  }

  /** How old this master's records may be. */
  long ageMillis() {
    return elector().lastCopy().orElseThrow().age().toMillis();
  }

  /** Ends all streams, so that the server need not wait for them. */
  @Override
  public synchronized void close() {
    closed = true;
    served.elector().ifPresent(attached -> copy().latest().wakeAll());
    streams.forEach(Runnable::run);
  }

  private LocalCopy copy() {
    return elector().localCopy();
  }

  private ElectorView elector() {
    return served
        .elector()
        .orElseThrow(() -> RequestException.plain(503, "this master is starting; try again"));
  }
}
