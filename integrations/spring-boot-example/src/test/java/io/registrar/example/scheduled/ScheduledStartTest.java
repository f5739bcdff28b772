package io.registrar.example.scheduled;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.PostConstruct;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;

/** An application that asks for one lock at each step of its start. */
class ScheduledStartTest {
  @EnableAutoConfiguration
  static class Eager implements InitializingBean, SmartInitializingSingleton, CommandLineRunner {
    final List<String> ran = new ArrayList<>();
    private final LockProvider locks;
    private final String lateStep;

    Eager(LockProvider locks, Environment settings) {
      this.locks = locks;
      this.lateStep = settings.getRequiredProperty("step");
      ask("constructor");
    }

    @PostConstruct
    void constructed() {
      ask("constructed");
    }

    @Override
    public void afterPropertiesSet() {
      ask("properties");
    }

    @Override
    public void afterSingletonsInstantiated() {
      ask("singletons");
    }

    @EventListener(ContextRefreshedEvent.class)
    void refreshed() {
      askIfChosen("refreshed");
    }

    @Override
    public void run(String... arguments) {
      askIfChosen("runner");
    }

    @EventListener(ApplicationReadyEvent.class)
    void ready() {
      askIfChosen("ready");
    }

    private void askIfChosen(String step) {
      if (step.equals(lateStep)) {
        ask(step);
      }
    }

    private void ask(String step) {
      Runnable work = () -> ran.add(step);
      new DefaultLockingTaskExecutor(locks)
          .executeWithLock(work, new LockConfiguration(Instant.now(), "a", ofMinutes(10), ZERO));
    }
  }

  /** On the log, because the start itself waits for the lead of a registry in memory. */
  @ParameterizedTest
  @ValueSource(strings = {"refreshed", "runner", "ready"})
  void requestsBeforeTheElectionCanBeginLeaveTheWaitToALaterOne(String step, @TempDir Path work) {
    try (var context =
        new SpringApplicationBuilder(Eager.class)
            .web(WebApplicationType.NONE)
            .run(
                "--step=" + step,
                "--registrar.storage=replicated_log",
                "--registrar.work-dir=" + work)) {
      assertThat(context.getBean(Eager.class).ran).containsExactly(step);
    }
  }
}
