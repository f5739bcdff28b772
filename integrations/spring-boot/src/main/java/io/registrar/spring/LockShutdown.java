package io.registrar.spring;

import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;

/**
 * Lets the runs that hold a lock end before the elector stands down. A run may end only when it
 * hears of the shutdown, so Spring goes on telling the application meanwhile, and waits only before
 * it stops what a run may need.
 *
 * <p>This class names no type of ShedLock, which may be absent.
 */
final class LockShutdown implements ApplicationListener<ContextClosedEvent>, SmartLifecycle {
  /** Boot 3 and Boot 4 keep this number in different classes. */
  private static final int WEB_SERVER_DRAINS = DEFAULT_PHASE - 1024;

  private final ApplicationContext context;
  private final BooleanSupplier stopGranting;
  private final Runnable awaitRuns;
  private volatile @Nullable CompletableFuture<Void> standingDown;

  /**
   * @param stopGranting returns whether any run still holds a lock, and does not block
   */
  LockShutdown(ApplicationContext context, BooleanSupplier stopGranting, Runnable awaitRuns) {
    this.context = context;
    this.stopGranting = stopGranting;
    this.awaitRuns = awaitRuns;
  }

  /** Stands down now if no run holds a lock, and otherwise in the background, after the runs. */
  static void standDown(ApplicationContext context, Runnable standDown) {
    LockShutdown locks = context.getBeanProvider(LockShutdown.class).getIfAvailable();
    if (locks == null || !locks.stopGranting.getAsBoolean()) {
      standDown.run();
    } else {
      Runnable afterRuns =
          () -> {
            locks.awaitRuns.run();
            standDown.run();
          };
      locks.standingDown =
          CompletableFuture.runAsync(
              afterRuns, task -> new Thread(task, "registrar-stand-down").start());
    }
  }

  @Override
  public void onApplicationEvent(ContextClosedEvent event) {
    if (event.getApplicationContext() == context) {
      var unused = stopGranting.getAsBoolean(); // the wait begins when the elector is to stop
    }
  }

  /**
   * A wait holds back every later phase, even a wait for a callback. So it comes after the default
   * phase, but before the web server stops, and before clients such as that of Redis do.
   */
  @Override
  public int getPhase() {
    return WEB_SERVER_DRAINS + 1;
  }

  @Override
  public void start() {}

  @Override
  public boolean isRunning() {
    return standingDown != null;
  }

  /** Blocks, because Spring stops waiting for a callback when the time of a phase is up. */
  @Override
  public void stop() {
    CompletableFuture<Void> begun = standingDown;
    standingDown = null;
    if (begun != null) {
      begun.join();
    }
  }
}
