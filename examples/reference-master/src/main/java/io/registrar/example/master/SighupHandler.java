package io.registrar.example.master;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles SIGHUP, the conventional reload signal, which by default terminates the JVM. Java 17
 * offers a signal API only in {@code jdk.unsupported}.
 */
final class SighupHandler {
  private static final Logger LOG = LoggerFactory.getLogger(SighupHandler.class);

  private SighupHandler() {}

  /** Runs the task on a new thread for each SIGHUP. */
  static void install(Runnable task) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.getName().equals("handle")) {
            task.run();
            return null;
          }
          return method.invoke(task, arguments); // a method of Object
        };
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      Class<?> type = Class.forName("sun.misc.SignalHandler");
      Object signalHandler =
          Proxy.newProxyInstance(
              SighupHandler.class.getClassLoader(), new Class<?>[] {type}, handler);
      signal
          .getMethod("handle", signal, type)
          .invoke(null, signal.getConstructor(String.class).newInstance("HUP"), signalHandler);
    } catch (ReflectiveOperationException | RuntimeException e) {
      LOG.debug("cannot install a SIGHUP handler; the JVM's default applies", e);
    }
  }
}
