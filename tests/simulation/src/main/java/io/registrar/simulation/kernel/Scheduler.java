package io.registrar.simulation.kernel;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Runs threads one at a time on the caller's thread, in an order that the seed decides. When none
 * can run, time jumps to the next alarm. Times are nanoseconds since the start.
 */
public final class Scheduler {
  /** The true wall clock at the start. It lies after the time of every real file. */
  public static final long EPOCH_SECOND = 2_200_000_000L;

  /** A wait this long needs no alarm. */
  private static final long FOR_EVER = Long.MAX_VALUE / 4;

  public final SplittableRandom random;

  final Threads threads;
  final Monitors monitors = new Monitors();
  final List<Fiber> runnable = new ArrayList<>();
  final Alarms alarms = new Alarms();
  long now;
  long fibers;
  int switchOneIn = 1000;
  int untilSwitch;
  long longestHold;

  private long steps;
  private long hash;
  private boolean stopped;

  public Scheduler(long seed, Threads threads) {
    this.random = new SplittableRandom(seed);
    this.threads = threads;
  }

  /**
   * @param oneIn one in so many accesses to locks, volatile fields and concurrent classes switches
   * @param hold one in ten switches holds its thread up for at most this long
   */
  public void switching(int oneIn, long hold) {
    switchOneIn = oneIn;
    longestHold = hold;
  }

  public long now() {
    return now;
  }

  public long steps() {
    return steps;
  }

  /** Of every step's thread and time, and of all that was {@linkplain #mix mixed in}. */
  public long hash() {
    return hash;
  }

  public void mix(long event) {
    hash = Long.rotateLeft((hash ^ event) * 0x9E3779B97F4A7C15L, 29);
  }

  /** A time of which each order of magnitude is equally likely. */
  public long between(long least, long most) {
    return (long) (least * StrictMath.pow((double) most / least, random.nextDouble()));
  }

  /** Runs an action between two steps, on no thread. It must not block. */
  public void after(long delay, Runnable action) {
    set(new Alarms.Alarm(action), delay);
  }

  void set(Alarms.Alarm alarm, long delay) {
    if (delay < FOR_EVER) {
      alarms.set(alarm, now + Math.max(0, delay));
    }
  }

  public void stop() {
    stopped = true;
  }

  /** Returns when stopped, or when nothing can ever happen again. */
  public void run() {
    while (!stopped && (!runnable.isEmpty() || alarms.nextAt() < Long.MAX_VALUE)) {
      if (runnable.isEmpty() || alarms.nextAt() <= now) {
        Alarms.Alarm due = alarms.takeNext();
        now = Math.max(now, due.at);
        due.action.run();
      } else {
        Collections.swap(runnable, random.nextInt(runnable.size()), runnable.size() - 1);
        step(runnable.remove(runnable.size() - 1));
      }
    }
  }

  private void step(Fiber next) {
    if (next.process.paused) {
      next.process.held.add(next);
    } else {
      now += 1_000 + random.nextInt(20_000);
      steps++;
      mix(next.id + (now << 20));
      next.resume();
    }
  }
}
