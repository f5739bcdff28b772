package io.registrar.internal.registrar.calls;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Makes calls of code that is not ours, an embedder's or a storage's, in a watcher's sight. */
public final class ForeignCalls {
  public final CallWatcher watcher;
  private final LongSupplier period;

  /** For calls outside any master, which have no limit but their own. */
  public ForeignCalls() {
    this(
        new CallWatcher(
            new CallVerdict.Limits(ChronoUnit.FOREVER.getDuration(), Optional.empty()),
            () -> CallVerdict.Stage.TERM));
  }

  public ForeignCalls(CallWatcher watcher) {
    this(watcher, watcher.period::get);
  }

  private ForeignCalls(CallWatcher watcher, LongSupplier period) {
    this.watcher = watcher;
    this.period = period;
  }

  /** Begins a takeover. A call of the result belongs to that term, however late it is made. */
  public ForeignCalls forNewTerm() {
    long own = watcher.period.incrementAndGet();
    return new ForeignCalls(watcher, () -> own);
  }

  /** A slot for a thread that makes many calls. */
  public CallSlot slot() {
    return open(false);
  }

  /** A slot whose owner {@linkplain CallSlot#giveUp gives up} a call that is overdue. */
  public CallSlot awaitedSlot() {
    return open(true);
  }

  private CallSlot open(boolean awaited) {
    CallSlot slot = new CallSlot(watcher, period.getAsLong(), awaited);
    watcher.slots.add(slot);
    return slot;
  }

  /** Watches one call of this thread until the result is closed. */
  public CallSlot enter(CallSite place, Duration allowed) {
    CallSlot slot = slot();
    slot.enter(place, Thread.currentThread(), allowed);
    return slot;
  }

  /** Makes a call that must not block. What it throws is noted, and passed on. */
  public void run(CallSite place, Runnable call) {
    run(place, Duration.ZERO, call);
  }

  public void run(CallSite place, Duration allowed, Runnable call) {
    make(
        place,
        allowed,
        () -> {
          call.run();
          return true;
        });
  }

  /** Makes a call with a timeout. An unchecked exception is noted, and passed on. */
  public <T, X extends Exception> T make(
      CallSite place, Duration allowed, HangGuard.Call<T, X> call) throws X {
    try (CallSlot watched = enter(place, allowed)) {
      return call.make();
    } catch (RuntimeException | Error e) {
      threw(place, e);
      throw e;
    }
  }

  /** Notes a failure for the warnings. The caller logs it. */
  public void threw(CallSite place, Throwable failure) {
    watcher.reports.threw(place, failure);
  }

  /** As {@link #threw}, and names a periodic task in the warnings until {@link #forgetTask}. */
  public void taskFailed(Object task, Throwable failure) {
    watcher.reports.failedTasks.put(task, failure.getClass().getName());
    threw(CallSite.PERIODIC_TASK, failure);
  }

  public void forgetTask(Object task) {
    watcher.reports.failedTasks.remove(task);
  }
}
