package io.registrar.example.scheduled;

import static org.awaitility.Awaitility.await;

import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderListener;
import java.io.IOException;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** A process whose method is due each second. It prints {@code ! EVENT MILLIS} as things happen. */
@EnableAutoConfiguration
@EnableScheduling
@EnableSchedulerLock(defaultLockAtMostFor = "10m")
public class EverySecond {
  static final long AT_LEAST_MILLIS = 800;
  static final long AT_MOST_MILLIS = 5_000;

  /** A run belongs to the second in which it asked for its lock, however long that took. */
  private static volatile long asked;

  public static void main(String[] arguments) throws IOException {
    var context =
        new SpringApplicationBuilder(EverySecond.class).web(WebApplicationType.NONE).run(arguments);
    LeaderElector elector = context.getBean(LeaderElector.class);
    await().forever().until(() -> elector.health().isInOrder());
    print("ready", System.currentTimeMillis());
    while (System.in.read() >= 0) {
      // The input ends when the test is gone.
    }
    System.exit(0);
  }

  @Scheduled(cron = "* * * * * *")
  @SchedulerLock(
      name = "second",
      lockAtLeastFor = AT_LEAST_MILLIS + "ms",
      lockAtMostFor = AT_MOST_MILLIS + "ms")
  public void run() throws InterruptedException {
    print("runs", asked);
    Thread.sleep(300); // the work, which a fault can strike
  }

  @Bean
  static LeaderListener announcement() {
    return registrar -> print("leads", System.currentTimeMillis());
  }

  @Bean
  static BeanPostProcessor timeOfAsking() {
    return new BeanPostProcessor() {
      @Override
      public Object postProcessAfterInitialization(Object bean, String name) {
        if (!(bean instanceof LockProvider locks)) {
          return bean;
        }
        return (LockProvider)
            wanted -> {
              asked = System.currentTimeMillis();
              return locks.lock(wanted).map(EverySecond::tellingOfItsRelease);
            };
      }
    };
  }

  private static SimpleLock tellingOfItsRelease(SimpleLock lock) {
    return () -> {
      lock.unlock();
      print("done", System.currentTimeMillis());
    };
  }

  private static void print(String event, long millis) {
    System.out.println("! " + event + " " + millis);
  }
}
