package io.registrar.jdbc.internal.mysql;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** Answers each {@code SHOW} with those of its variables that are asked for, and notes the rest. */
final class ShowingServer {
  final List<String> executed = new ArrayList<>();

  /** Each makes one statement fail that is no query. */
  final Deque<SQLException> failures = new ArrayDeque<>();

  private final Supplier<Map<String, String>> variables;

  private interface Calls {
    Object answer(String method, Object[] arguments) throws SQLException;
  }

  ShowingServer(Supplier<Map<String, String>> variables) {
    this.variables = variables;
  }

  Connection connection() {
    return fake(
        Connection.class,
        (method, arguments) -> method.equals("createStatement") ? statement() : null);
  }

  Statement statement() {
    return fake(
        Statement.class,
        (method, arguments) ->
            switch (method) {
              case "executeQuery" -> show((String) arguments[0]);
              case "execute" -> execute((String) arguments[0]);
              default -> null;
            });
  }

  private boolean execute(String sql) throws SQLException {
    executed.add(sql);
    if (!failures.isEmpty()) {
      throw failures.remove();
    }
    return false;
  }

  private ResultSet show(String query) {
    Iterator<Map.Entry<String, String>> rows =
        variables.get().entrySet().stream().filter(it -> asks(query, it.getKey())).iterator();
    AtomicReference<Map.Entry<String, String>> row = new AtomicReference<>();
    return fake(
        ResultSet.class,
        (method, arguments) ->
            switch (method) {
              case "next" -> row.updateAndGet(last -> rows.hasNext() ? rows.next() : null) != null;
              case "getString" ->
                  arguments[0].equals(1) ? row.get().getKey() : row.get().getValue();
              case "getLong" -> Long.valueOf(row.get().getValue());
              default -> null;
            });
  }

  private static boolean asks(String query, String name) {
    return query.contains("'" + name.replaceFirst("^rpl_semi_sync.*", "rpl_semi_sync%") + "'");
  }

  private static <T> T fake(Class<T> type, Calls calls) {
    return type.cast(
        Proxy.newProxyInstance(
            ShowingServer.class.getClassLoader(),
            new Class<?>[] {type},
            (self, method, arguments) -> calls.answer(method.getName(), arguments)));
  }
}
