package io.registrar.spring;

import io.registrar.internal.elector.view.StarterHooks;
import io.registrar.leader.LeaderElector;
import io.registrar.spring.internal.forward.WriteGate;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;

/**
 * The order in which an application stops: {@link #onApplicationEvent}, {@link #begin}, {@link
 * #handOver} and {@link #stop}. {@code docs/elector.md} has the limits. An instance exists only
 * with ShedLock, to wait for the runs that hold a lock; it names none of ShedLock's types.
 */
final class ApplicationStop implements ApplicationListener<ContextClosedEvent>, SmartLifecycle {
  /** Boot 3 and Boot 4 keep this number in different classes. */
  private static final int WEB_SERVER_DRAINS = DEFAULT_PHASE - 1024;

  private final ApplicationContext context;
  private final BooleanSupplier stopGranting;
  private final Runnable awaitRuns;
  private volatile @Nullable CompletableFuture<Void> standingDown;

  /**
   * @param stopGranting returns whether any run still holds a lock, and does not block
   */
  ApplicationStop(ApplicationContext context, BooleanSupplier stopGranting, Runnable awaitRuns) {
    this.context = context;
    this.stopGranting = stopGranting;
    this.awaitRuns = awaitRuns;
  }

  /** In the default phase. A run may end only when Spring goes on, so this waits for none. */
  static void begin(ApplicationContext context, LeaderElector elector) {
    if (isCalledByListener(elector)) {
      context.getBean(ClosingListener.class).begin((ConfigurableApplicationContext) context);
    }
    ApplicationStop locks = context.getBeanProvider(ApplicationStop.class).getIfAvailable();
    if (locks == null || !locks.stopGranting.getAsBoolean()) {
      handOver(context, elector, () -> {});
    } else {
      locks.standingDown = onOwnThread(() -> handOver(context, elector, locks.awaitRuns));
    }
  }

  private static void handOver(
      ApplicationContext context, LeaderElector elector, Runnable awaitRuns) {
    awaitRuns.run();
    var gate = context.getBeanProvider(WriteGate.class); // only with forwarding
    if (gate.getIfAvailable() != null) {
      StarterHooks.of(elector).markEnding();
    }
    var closing = context.getBeanProvider(ClosingListener.class);
    closing.ifAvailable(ClosingListener::deferInterrupt);
    gate.ifAvailable(WriteGate::closeAndDrain);
    elector.standDown(); // on this thread, so that it refuses a caller inside an operation
    if (isCalledByListener(elector)) {
      // The other listeners still need their beans. The term gives up on this one after its limit.
      onOwnThread(elector::standDown).join();
    }
    closing.ifAvailable(ClosingListener::deferInterrupt);
    gate.ifAvailable(WriteGate::linger);
  }

  private static boolean isCalledByListener(LeaderElector elector) {
    return StarterHooks.of(elector).isCalledByListener();
  }

  private static CompletableFuture<Void> onOwnThread(Runnable steps) {
    return CompletableFuture.runAsync(
        steps, task -> new Thread(task, "registrar-stand-down").start());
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
      context.getBean(ClosingListener.class).deferInterrupt();
    }
  }
}
