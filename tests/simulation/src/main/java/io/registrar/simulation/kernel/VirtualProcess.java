package io.registrar.simulation.kernel;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Threads that share clocks, and stop together. A new thread joins the process of its starter. */
public final class VirtualProcess {
  private static final long MILLION = 1_000_000;

  public final String name;

  /** How far its wall clock is ahead. */
  public long wallSkew;

  /** What its monotonic clock showed at the simulation's start. */
  public long nanoOffset;

  /** By how many parts in a million its monotonic clock is fast. */
  public long drift;

  /** Its own values of the product's static fields that hold a process's state. */
  final Map<String, Object> statics = new HashMap<>();

  final Scheduler scheduler;
  final List<Fiber> fibers = new ArrayList<>();

  /** The fibers that would run if it were not paused. */
  final List<Fiber> held = new ArrayList<>();

  boolean paused;
  private boolean dead;

  public VirtualProcess(Scheduler scheduler, String name) {
    this.scheduler = scheduler;
    this.name = name;
  }

  /** Null in an alarm's action, and outside a simulation. */
  public static @Nullable VirtualProcess current() {
    Fiber me = Fiber.current();
    return me == null ? null : me.process;
  }

  long nanoTime(long now) {
    return now + now * drift / MILLION + nanoOffset;
  }

  /** The true time in which its monotonic clock advances by so much. */
  long trueLength(long nanos) {
    return drift == 0 || nanos > Long.MAX_VALUE / MILLION
        ? nanos
        : nanos * MILLION / (MILLION + drift) + 1;
  }

  public Thread start(Thread thread) {
    if (!dead) {
      Fiber fiber = new Fiber(this, thread);
      fibers.add(fiber);
      scheduler.runnable.add(fiber);
    }
    return thread;
  }

  public List<Thread> threads() {
    return fibers.stream().map(it -> it.thread).toList();
  }

  public void pause() {
    paused = true;
  }

  public void resume() {
    if (!dead) {
      paused = false;
      scheduler.runnable.addAll(held);
      held.clear();
    }
  }

  /** No thread of it runs again, not even a {@code finally}. */
  public void kill() {
    paused = true;
    dead = true;
    scheduler.monitors.releaseAll(this);
  }
}
