package io.registrar.leader;

import io.registrar.RegistrarObserver;
import io.registrar.internal.outcome.LoggedObserver;
import io.registrar.watch.Watch;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Passes a registrar's events to observers that may come and go. Thread-safe. */
final class Observers implements RegistrarObserver {
  private final List<RegistrarObserver> all = new CopyOnWriteArrayList<>();
  private Consumer<RegistrarObserver> lastRecovery = observer -> {};

  /** Adds an observer, and tells it of the last recovery, which it may have missed. */
  synchronized Watch add(RegistrarObserver told) {
    RegistrarObserver observer = LoggedObserver.of(told);
    lastRecovery.accept(observer);
    all.add(observer);
    return () -> all.remove(observer);
  }

  @Override
  public synchronized void recovered(Duration fetch, long records, long bytes) {
    lastRecovery = observer -> observer.recovered(fetch, records, bytes);
    all.forEach(lastRecovery);
  }

  @Override
  public void answered(BatchReport report) {
    all.forEach(observer -> observer.answered(report));
  }

  @Override
  public void failed(Failure failure, int operations) {
    all.forEach(observer -> observer.failed(failure, operations));
  }
}
