package java.lang;

import io.registrar.simulation.kernel.Fiber;
import io.registrar.simulation.kernel.Hooks;
import io.registrar.simulation.kernel.Threads;
import java.util.random.RandomGenerator;
import jdk.internal.misc.InnocuousThread;
import jdk.internal.misc.Unsafe;
import jdk.internal.misc.VM;
import jdk.internal.vm.Continuation;
import jdk.internal.vm.ContinuationScope;
import jdk.internal.vm.annotation.ChangesCurrentThread;

/**
 * All that depends on the internals of JDK 25, which compiles this file before a simulation. The
 * rewritten JDK calls it in place of its native methods; on a real thread each does the usual. The
 * rewriter has given {@link Thread} the field {@code fiber}.
 */
public final class ThreadHooks implements Threads {
  public ThreadHooks() {}

  @Override
  public Coroutine bind(Thread thread, Fiber fiber, RandomGenerator random, Runnable atEnd) {
    thread.fiber = fiber;
    thread.threadLocalRandomSeed = random.nextLong();
    thread.threadLocalRandomProbe = random.nextInt() | 1;
    thread.threadLocalRandomSecondarySeed = thread.threadLocalRandomProbe;
    return new Continued(thread, atEnd);
  }

  private static final class Continued extends Continuation implements Coroutine {
    private static final ContinuationScope SCOPE = new ContinuationScope("simulation");

    private final Thread thread;

    Continued(Thread thread, Runnable atEnd) {
      super(SCOPE, () -> live(thread, atEnd));
      this.thread = thread;
    }

    private static void live(Thread thread, Runnable atEnd) {
      try {
        thread.run();
      } catch (Throwable e) {
        thread.dispatchUncaughtException(e);
      }
      thread.exit();
      atEnd.run();
    }

    @Override
    @ChangesCurrentThread
    public void resume() {
      Thread carrier = Thread.currentCarrierThread();
      carrier.setCurrentThread(thread);
      try {
        run();
      } finally {
        carrier.setCurrentThread(carrier);
      }
    }

    @Override
    public void suspend() {
      Continuation.yield(SCOPE);
    }

    @Override
    public StackTraceElement[] stack() {
      return getStackTrace();
    }
  }

  public static long getNanoTimeAdjustment(long second) {
    Fiber me = Fiber.current();
    return me == null ? VM.getNanoTimeAdjustment(second) : me.wallNanosSince(second);
  }

  /** {@code ThreadLocalRandom} mixes this in. */
  public static long threadId(Thread thread) {
    return thread.fiber instanceof Fiber fiber ? fiber.id : thread.threadId();
  }

  public static void start0(Thread thread) {
    Fiber me = Fiber.current();
    if (me == null || thread instanceof InnocuousThread) {
      thread.start0();
    } else if (thread.fiber != null || thread.getName().startsWith("ForkJoinPool.commonPool")) {
      throw new IllegalThreadStateException("started twice, or in the common pool: " + thread);
    } else {
      me.start(thread);
    }
  }

  public static boolean alive(Thread thread) {
    return thread.fiber instanceof Fiber fiber
        ? fiber.state() != Thread.State.TERMINATED
        : thread.alive();
  }

  public static Thread.State threadState(Thread thread) {
    return thread.fiber instanceof Fiber fiber ? fiber.state() : thread.threadState();
  }

  public static StackTraceElement[] asyncGetStackTrace(Thread thread) {
    return thread.fiber instanceof Fiber fiber ? fiber.stack() : thread.asyncGetStackTrace();
  }

  public static void interrupt0(Thread thread) {
    if (thread.fiber instanceof Fiber fiber) {
      fiber.unpark();
    } else {
      thread.interrupt0();
    }
  }

  public static void unpark(Unsafe unsafe, Object thread) {
    if (thread != null && ((Thread) thread).fiber instanceof Fiber fiber) {
      fiber.unpark();
    } else {
      unsafe.unpark(thread);
    }
  }

  public static void park(Unsafe unsafe, boolean absolute, long time) {
    Fiber me = Fiber.current();
    if (me == null) {
      unsafe.park(absolute, time);
    } else if (absolute) {
      me.park((time - Hooks.currentTimeMillis()) * 1_000_000);
    } else {
      me.park(time == 0 ? Long.MAX_VALUE : time);
    }
  }

  public static void yield0() {
    Fiber me = Fiber.current();
    if (me == null) {
      Thread.yield0();
    } else {
      me.block(0);
    }
  }

  public static void sleepNanos0(long nanos) throws InterruptedException {
    Fiber me = Fiber.current();
    if (me == null) {
      Thread.sleepNanos0(nanos);
    } else {
      me.await(() -> false, nanos);
    }
  }

  public static void join(Thread thread, long millis) throws InterruptedException {
    if (thread.fiber instanceof Fiber fiber) {
      Fiber.current().join(fiber, Hooks.nanosOrForEver(millis));
    } else {
      thread.join(millis);
    }
  }
}
