package io.registrar.jdbc;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.function.ThrowingSupplier;

/** Puts a test's code around each call of a real object. */
interface Intercepted {
  Object around(String method, Object[] arguments, ThrowingSupplier<Object> call) throws Throwable;

  static <T> T of(Class<T> type, Object real, Intercepted test) {
    return type.cast(
        Proxy.newProxyInstance(
            Intercepted.class.getClassLoader(),
            new Class<?>[] {type},
            (self, method, arguments) ->
                test.around(
                    method.getName(),
                    arguments,
                    () -> {
                      try {
                        return method.invoke(real, arguments);
                      } catch (InvocationTargetException e) {
                        throw e.getCause();
                      }
                    })));
  }
}
