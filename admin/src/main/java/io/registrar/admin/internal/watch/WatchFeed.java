package io.registrar.admin.internal.watch;

import io.registrar.admin.internal.http.RequestException;
import io.registrar.admin.internal.state.Leader;
import io.registrar.internal.follow.LocalCopy;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.internal.ElectorView;
import io.registrar.record.Digest;
import io.registrar.record.Registry;
import io.registrar.spi.RecordKey;
import io.registrar.watch.internal.LatestRegistry;
import io.registrar.watch.internal.LatestRegistry.State;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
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
  private static final String NO_ID = "unknown";

  /** How often a waiting stream has a copy read again that no feed keeps current. */
  private static final long REFRESH_NANOS = Duration.ofMillis(200).toNanos();

  private final Leader leader;
  private final Set<Runnable> streams = new HashSet<>();
  private volatile boolean closed;

  /**
   * @param rollbacks how often the registry has gone back
   */
  record Latest(Registry registry, String id, int rollbacks) {
    static Latest of(State state) {
      String id = state.lineage().registry();
      return new Latest(state.registry(), id.isEmpty() ? NO_ID : id, state.rollbacks());
    }

    /** Has the digest because a storage that was rolled back uses its epochs and versions again. */
    String position() {
      return id + ":" + registry.epoch() + ":" + registry.version() + ":" + registry.digest();
    }

    /** Does not retain the view. */
    static Predicate<Latest> including(Registry other) {
      long version = other.version();
      Digest digest = other.digest();
      return it -> it.registry.version() >= version || it.registry.digest().equals(digest);
    }
  }

  public WatchFeed(Leader leader) {
    this.leader = leader;
  }

  /** Has changes remembered from now on, so that another master's clients can resume here. */
  public static void prepare(LeaderElector elector) {
    ElectorView.of(elector).copy().latest().keepRecentKeys();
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
  @Nullable Latest await(Predicate<Latest> wanted, long until) throws InterruptedException {
    LatestRegistry latest = copy().latest();
    while (!closed) {
      State seen = latest.state().orElse(null);
      Latest now = seen == null ? null : Latest.of(seen);
      long left = until - System.nanoTime();
      if ((now != null && wanted.test(now)) || left <= 0) {
        return now;
      } else if (latest.isClosed()) {
        break;
      }
      copy().refresh(Duration.ZERO);
      latest.await(
          () -> closed || latest.state().orElse(null) != seen,
          Duration.ofNanos(Math.min(left, REFRESH_NANOS)));
    }
    return null;
  }

  /**
   * See {@link LatestRegistry#keysSince}. Ignores the position's epoch, which a reader may see rise
   * before the next commit.
   */
  Optional<List<RecordKey>> since(String position) {
    String[] parts = position.split(":", -1);
    String registry = parts[0].equals(NO_ID) ? "" : parts[0];
    return copy().latest().keysSince(registry, Long.parseLong(parts[2]), Digest.parse(parts[3]));
  }

  /** See {@link LostPosition#wasUndone}. */
  boolean hasUndone(LostPosition position, Latest now) throws InterruptedException {
    return position.wasUndone(elector(), now);
  }

  /** How old this master's records may be. */
  long ageMillis() {
    return elector().lastCopy().orElseThrow().age().toMillis();
  }

  /** Ends all streams, so that the server need not wait for them. */
  @Override
  public synchronized void close() {
    closed = true;
    leader.elector().ifPresent(attached -> copy().latest().wakeAll());
    streams.forEach(Runnable::run);
  }

  private LocalCopy copy() {
    return ElectorView.of(elector()).copy();
  }

  private LeaderElector elector() {
    return leader
        .elector()
        .orElseThrow(() -> RequestException.plain(503, "this master is starting; try again"));
  }
}
