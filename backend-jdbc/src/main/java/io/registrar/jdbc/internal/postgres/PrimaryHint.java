package io.registrar.jdbc.internal.postgres;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Statement;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Marks each query so that Pgpool sends it to the primary. The connection does that, so that no
 * query can be forgotten: the session that is set up and checked must be the one that is read, and
 * a snapshot's head and pages must come from one transaction.
 *
 * <p>Without {@code app_name_redirect_preference_list}, Pgpool may still have a replica parse a
 * query. With {@code disable_load_balance_on_write = dml_adaptive}, it then closes the connection
 * that creates the tables, and logs {@code kind mismatch}. Even with that list, Pgpool opens a
 * session on the replica for each connection, and closes the connection when that session times
 * out.
 */
final class PrimaryHint implements InvocationHandler {
  /** Pgpool sees it only if nothing comes before it, not even a space. */
  private static final String HINT = "/*NO LOAD BALANCE*/";

  /**
   * With {@code allow_sql_comments}, Pgpool ignores the comment. But under no setting does it
   * balance or cache a query that names a system catalog. The server skips this subquery, because
   * nothing refers to it. It still locks what it names until the transaction ends, so that is a
   * view without a table. A {@code VACUUM FULL} of a table would wait for each snapshot, and other
   * sessions would queue behind it.
   */
  private static final String CATALOG = "unused as (select from pg_catalog.pg_cursors)";

  private static final String RECURSIVE = "with recursive ";

  private final Object target;

  private PrimaryHint(Object target) {
    this.target = target;
  }

  static Connection on(Connection connection) {
    return proxy(Connection.class, connection);
  }

  /**
   * Joins statements, one on each line, into one query. The driver sends them separately, so each
   * needs the hint; the connection gives it to the first.
   */
  static String joined(String lines) {
    return lines.lines().collect(Collectors.joining(";" + HINT));
  }

  /** Our other queries write, or read a catalog anyway. */
  private static String marked(String sql) {
    if (sql.startsWith("select")) {
      return HINT + "with " + CATALOG + " " + sql;
    } else if (sql.startsWith(RECURSIVE)) {
      return HINT + RECURSIVE + CATALOG + ", " + sql.substring(RECURSIVE.length());
    }
    return HINT + sql;
  }

  private static <T> T proxy(Class<T> type, Object target) {
    return type.cast(
        Proxy.newProxyInstance(
            PrimaryHint.class.getClassLoader(), new Class<?>[] {type}, new PrimaryHint(target)));
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    try {
      return switch (method.getName()) {
        case "prepareStatement", "execute", "executeQuery", "executeUpdate", "addBatch" -> {
          arguments[0] = marked((String) arguments[0]);
          yield method.invoke(target, arguments);
        }
        case "createStatement" -> proxy(Statement.class, method.invoke(target, arguments));
        case "unwrap" ->
            ((Class<?>) arguments[0]).isInstance(proxy) ? proxy : method.invoke(target, arguments);
        case "equals" -> proxy == arguments[0];
        default -> method.invoke(target, arguments);
      };
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }
}
