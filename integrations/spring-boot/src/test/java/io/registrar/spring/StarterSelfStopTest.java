package io.registrar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.registrar.Registrar;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.LeaderListener;
import io.registrar.tck.fault.ChildJvm;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.springframework.context.SmartLifecycle;

/** A listener bean stops its own application. */
@Tag("slow")
class StarterSelfStopTest {
  private static final String DESTROYED = "destroyed when ENDED";

  /** Each case waits for the listeners' limit, so all begin before the first is checked. */
  @TestFactory
  List<DynamicTest> theTermEndsBeforeTheBeansDo() throws IOException {
    String interrupted = "closed, interrupted";
    return List.of(
        exitWithAStatus(),
        begin("startLeading", app -> registrar -> app.close(), interrupted),
        begin(
            "a periodic task",
            app -> LeaderListener.every(Duration.ofHours(1), registrar -> app.close()),
            interrupted),
        begin("stopLeading", ClosesAtTheEnd::new, "closed"),
        begin("while a run holds a lock", app -> registrar -> closeInMidRun(app), interrupted));
  }

  @Test
  void anOperationIsStillRefusedTheWait() {
    List<String> steps = new CopyOnWriteArrayList<>();
    SelfStoppingApplication.start(
        steps::add,
        app ->
            registrar -> {
              try (LeaderElector elector = app.context().getBean(LeaderElector.class)) {
                registrar
                    .applyAndWait(
                        edit -> {
                          app.close();
                          return elector.registrar().isPresent();
                        })
                    .result();
              }
            });
    await().atMost(WebInstance.PATIENCE).until(() -> steps.contains("saved"));
    assertThat(steps).containsExactly("destroyed when LEADING", "closed", "saved");
  }

  private static DynamicTest begin(
      String name, Function<SelfStoppingApplication, LeaderListener> stopping, String last) {
    List<String> steps = new CopyOnWriteArrayList<>();
    SelfStoppingApplication.start(steps::add, stopping);
    return dynamicTest(
        name,
        () -> {
          await().atMost(WebInstance.PATIENCE).until(() -> steps.size() == 3);
          assertThat(steps).containsExactly("saved", DESTROYED, last);
        });
  }

  private static DynamicTest exitWithAStatus() throws IOException {
    ChildJvm worker = ChildJvm.start(SelfStoppingApplication.class, Duration.ofMinutes(3));
    return dynamicTest(
        "an exit with a status",
        () -> {
          try (worker) {
            assertThat(worker.await("step: ")).endsWith("saved");
            assertThat(worker.await("step: ")).endsWith(DESTROYED);
            assertThat(worker.awaitExit()).isEqualTo(7);
          }
        });
  }

  private static void closeInMidRun(SelfStoppingApplication app) {
    var wanted = new LockConfiguration(Instant.now(), "run", Duration.ofHours(1), Duration.ZERO);
    SimpleLock lock = app.context().getBean(LockProvider.class).lock(wanted).orElseThrow();
    app.context().getBeanFactory().registerSingleton("run", new EndsAfterTheDefaultPhase(lock));
    app.close();
  }

  private record ClosesAtTheEnd(SelfStoppingApplication app) implements LeaderListener {
    @Override
    public void startLeading(Registrar registrar) {
      app.context().getBean(LeaderElector.class).standDown();
    }

    @Override
    public void stopLeading(LeaderEnd why) {
      app.close();
    }
  }

  private record EndsAfterTheDefaultPhase(SimpleLock lock) implements SmartLifecycle {
    @Override
    public void start() {}

    @Override
    public void stop() {
      lock.unlock();
    }

    @Override
    public boolean isRunning() {
      return true;
    }

    @Override
    public int getPhase() {
      return DEFAULT_PHASE - 1;
    }
  }
}
