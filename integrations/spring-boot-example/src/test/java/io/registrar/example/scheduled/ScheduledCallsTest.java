package io.registrar.example.scheduled;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.shedlock.internal.ScheduledTurn;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/** What the starter tells the provider of each call, with Spring's own schedulers. */
@Tag("slow")
class ScheduledCallsTest {
  private static final String ALWAYS = "* * * * * *";
  private static final String LEAP_DAY = "0 0 12 29 2 *";

  @EnableAutoConfiguration
  @EnableScheduling
  @EnableAsync
  @EnableSchedulerLock(defaultLockAtMostFor = "10m")
  @Import({Jobs.class, Caller.class})
  static class Application {}

  static class Jobs {
    @Scheduled(cron = ALWAYS)
    @SchedulerLock(name = "cron")
    public void run() {}

    @Async
    @Scheduled(cron = ALWAYS)
    @SchedulerLock(name = "async")
    public void async() {}

    @Scheduled(cron = ALWAYS)
    @Scheduled(fixedDelay = 1000)
    @SchedulerLock(name = "mixed")
    public void mixed() {}

    @Scheduled(cron = LEAP_DAY)
    @SchedulerLock(name = "nested")
    public void nested() {}

    @Scheduled(cron = LEAP_DAY, zone = "UTC")
    @SchedulerLock(name = "by hand")
    public void byHand() {}

    @Scheduled(cron = LEAP_DAY, scheduler = "west")
    @SchedulerLock(name = "task")
    public void task() {}
  }

  static class Caller {
    private final Jobs jobs;

    Caller(Jobs jobs) {
      this.jobs = jobs;
    }

    @Scheduled(cron = ALWAYS)
    public void nested() {
      jobs.nested();
    }
  }

  @Test
  void onlyTheSchedulersCallIsCronsAndEachTurnIsInItsSchedulersZone() {
    Map<String, ScheduledTurn> turns = new ConcurrentHashMap<>();
    LockProvider noting =
        wanted -> {
          Optional.ofNullable(ScheduledTurn.ASKING.get())
              .ifPresent(turn -> turns.put(wanted.getName(), turn));
          return Optional.empty();
        };
    new ApplicationContextRunner()
        .withPropertyValues("registrar.storage=in_memory")
        .withUserConfiguration(Application.class)
        .withBean(LockProvider.class, () -> noting)
        .withBean("taskScheduler", TaskScheduler.class, () -> schedulerAt(3))
        .withBean("west", TaskScheduler.class, () -> schedulerAt(-5))
        .run(
            context -> {
              context.getBean(Jobs.class).byHand();
              context.getBean(ScheduledTaskHolder.class).getScheduledTasks().stream()
                  .filter(it -> it.toString().endsWith(".task"))
                  .forEach(it -> it.getTask().getRunnable().run());
              await().atMost(ofMinutes(1)).until(() -> turns.size() == 6);

              assertThat(turns.keySet())
                  .filteredOn(it -> turns.get(it).isCronsCall())
                  .containsExactly("cron");
              Map.of("nested", "09", "by hand", "12", "task", "17")
                  .forEach(
                      (lock, hour) ->
                          assertThat(turns.get(lock).dueAfter(Instant.EPOCH))
                              .contains(Instant.parse("1972-02-29T" + hour + ":00:00Z")));
            });
  }

  private static TaskScheduler schedulerAt(int hours) {
    ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
    scheduler.setClock(Clock.system(ZoneOffset.ofHours(hours)));
    return scheduler;
  }
}
