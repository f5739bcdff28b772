package io.registrar.example.master;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * SIGHUP, by which operators have a service read its files again, and which ends a virtual machine
 * that is not told otherwise. Java 17 has no API for it other than this one of {@code
 * jdk.unsupported}.
 */
final class SighupHandler {
  private static final Logger LOG = LoggerFactory.getLogger(SighupHandler.class);

  private SighupHandler() {}

  /** From now on it has this done, on a thread of its own each time. */
  static void does(Runnable task) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.getName().equals("handle")) {
            task.run();
            return null;
          }
          return method.invoke(task, arguments); // what every object has
        };
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      Class<?> type = Class.forName("sun.misc.SignalHandler");
      Object told =
          Proxy.newProxyInstance(
              SighupHandler.class.getClassLoader(), new Class<?>[] {type}, handler);
      signal
          .getMethod("handle", signal, type)
          .invoke(null, signal.getConstructor(String.class).newInstance("HUP"), told);
    } catch (ReflectiveOperationException | RuntimeException e) {
      LOG.debug("SIGHUP is as this virtual machine has it", e);
    }
  }
}
