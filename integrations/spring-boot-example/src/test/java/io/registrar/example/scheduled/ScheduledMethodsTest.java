package io.registrar.example.scheduled;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Registrar;
import io.registrar.fixture.checkout.Checkout;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.shedlock.RegistrarLockProvider;
import io.registrar.testing.SettableClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import net.javacrumbs.shedlock.core.LockAssert;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** The page on scheduled methods, on each supported Boot with its ShedLock. */
class ScheduledMethodsTest {
  @EnableAutoConfiguration
  @EnableScheduling
  @EnableSchedulerLock(defaultLockAtMostFor = "10m")
  @Import(DailyInvoices.class)
  static class Invoicing {}

  @EnableAutoConfiguration
  static class Plain {}

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner().withPropertyValues("registrar.storage=in_memory");

  @Test
  void theStarterSetsUpTheProviderEvenIfBeansAreLazy() {
    try (var context =
        new SpringApplicationBuilder(Plain.class)
            .web(WebApplicationType.NONE)
            .lazyInitialization(true)
            .run("--registrar.storage=in_memory")) {
      assertThat(context.getBeanFactory().getSingleton("registrarLockProvider"))
          .isInstanceOf(RegistrarLockProvider.class);
    }
  }

  @Test
  void theApplicationsOwnProviderWins() {
    LockProvider own = wanted -> Optional.empty();
    runner
        .withUserConfiguration(Plain.class)
        .withBean(LockProvider.class, () -> own)
        .run(context -> assertThat(context).getBean(LockProvider.class).isSameAs(own));
  }

  @ParameterizedTest
  @ValueSource(classes = {RegistrarLockProvider.class, LockProvider.class})
  void withoutEitherJarThereIsNone(Class<?> missing) {
    runner
        .withUserConfiguration(Plain.class)
        .withClassLoader(new FilteredClassLoader(missing))
        .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(LockProvider.class));
  }

  @Test
  void noDayIsSkippedThoughTheLeadIsLostInMidRun(@TempDir Path work) {
    SharedMemory memory = new SharedMemory();
    SettableClock clock = new SettableClock(Instant.parse("2027-01-05T12:00:00Z"));
    LeaderElector elector = LeaderElector.on("memory", work, memory::open).start();
    List<Integer> billed = new CopyOnWriteArrayList<>();
    DailyInvoices.Billing billing =
        day -> {
          LockAssert.assertLocked();
          billed.add(day.getDayOfMonth());
          if (billed.size() == 2) {
            Registrar term = elector.registrar().orElseThrow();
            memory.depose();
            term.terminated().join();
          }
        };
    runner
        .withUserConfiguration(Invoicing.class)
        .withPropertyValues("invoices.check=PT0.05S")
        .withBean(LeaderElector.class, () -> elector)
        .withBean(Clock.class, () -> clock)
        .withBean(DailyInvoices.Billing.class, () -> billing)
        .run(
            context -> {
              await().atMost(ofMinutes(1)).until(() -> billed.contains(4));
              clock.advance(ofDays(2));
              await().atMost(ofMinutes(1)).until(() -> billed.contains(6));
              assertThat(billed).containsExactly(1, 2, 2, 3, 4, 5, 6);
            });
  }

  @EnableAutoConfiguration
  @EnableScheduling
  @EnableSchedulerLock(defaultLockAtMostFor = "10m")
  @Import({Daily.class, SwitchedOff.class})
  static class WithADelay {}

  static class SwitchedOff {
    static final AtomicInteger RUNS = new AtomicInteger();

    @Scheduled(cron = "${purge.cron:-}")
    @SchedulerLock(name = "off")
    public void run() {
      RUNS.incrementAndGet();
    }
  }

  static class Daily {
    static final AtomicInteger RUNS = new AtomicInteger();

    @Scheduled(fixedDelayString = "PT24H")
    @SchedulerLock(name = "daily")
    public void run() {
      RUNS.incrementAndGet();
    }
  }

  @Test
  @Tag("slow")
  void theRunThatAStandbySkippedAtItsStartIsMadeUp(@TempDir Path work) throws Exception {
    SharedMemory memory = new SharedMemory();
    LeaderElector old = LeaderElector.on("memory", work.resolve("old"), memory::open).start();
    old.awaitLead(ofMinutes(1));
    LeaderElector next = LeaderElector.on("memory", work.resolve("next"), memory::open).start();

    runner
        .withUserConfiguration(WithADelay.class)
        .withBean(LeaderElector.class, () -> next)
        .run(
            context -> {
              context.getBean(SwitchedOff.class).run(); // no turn, so it is skipped for good
              await()
                  .during(Duration.ofSeconds(2))
                  .atMost(ofMinutes(1))
                  .until(() -> Daily.RUNS.get() == 0);
              old.close();
              await().atMost(ofMinutes(1)).until(() -> Daily.RUNS.get() == 1);
              await().during(Duration.ofSeconds(2)).until(() -> SwitchedOff.RUNS.get() == 0);
            });
  }

  @Test
  void thePageShowsThatCode() throws IOException {
    String source =
        Files.readString(
            Path.of("src/test/java/io/registrar/example/scheduled/DailyInvoices.java"));
    assertThat(Files.readString(Checkout.file("docs/scheduled-methods.md")))
        .contains(source.substring(source.indexOf("@Component")));
  }
}
