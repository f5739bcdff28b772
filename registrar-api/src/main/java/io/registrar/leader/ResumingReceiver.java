package io.registrar.leader;

import io.registrar.leader.internal.Resumption;
import io.registrar.spi.RecordKey;
import io.registrar.spi.support.Deadline;
import io.registrar.watch.Watch;
import io.registrar.watch.Watch.Update;
import io.registrar.watch.internal.LatestRegistry.State;
import io.registrar.watch.internal.Receiver;
import io.registrar.watch.internal.WatchPosition;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** Begins a watch at a client's position, and gives each update a position of its own. */
final class ResumingReceiver<V> implements Receiver<V> {
  private static final Duration POSITION_PERIOD = Duration.ofSeconds(5);

  private final LeaderElector elector;
  private final Optional<WatchPosition> seen;
  private final Consumer<Watch.Event<V>> listener;
  private final long askedAt = System.nanoTime();
  private final Deadline catchingUp = Deadline.after(Resumption.CATCHES_UP_WITHIN);
  private Deadline positionDue = Deadline.after(POSITION_PERIOD);
  private boolean reset;
  private boolean wentBack;

  ResumingReceiver(
      LeaderElector elector, Optional<WatchPosition> seen, Consumer<Watch.Event<V>> listener) {
    this.elector = elector;
    this.seen = seen;
    this.listener = Objects.requireNonNull(listener, "listener");
  }

  @Override
  public boolean mayBeginAt(State first) {
    return first.registry().version() >= seen.map(WatchPosition::version).orElse(0L)
        || catchingUp.hasPassed();
  }

  /** A listener that threw during a reset may have dropped its records, so the reset repeats. */
  @Override
  public Optional<List<RecordKey>> missedUntil(State first) throws InterruptedException {
    Resumption how = Resumption.of(elector, seen, first, askedAt);
    reset |= how.missed().isEmpty();
    wentBack |= how.wentBack();
    return reset ? Optional.empty() : how.missed();
  }

  @Override
  public void receive(State now, Update<V> update, boolean news) {
    if (news || positionDue.hasPassed()) {
      var whole = new Update<>(update.registry(), update.changes(), wentBack || update.wentBack());
      listener.accept(new Watch.Event<>(whole, WatchPosition.of(now).toString(), reset));
      positionDue = Deadline.after(POSITION_PERIOD);
      reset = false;
      wentBack = false;
    }
  }
}
