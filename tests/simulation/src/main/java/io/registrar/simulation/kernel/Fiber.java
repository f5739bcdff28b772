package io.registrar.simulation.kernel;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A {@link Thread} that the scheduler runs. The product takes it for a platform thread. */
public final class Fiber {
  private static @Nullable Fiber running;

  public final long id;

  final Scheduler scheduler;
  final VirtualProcess process;
  final Thread thread;

  /** While this is above zero, no other thread runs unless this one blocks. */
  int atomic;

  private final Threads.Coroutine coroutine;
  private final Alarms.Alarm timeout = new Alarms.Alarm(this::wake);
  private final List<Fiber> joiners = new ArrayList<>(0);
  private boolean blocked;
  private boolean permit;

  Fiber(VirtualProcess process, Thread thread) {
    this.scheduler = process.scheduler;
    this.process = process;
    this.thread = thread;
    this.id = ++scheduler.fibers;
    this.coroutine = scheduler.threads.bind(thread, this, scheduler.random, this::ended);
  }

  /** Null on a real thread, such as the JVM's own. */
  public static @Nullable Fiber current() {
    Fiber fiber = running;
    return fiber != null && fiber.thread == Thread.currentThread() ? fiber : null;
  }

  void resume() {
    running = this;
    coroutine.resume();
    running = null;
  }

  private void ended() {
    process.fibers.remove(this);
    joiners.forEach(Fiber::wake);
  }

  public Thread.State state() {
    if (coroutine.isDone()) {
      return Thread.State.TERMINATED;
    }
    return blocked ? Thread.State.WAITING : Thread.State.RUNNABLE;
  }

  public StackTraceElement[] stack() {
    return coroutine.stack();
  }

  /** Starts another thread in this one's process. */
  public void start(Thread another) {
    process.start(another);
  }

  public long nanoTime() {
    return process.nanoTime(readClock());
  }

  /** The wall clock's nanoseconds since this second. */
  public long wallNanosSince(long second) {
    return (Scheduler.EPOCH_SECOND - second) * 1_000_000_000 + readClock() + process.wallSkew;
  }

  /** Time moves a little, or a loop that waits for the clock would never end. */
  private long readClock() {
    scheduler.now += atomic > 0 ? 0 : 50;
    return scheduler.now;
  }

  /** May return early. */
  public void block(long nanos) {
    blocked = true;
    scheduler.set(timeout, nanos);
    coroutine.suspend();
    scheduler.alarms.cancel(timeout);
  }

  void wake() {
    if (blocked) {
      blocked = false;
      scheduler.runnable.add(this);
    }
  }

  public void park(long nanos) {
    if (!permit && !thread.isInterrupted()) {
      block(process.trueLength(nanos));
    }
    permit = false;
  }

  public void unpark() {
    permit = true;
    wake();
  }

  /** Waits until the condition holds, which is tested at each {@link #wake}, or time is up. */
  public void await(BooleanSupplier done, long nanos) throws InterruptedException {
    long length = process.trueLength(nanos);
    long start = scheduler.now;
    while (!done.getAsBoolean()) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      } else if (scheduler.now - start >= length) {
        return;
      }
      block(length - (scheduler.now - start));
    }
  }

  public void join(Fiber other, long nanos) throws InterruptedException {
    other.joiners.add(this);
    await(other.coroutine::isDone, nanos);
  }

  void maySwitch() {
    if (atomic == 0 && --scheduler.untilSwitch < 0) {
      scheduler.untilSwitch = scheduler.random.nextInt(2 * scheduler.switchOneIn);
      boolean holds = scheduler.longestHold > 0 && scheduler.random.nextInt(10) == 0;
      long end = scheduler.now + (holds ? scheduler.between(10_000, scheduler.longestHold) : 0);
      do {
        block(end - scheduler.now);
      } while (scheduler.now < end);
    }
  }
}
