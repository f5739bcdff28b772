package io.registrar.simulation.kernel;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * What rewritten classes call; {@code Redirects} says in place of what. Outside a simulation, the
 * clocks are the real ones and monitors do nothing.
 */
public final class Hooks {
  private Hooks() {}

  private static Fiber me() {
    return Objects.requireNonNull(Fiber.current(), "only a simulated thread may do this");
  }

  public static long nanoTime() {
    Fiber me = Fiber.current();
    return me == null ? System.nanoTime() : me.nanoTime();
  }

  public static long currentTimeMillis() {
    Fiber me = Fiber.current();
    return me == null ? System.currentTimeMillis() : me.wallNanosSince(0) / 1_000_000;
  }

  /** Fixes the order of {@code Set.of} and {@code Map.of}. */
  public static long getRandomSeedForDumping() {
    return 1;
  }

  public static UUID randomUUID() {
    return new UUID(randomLong(), randomLong());
  }

  /** A class's initializer runs in only one seed, so it must not draw from that seed's numbers. */
  public static long randomLong() {
    Fiber me = Fiber.current();
    return me == null || me.atomic > 0 ? 1 : me.scheduler.random.nextLong();
  }

  /** The JDK's has a cleaner, which would keep each killed process in the heap. */
  public static ExecutorService newSingleThreadExecutor(ThreadFactory threads) {
    return Executors.newFixedThreadPool(1, threads);
  }

  /** Comes before a call that the simulation does not control. */
  public static void refuse() {
    throw new AssertionError("the simulation cannot run this class; see Redirects.NOT_RUN");
  }

  public static void maySwitch() {
    Fiber me = Fiber.current();
    if (me != null) {
      me.maySwitch();
    }
  }

  public static void beginAtomic() {
    Fiber me = Fiber.current();
    if (me != null) {
      me.atomic++;
    }
  }

  public static void endAtomic() {
    Fiber me = Fiber.current();
    if (me != null) {
      me.atomic--;
    }
  }

  public static void enter(Object lock) {
    Fiber me = Fiber.current();
    if (me != null) {
      me.scheduler.monitors.of(lock).enter(me, 1);
    }
  }

  public static void exit(Object lock) {
    Fiber me = Fiber.current();
    if (me != null) {
      me.scheduler.monitors.of(lock).exit(me, 1);
    }
  }

  public static boolean holdsLock(Object lock) {
    return me().scheduler.monitors.isHeld(lock, me());
  }

  public static void waitOn(Object lock) throws InterruptedException {
    waitOn(lock, 0);
  }

  public static void waitOn(Object lock, long millis) throws InterruptedException {
    me().scheduler.monitors.of(lock).await(me(), nanosOrForEver(millis));
  }

  public static void timedWait(TimeUnit unit, Object lock, long time) throws InterruptedException {
    if (time > 0) {
      me().scheduler.monitors.of(lock).await(me(), unit.toNanos(time));
    }
  }

  public static void notifyOn(Object lock) {
    me().scheduler.monitors.of(lock).signal(1);
  }

  public static void notifyAllOn(Object lock) {
    me().scheduler.monitors.of(lock).signal(Integer.MAX_VALUE);
  }

  /** The JDK would use the common pool, which belongs to no process. */
  public static <T> CompletableFuture<T> completeOnTimeout(
      CompletableFuture<T> future, T value, long time, TimeUnit unit) {
    delayedExecutor(time, unit).execute(() -> future.complete(value));
    return future;
  }

  public static Executor delayedExecutor(long time, TimeUnit unit) {
    VirtualProcess process = me().process;
    return task ->
        process.scheduler.after(
            unit.toNanos(time), () -> process.start(new Thread(task, "delayed")));
  }

  /** As {@code wait} and {@code join} read a timeout. */
  public static long nanosOrForEver(long millis) {
    if (millis < 0) {
      throw new IllegalArgumentException("timeout value is negative");
    }
    return millis == 0 ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(millis);
  }

  /** This process's value of a static field. A copy of the class's initializer makes it. */
  public static Object getOwn(Class<?> owner, String field) throws ReflectiveOperationException {
    Map<String, Object> statics = me().process.statics;
    if (!statics.containsKey(field)) {
      Method initializer = owner.getDeclaredMethod("initializeProcess");
      initializer.setAccessible(true);
      beginAtomic();
      initializer.invoke(null);
      endAtomic();
    }
    return Objects.requireNonNull(statics.get(field), field);
  }

  public static void setOwn(Object value, String field) {
    me().process.statics.put(field, value);
  }
}
