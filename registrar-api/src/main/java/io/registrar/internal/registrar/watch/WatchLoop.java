package io.registrar.internal.registrar.watch;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.base.thread.SurvivingTask;
import io.registrar.internal.registrar.calls.CallSite;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.internal.registrar.watch.LatestRegistry.State;
import io.registrar.record.Records;
import io.registrar.spi.RecordKey;
import io.registrar.watch.Watch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread of one listener. It keeps the state that the listener has last seen and compares it
 * with the latest, so there is no queue.
 */
public final class WatchLoop<V> implements Watch {
  private static final Logger LOG = LoggerFactory.getLogger(WatchLoop.class);
  private static final Duration REFRESH_PERIOD = Duration.ofMillis(200);
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

  private final LatestRegistry latest;
  private final Runnable refresh;
  private final Supplier<String> whyStale;
  private final WatchedRecords<V> selection;
  private final Receiver<V> listener;
  private final ForeignCalls calls;
  private volatile boolean closed;
  private volatile boolean failing;

  // Confined to the thread.
  private @Nullable State seen;

  // A listener that failed may have applied some of these, even if they have changed back since.
  private List<RecordKey> undelivered = List.of();

  private WatchLoop(
      LatestRegistry latest,
      Runnable refresh,
      Supplier<String> whyStale,
      WatchedRecords<V> selection,
      Receiver<V> listener,
      ForeignCalls calls) {
    this.latest = latest;
    this.refresh = refresh;
    this.whyStale = whyStale;
    this.selection = selection;
    this.listener = listener;
    this.calls = calls;
  }

  /**
   * @param refresh called often while nothing changes; reads the storage if the state is too old
   * @param whyStale why the latest state does not advance; empty if it does
   */
  public static <V> Watch start(
      LatestRegistry latest,
      Runnable refresh,
      Supplier<String> whyStale,
      WatchedRecords<V> selection,
      Receiver<V> listener,
      ForeignCalls calls) {
    WatchLoop<V> loop = new WatchLoop<>(latest, refresh, whyStale, selection, listener, calls);
    Daemons.start("registrar-watch", SurvivingTask.loop(loop::run));
    return loop;
  }

  @Override
  public void close() {
    closed = true;
    latest.wakeAll();
  }

  @Override
  public Optional<String> trouble() {
    if (closed || latest.isClosed()) {
      return Optional.of("the watch has ended");
    }
    return Optional.of(failing ? "its listener keeps failing; the log says why" : whyStale.get())
        .filter(why -> !why.isEmpty());
  }

  private void run() {
    boolean last = false;
    while (!closed && !last) {
      last = latest.isClosed();
      try {
        step();
      } catch (InterruptedException e) { // a listener's own interrupt must not end its watch
        LOG.debug("a watch was interrupted, and goes on", e);
      }
    }
  }

  private void step() throws InterruptedException {
    try {
      State now = unseen();
      if (now != null && (seen != null || listener.beginsAt(now))) {
        deliver(now);
      } else {
        refresh.run();
      }
      failing = false;
    } catch (Throwable e) {
      if (!failing) {
        LOG.error("a watch's listener has failed; it gets the changes again until it succeeds", e);
      }
      calls.threw(CallSite.WATCH_LISTENER, e);
      failing = true;
      latest.await(() -> closed, RETRY_PAUSE);
    }
    latest.await(() -> closed || unseen() != null, REFRESH_PERIOD);
  }

  private @Nullable State unseen() {
    State before = seen;
    return latest
        .state()
        .filter(
            now -> before == null ? listener.mayBeginAt(now) : now.registry() != before.registry())
        .orElse(null);
  }

  private void deliver(State now) {
    State before = seen;
    Records from = before == null ? Records.EMPTY : before.registry().records();
    Records to = now.registry().records();
    Optional<List<RecordKey>> missed = before == null ? listener.missed() : Optional.empty();
    List<RecordKey> keys = new ArrayList<>(undelivered);
    if (missed.isPresent()) {
      missed.get().stream().filter(selection.includes()).forEach(keys::add);
    } else {
      selection.differences().apply(to, from).forEachRemaining(keys::add);
    }
    // Differences come in order and once each, and sorting all records would take most of a start.
    boolean inOrder = missed.isEmpty() && undelivered.isEmpty();
    undelivered = inOrder ? keys : List.copyOf(new TreeSet<>(keys));
    List<Change<V>> changes = selection.changes(undelivered, from, to);
    boolean wentBack = before != null && before.rollbacks() != now.rollbacks();
    if (!closed) {
      boolean news = before == null || wentBack || !changes.isEmpty();
      listener.receive(now, new Update<>(now.registry(), changes, wentBack), news);
    }
    undelivered = List.of();
    seen = now;
  }
}
