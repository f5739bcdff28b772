package io.registrar.spring;

import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderListener;
import java.util.function.Predicate;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;

/** Keeps the JVM of an application without a web server running: the elector has only daemons. */
final class KeepAlive {
  private KeepAlive() {}

  static void untilTheEnd(LeaderElector elector, ApplicationContext context) {
    Environment settings = context.getEnvironment();
    boolean needed = !settings.containsProperty("local.server.port") && !isOneOff(context);
    if (needed && settings.getProperty("spring.main.keep-alive", Boolean.class, true)) {
      Thread thread = new Thread(elector.ended()::join, "registrar-keep-alive");
      thread.setDaemon(false);
      thread.start();
    }
  }

  /** A command that does its work in a runner, and has none as a leader, must still exit. */
  private static boolean isOneOff(ApplicationContext context) {
    Predicate<Class<?>> has = type -> context.getBeanNamesForType(type).length > 0;
    return (has.test(ApplicationRunner.class) || has.test(CommandLineRunner.class))
        && !has.test(LeaderListener.class);
  }
}
