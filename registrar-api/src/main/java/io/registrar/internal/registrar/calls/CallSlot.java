package io.registrar.internal.registrar.calls;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A thread notes here which foreign call it is making, so that the {@link CallWatcher} can time the
 * call. A foreign call runs code that may block, such as the storage's or the embedder's. Noting a
 * call takes no lock and reads no clock. One thread at a time may enter and leave.
 *
 * <p>Each call ends in exactly one way: either it returns, or another thread first gives it up,
 * that is, stops waiting for it. If a call returns after it was given up, {@link #leave} throws
 * {@link GivenUp}. The calling thread must then touch no shared state, because another thread has
 * taken over.
 */
public final class CallSlot implements AutoCloseable {
  private static final long IDLE = 0;

  private final CallWatcher watcher;
  final long period;

  /**
   * Whether another thread waits for this slot's calls, and gives up a call whose verdict is {@link
   * CallVerdict#GIVE_UP}. Only {@link #awaitNoLonger} changes it.
   */
  private volatile boolean awaited;

  // The running call's number, negated once the call is given up. Writing this field makes the
  // fields below visible to other threads.
  private final AtomicLong running = new AtomicLong(IDLE);

  /** The number of the latest call, counted from 1; 0 before the first. */
  private long calls;

  private CallSite place = CallSite.OPERATION;

  /**
   * The thread that runs the latest call. Another thread may have called {@code enter} on its
   * behalf.
   */
  private Thread thread = Thread.currentThread();

  /** The latest call's timeout; zero if it must not block. */
  private Duration allowed = Duration.ZERO;

  /**
   * The call that was running when the watcher last checked this slot, and may have returned since;
   * null if none ran. Only the watcher's timer writes this field and the next.
   */
  private volatile @Nullable ForeignCall seen;

  /** Whether the verdict of the watcher's last check was {@link CallVerdict#GIVE_UP}. */
  private volatile boolean overdue;

  /**
   * The call was given up. Another thread has taken over, and answers everyone who was waiting for
   * the calling thread.
   */
  public static final class GivenUp extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  CallSlot(CallWatcher watcher, long period, boolean awaited) {
    this.watcher = watcher;
    this.period = period;
    this.awaited = awaited;
  }

  /** Begins a call that runs on this thread and is expected not to block. */
  public void enter(CallSite place) {
    enter(place, Thread.currentThread(), Duration.ZERO);
  }

  /** Begins a call that has a timeout. */
  public void enter(CallSite place, Thread thread, Duration allowed) {
    this.place = place;
    this.thread = thread;
    this.allowed = allowed;
    running.setRelease(++calls);
  }

  /**
   * Ends the call. If another thread could give the call up at the same moment, a compare-and-set
   * decides which of the two wins. All other calls avoid the cost of that memory fence.
   *
   * @throws GivenUp if the call was given up first
   */
  public void leave() {
    boolean contested = awaited && (place == CallSite.STORAGE || watcher.hasLimit());
    if (!contested) {
      running.setRelease(IDLE);
    } else if (!running.compareAndSet(calls, IDLE)) {
      close();
      throw new GivenUp();
    }
  }

  /** The call whose verdict is {@link CallVerdict#GIVE_UP}, if it still runs. */
  public @Nullable ForeignCall overdue() {
    ForeignCall call = seen;
    return overdue && call != null && call.reported() && call.number() == running.get()
        ? call
        : null;
  }

  /**
   * Gives the call up, or returns false if it has returned meanwhile. The watcher goes on watching
   * a call that was given up until that call returns.
   */
  public boolean giveUp(ForeignCall call) {
    return running.compareAndSet(call.number(), -call.number());
  }

  /**
   * Notes that the {@link HangGuard} has stopped waiting for this slot's calls. Unlike {@link
   * #giveUp}, this does not make {@link #leave} throw: the guard tells the calling thread through a
   * flag of its own.
   */
  void awaitNoLonger() {
    awaited = false;
  }

  public boolean isGivenUp() {
    return running.get() < 0;
  }

  public boolean isBlocked() {
    ForeignCall call = call();
    return call != null && call.reported();
  }

  /** For how long the running call has lasted; zero if there is none. */
  public long lastedMillis() {
    ForeignCall call = call();
    return call == null ? 0 : call.lasted().toMillis();
  }

  /** The running call, if the watcher has seen it. */
  @Nullable ForeignCall call() {
    ForeignCall call = seen;
    return call != null && call.number() == Math.abs(running.get()) ? call : null;
  }

  boolean isAwaited() {
    return awaited && !isGivenUp();
  }

  /**
   * Returns the running call, or null if there is none, with the time since the watcher's last
   * check added to its duration. A call that the watcher sees for the first time has a duration of
   * zero.
   */
  @Nullable ForeignCall after(Duration passed) {
    ForeignCall same = call();
    if (same != null) {
      return same.after(passed);
    }
    long number = Math.abs(running.get());
    return number == IDLE
        ? null
        : new ForeignCall(number, place, thread, allowed, Duration.ZERO, false);
  }

  void note(@Nullable ForeignCall call, CallVerdict verdict) {
    overdue = verdict == CallVerdict.GIVE_UP;
    seen = call == null || verdict == CallVerdict.FINE ? call : call.asReported();
  }

  /** Makes the watcher stop checking this slot. */
  @Override
  public void close() {
    watcher.slots.remove(this);
  }
}
