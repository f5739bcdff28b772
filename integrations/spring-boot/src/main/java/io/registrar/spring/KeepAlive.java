package io.registrar.spring;

import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.LeaderListener;
import io.registrar.spring.internal.RegistrarProperties;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Predicate;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/** Keeps the JVM running while no web server does: the elector has only daemons. */
final class KeepAlive {
  private static final Set<LeaderEnd.Reason> FAILURES =
      EnumSet.complementOf(EnumSet.of(LeaderEnd.Reason.CLOSED, LeaderEnd.Reason.RESIGNED));

  private static final long LOOK_MILLIS = 100;
  private static final long EXIT_WITHIN_MILLIS = 10_000;

  private KeepAlive() {}

  static void untilTheEnd(LeaderElector elector, ApplicationContext context) {
    Environment settings = context.getEnvironment();
    boolean needed = !settings.containsProperty("local.server.port") && !isOneOff(context);
    if (needed && settings.getProperty("spring.main.keep-alive", Boolean.class, true)) {
      Thread starter = Thread.currentThread();
      boolean isTest = RegistrarProperties.isTest();
      Runnable keep =
          () -> {
            if (FAILURES.contains(elector.ended().join().reason()) && !isTest) {
              failIfLast(starter);
            }
          };
      during(keep);
    }
  }

  /** Otherwise the JVM would end with status 0 before a daemon could exit with its own status. */
  static void whileCallerCloses(ConfigurableApplicationContext context) {
    Thread caller = Thread.currentThread();
    during(
        () -> {
          try {
            while (caller.isAlive() && context.isActive()) {
              caller.join(LOOK_MILLIS);
            }
            caller.join(EXIT_WITHIN_MILLIS);
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
  }

  private static void during(Runnable wait) {
    Thread thread = new Thread(wait, "registrar-keep-alive");
    thread.setDaemon(false);
    thread.start();
  }

  /** If the JVM would now end with status 0, a supervisor would not restart it. */
  private static void failIfLast(Thread starter) {
    try {
      if (!starter.isDaemon()) { // it may still be on its way out of main
        starter.join();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return;
    }
    boolean last =
        Thread.getAllStackTraces().keySet().stream()
            .filter(other -> !other.isDaemon() && !other.equals(Thread.currentThread()))
            .allMatch(other -> other.getName().equals("DestroyJavaVM"));
    if (last) {
      System.exit(1);
    }
  }

  /** A command that does its work in a runner, and has none as a leader, must still exit. */
  private static boolean isOneOff(ApplicationContext context) {
    Predicate<Class<?>> has = type -> context.getBeanNamesForType(type).length > 0;
    return (has.test(ApplicationRunner.class) || has.test(CommandLineRunner.class))
        && !has.test(LeaderListener.class);
  }
}
