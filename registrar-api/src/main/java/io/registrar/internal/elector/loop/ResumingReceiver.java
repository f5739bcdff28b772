package io.registrar.internal.elector.loop;

import io.registrar.internal.elector.view.ElectorView;
import io.registrar.internal.elector.view.Resumption;
import io.registrar.internal.registrar.watch.LatestRegistry.State;
import io.registrar.internal.registrar.watch.Receiver;
import io.registrar.internal.registrar.watch.WatchPosition;
import io.registrar.spi.RecordKey;
import io.registrar.spi.support.Deadline;
import io.registrar.watch.Watch;
import io.registrar.watch.Watch.Update;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** Begins a watch at a client's position, and gives each update a position of its own. */
final class ResumingReceiver<V> implements Receiver<V> {
  private static final Duration POSITION_PERIOD = Duration.ofSeconds(5);
  private static final Duration JUDGEMENT_PERIOD = Duration.ofSeconds(1);

  private final ElectorView elector;
  private final Optional<WatchPosition> seen;
  private final Consumer<Watch.Event<V>> listener;
  private final long askedAt = System.nanoTime();

  /** From this moment, a state that is older than the client's position is judged too. */
  private Deadline judgementDue = Deadline.after(Resumption.CATCHES_UP_WITHIN);

  /** From this moment, an update is passed on even without news, for the sake of its position. */
  private Deadline positionDue = Deadline.after(POSITION_PERIOD);

  /** The keys that the client has missed. Empty if it needs a reset, and after the first event. */
  private Optional<List<RecordKey>> missed = Optional.empty();

  /** Whether the next event is a reset. Cleared only once the listener has returned from it. */
  private boolean reset;

  /** Whether a judgement has found a rollback that the listener has yet to take. */
  private boolean wentBack;

  /** Whether the last judgement found this master behind the client, and no rollback is known. */
  private volatile boolean behind;

  ResumingReceiver(
      ElectorView elector, Optional<WatchPosition> seen, Consumer<Watch.Event<V>> listener) {
    this.elector = elector;
    this.seen = seen;
    this.listener = Objects.requireNonNull(listener, "listener");
  }

  @Override
  public boolean mayBeginAt(State first) {
    return first.registry().version() >= seen.map(WatchPosition::version).orElse(0L)
        || judgementDue.hasPassed();
  }

  /**
   * Whether the watch can start at this state. A lagging master is checked again even if its state
   * is unchanged, because reaching the storage may reveal a rollback.
   */
  @Override
  public boolean beginsAt(State first) throws InterruptedException {
    Resumption how = Resumption.of(elector, seen, first, askedAt);
    wentBack |= how.wentBack();
    behind = how.isBehind() && !wentBack;
    if (behind) {
      judgementDue = Deadline.after(JUDGEMENT_PERIOD);
      return false;
    }
    // A listener that threw during a reset may have dropped its records, so the reset repeats.
    reset |= how.missed().isEmpty();
    missed = reset ? Optional.empty() : how.missed();
    return true;
  }

  @Override
  public Optional<List<RecordKey>> missed() {
    return missed;
  }

  /** Why the listener is not served, given why the master's copy is stale. For any thread. */
  String trouble(String whyStale) {
    if (!behind) {
      return whyStale;
    }
    return "this master is behind the client's position"
        + (whyStale.isEmpty() ? "" : " (" + whyStale + ")")
        + "; wait until it has caught up, or resume at another master";
  }

  @Override
  public void receive(State now, Update<V> update, boolean news) {
    if (news || positionDue.hasPassed()) {
      var whole = new Update<>(update.registry(), update.changes(), wentBack || update.wentBack());
      listener.accept(new Watch.Event<>(whole, WatchPosition.of(now).toString(), reset));
      positionDue = Deadline.after(POSITION_PERIOD);
      reset = false;
      wentBack = false;
      missed = Optional.empty(); // up to 50,000 keys, which the watch would keep for its whole life
    }
  }
}
