package io.registrar.server.master;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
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
    install("HUP", task);
  }

  static void install(String name, Runnable task) {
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
      Object hangUp;
      try {
        hangUp = signal.getConstructor(String.class).newInstance(name);
      } catch (InvocationTargetException unknown) {
        return; // this system has no such signal, as Windows has none
      }
      Class<?> type = Class.forName("sun.misc.SignalHandler");
      Object signalHandler =
          Proxy.newProxyInstance(
              SighupHandler.class.getClassLoader(), new Class<?>[] {type}, handler);
      Object before = signal.getMethod("handle", signal, type).invoke(null, hangUp, signalHandler);
      // The JVM installs no handler for a signal that the process was started to ignore.
      if (type.getField("SIG_IGN").get(null).equals(before)) {
        LOG.warn(
            "SIGHUP is ignored, as under nohup, and will reload nothing; to use it, start the"
                + " master with setsid or as a service");
      }
    } catch (ReflectiveOperationException | RuntimeException e) {
      LOG.warn("SIGHUP will reload nothing, and may end this master: cannot install a handler", e);
    }
  }
}
