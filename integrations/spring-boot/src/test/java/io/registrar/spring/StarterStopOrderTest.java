package io.registrar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Registrar;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.LeaderListener;
import io.registrar.watch.Watch;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;

/** The order and the limits of {@code docs/elector.md}, for work that never ends by itself. */
@Tag("slow")
class StarterStopOrderTest {
  private final Map<String, Long> steps = Collections.synchronizedMap(new LinkedHashMap<>());
  private final CompletableFuture<Boolean> never = new CompletableFuture<>();

  @Test
  void eachStepComesAfterTheLimitOfTheOneBefore() throws Exception {
    SpringApplication application = new SpringApplication(WebInstance.Application.class);
    application.addInitializers(this::addObservers);
    try (WebInstance app =
        new WebInstance(
            application.run(
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--registrar.storage=in_memory",
                "--registrar.forward.enabled=true",
                "--registrar.forward.hold=1ms",
                "--registrar.forward.linger=3s",
                "--spring.lifecycle.timeout-per-shutdown-phase=6s"))) {
      LeaderElector elector = app.elector();
      WebInstance.Endpoints endpoints = app.endpoints();
      LockProvider locks = app.context().getBean(LockProvider.class);
      assertThat(locks.lock(lock("running"))).isPresent();
      assertThat(elector.holdLead()).isPresent();
      new Thread(new FutureTask<>(() -> app.post("/late", ""))).start();
      await().atMost(WebInstance.PATIENCE).until(() -> endpoints.calls.get() == 1);
      elector.ended().thenRun(() -> note("elector ended"));

      Thread closing = new Thread(app::close);
      closing.start();
      awaitStep("default phase", () -> steps.containsKey("default phase"));
      assertThat(locks.lock(lock("new"))).isEmpty();
      awaitStep("writes refused", () -> app.post("/echo", "").statusCode() == 503);
      awaitStep(
          "holds refused",
          () -> {
            try (Watch hold = elector.holdLead().orElse(null)) {
              return hold == null;
            }
          });
      endpoints.released.countDown();
      closing.join();
    } finally {
      never.complete(true);
    }

    assertThat(steps.keySet())
        .containsExactly(
            "closed event",
            "default phase",
            "writes refused",
            "holds refused",
            "stopLeading",
            "elector ended",
            "web server's phase",
            "destroyed");
    // A step is seen late on a busy machine, but never early.
    Map.of(
            "writes refused",
            15L,
            "holds refused",
            21L,
            "stopLeading",
            36L,
            "elector ended",
            46L,
            "web server's phase",
            49L)
        .forEach(
            (step, sum) ->
                assertThat(
                        TimeUnit.NANOSECONDS.toSeconds(steps.get(step) - steps.get("closed event")))
                    .as(step)
                    .isBetween(sum, sum * 3 / 2));
  }

  private void addObservers(ConfigurableApplicationContext context) {
    var beans = (DefaultSingletonBeanRegistry) context.getBeanFactory();
    context.addApplicationListener(
        event -> {
          if (event instanceof ContextClosedEvent) {
            note("closed event");
          }
        });
    beans.registerSingleton("first", phase("default phase", SmartLifecycle.DEFAULT_PHASE));
    beans.registerSingleton(
        "later", phase("web server's phase", SmartLifecycle.DEFAULT_PHASE - 1024));
    beans.registerDisposableBean("last", () -> note("destroyed"));
    beans.registerSingleton(
        "listener",
        new LeaderListener() {
          @Override
          public void startLeading(Registrar registrar) {}

          @Override
          public void stopLeading(LeaderEnd why) {
            note("stopLeading");
            never.join();
          }
        });
  }

  private SmartLifecycle phase(String step, int phase) {
    return new SmartLifecycle() {
      @Override
      public void start() {}

      @Override
      public void stop() {
        note(step);
      }

      @Override
      public boolean isRunning() {
        return !steps.containsKey(step);
      }

      @Override
      public int getPhase() {
        return phase;
      }
    };
  }

  private void awaitStep(String step, Callable<Boolean> taken) {
    await(step).atMost(WebInstance.PATIENCE).until(taken);
    note(step);
  }

  private void note(String step) {
    steps.putIfAbsent(step, System.nanoTime());
  }

  private static LockConfiguration lock(String name) {
    return new LockConfiguration(Instant.now(), name, Duration.ofHours(1), Duration.ZERO);
  }
}
