package io.registrar.jdbc;

import io.registrar.jdbc.internal.DatabaseAddress;
import io.registrar.jdbc.internal.Dialect;
import io.registrar.jdbc.internal.HeadRow;
import io.registrar.jdbc.internal.Sql;
import io.registrar.jdbc.internal.SqlRecords;
import io.registrar.spi.Batch;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.function.Executable;

/**
 * Runs a test's code on a storage's own thread, just before that sends a statement. Thread-safe.
 */
public final class StatementHooks {
  private final Map<Sql, Executable> hooks = new ConcurrentHashMap<>();
  private final Queue<Commit> commits = new ConcurrentLinkedQueue<>();

  interface Commit {
    boolean run(SqlRecords.Commits real, Batch batch, HeadRow known, long next) throws Exception;
  }

  /** Each hook replaces one attempt to commit, in the order in which they were given. */
  void insteadOfNextCommit(Commit hook) {
    commits.add(hook);
  }

  /** Replaces the hook for the next use of the statement. A hook may set its successor. */
  public void beforeNext(Sql statement, Executable hook) {
    hooks.put(statement, hook);
  }

  public JdbcStorageProvider provider() {
    return new JdbcStorageProvider(
        real -> new DatabaseAddress(hooked(real.dialect()), real.url(), real.shown()));
  }

  private Dialect hooked(Dialect real) {
    return Intercepted.of(
        Dialect.class,
        real,
        (method, arguments, call) -> {
          Executable hook = method.equals("sql") ? hooks.remove(arguments[0]) : null;
          if (hook != null) {
            hook.execute();
          }
          Object result = call.get();
          return result instanceof SqlRecords records ? hooked(records) : result;
        });
  }

  private SqlRecords hooked(SqlRecords real) {
    return Intercepted.of(
        SqlRecords.class,
        real,
        (method, arguments, call) -> {
          Object result = call.get();
          return result instanceof SqlRecords.Commits made ? hooked(made) : result;
        });
  }

  private SqlRecords.Commits hooked(SqlRecords.Commits real) {
    return Intercepted.of(
        SqlRecords.Commits.class,
        real,
        (method, arguments, call) -> {
          Commit hook = method.equals("run") ? commits.poll() : null;
          return hook == null
              ? call.get()
              : hook.run(real, (Batch) arguments[0], (HeadRow) arguments[1], (long) arguments[2]);
        });
  }
}
