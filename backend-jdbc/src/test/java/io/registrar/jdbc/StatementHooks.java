package io.registrar.jdbc;

import io.registrar.jdbc.internal.DatabaseAddress;
import io.registrar.jdbc.internal.Dialect;
import io.registrar.jdbc.internal.Sql;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.function.Executable;

/**
 * Runs a test's code on a storage's own thread, just before that sends a statement. Thread-safe.
 */
final class StatementHooks {
  private final Map<Sql, Executable> hooks = new ConcurrentHashMap<>();

  /** Replaces the hook for the next use of the statement. A hook may set its successor. */
  void beforeNext(Sql statement, Executable hook) {
    hooks.put(statement, hook);
  }

  JdbcStorageProvider provider() {
    return new JdbcStorageProvider(
        real -> new DatabaseAddress(hooked(real.dialect()), real.url(), real.shown()));
  }

  private Dialect hooked(Dialect real) {
    return (Dialect)
        Proxy.newProxyInstance(
            Dialect.class.getClassLoader(),
            new Class<?>[] {Dialect.class},
            (self, method, arguments) -> {
              Executable hook = method.getName().equals("sql") ? hooks.remove(arguments[0]) : null;
              if (hook != null) {
                hook.execute();
              }
              try {
                return method.invoke(real, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }
}
