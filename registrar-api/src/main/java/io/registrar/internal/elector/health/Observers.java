package io.registrar.internal.elector.health;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.RegistrarObserver;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.internal.registrar.outcome.LoggedObserver;
import io.registrar.watch.Watch;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Passes a registrar's events to observers that may come and go. Thread-safe. */
public final class Observers implements RegistrarObserver {
  private final List<RegistrarObserver> all = new CopyOnWriteArrayList<>();
  private final ForeignCalls calls;

  /** Tells an observer of the last recovery; does nothing before the first. */
  @GuardedBy("this")
  private Consumer<RegistrarObserver> lastRecovery = observer -> {};

  public Observers(ForeignCalls calls) {
    this.calls = calls;
  }

  /**
   * Adds an observer, and tells it of the last recovery, which it may have missed. No observer is
   * called under the lock, so one that blocks holds up no other call.
   */
  public Watch add(RegistrarObserver told) {
    RegistrarObserver observer = LoggedObserver.of(told, calls);
    for (Consumer<RegistrarObserver> heard = null; ; ) {
      synchronized (this) {
        if (heard == lastRecovery) {
          all.add(observer);
          return () -> all.remove(observer);
        }
        heard = lastRecovery;
      }
      heard.accept(observer);
    }
  }

  @Override
  public void recovered(Duration fetch, long records, long bytes) {
    Consumer<RegistrarObserver> recovery = observer -> observer.recovered(fetch, records, bytes);
    List<RegistrarObserver> present;
    synchronized (this) {
      lastRecovery = recovery;
      present = List.copyOf(all);
    }
    present.forEach(recovery);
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
