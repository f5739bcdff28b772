package io.registrar.jdbc.internal.postgres;

import java.util.List;
import org.jdbi.v3.core.Handle;

/**
 * A PostgreSQL backend that blocks access to the head row and is not itself blocked.
 *
 * <p>A takeover, or the resolution of a lost response, terminates an idle one after 200 ms and a
 * busy one after 2 seconds. Ordinary commits spare busy ones, and with synchronous replicas
 * everybody does. Only a superuser can terminate a superuser's transaction.
 *
 * @param process its pid; 0 for a prepared transaction, which has none
 * @param who its user, with the application name in brackets
 * @param doing its current activity
 * @param us our own role, quoted as an SQL identifier
 */
record BlockingBackend(int process, String who, Doing doing, String us) {
  /**
   * Finds the blockers at the root of our lock wait chain. With synchronous replication, any busy
   * backend counts as committing, because there is no way to see whether it is about to.
   */
  private static final String HOLDERS =
      """
      with recursive blocking (pid) as (
        select unnest(pg_blocking_pids(:waiting))
        union
        select unnest(pg_blocking_pids(pid)) from blocking)
      select blocking.pid,
        coalesce(usename, '?') || ' (' || coalesce(application_name, '?') || ')' as who,
        case
          when blocking.pid = 0 then 'PREPARED'
          when backend_type is null then 'HIDDEN'
          when wait_event = 'SyncRep' then 'COMMITTING'
          when backend_type <> 'client backend' then 'BACKGROUND'
          when wait_event_type = 'Client' or state like 'idle in transaction%' then 'NOTHING'
          when current_setting('synchronous_standby_names') <> '' then 'COMMITTING'
          else 'WORKING' end as doing,
        quote_ident(current_user) as us
      from blocking left join pg_stat_activity activity on activity.pid = blocking.pid
      where (blocking.pid = 0 or activity.pid is not null)
        and blocking.pid <> pg_backend_pid() and blocking.pid <> :waiting
        and cardinality(pg_blocking_pids(blocking.pid)) = 0
      """;

  /**
   * Rechecks within the statement, because the backend may have moved on and be about to commit.
   */
  private static final String END =
      "select pg_terminate_backend(pid) from ("
          + HOLDERS
          + ") as holder where pid = :pid and doing = :doing";

  /** A lock holder's activity. */
  enum Doing {
    /** It waits for its client. */
    NOTHING,
    /** It is busy, and synchronous replication is off. */
    WORKING,
    /** It waits for a synchronous standby, or is perhaps about to. */
    COMMITTING,
    /** A background process, such as a replication worker or vacuum. */
    BACKGROUND,
    /** We lack permission to see its activity. */
    HIDDEN,
    /** It is a prepared transaction. */
    PREPARED
  }

  /**
   * Finds the blockers of a backend.
   *
   * @param waiting the pid of the blocked backend
   */
  static List<BlockingBackend> find(Handle handle, int waiting) {
    return handle
        .createQuery(HOLDERS)
        .bind("waiting", waiting)
        .map(
            (row, context) ->
                new BlockingBackend(
                    row.getInt("pid"),
                    row.getString("who"),
                    Doing.valueOf(row.getString("doing")),
                    row.getString("us")))
        .list();
  }

  /** Terminates the backend if its activity is unchanged, and returns whether it was signalled. */
  boolean end(Handle handle, int waiting) {
    return handle
        .createQuery(END)
        .bind("waiting", waiting)
        .bind("pid", process)
        .bind("doing", doing.name())
        .mapTo(Boolean.class)
        .findOne()
        .orElse(false);
  }

  /** Explains why it was not terminated, and what an operator can do. */
  String advice() {
    String byHand = "to terminate it, run SELECT pg_terminate_backend(" + process + ")";
    return this
        + " holds the registry's head"
        + switch (doing) {
          case NOTHING -> ", and " + us + " may not terminate it: " + byHand + "; " + grant();
          case HIDDEN -> ", and " + us + " may not see its activity: " + byHand + "; " + grant();
          case WORKING -> " and is busy: " + byHand;
          case COMMITTING ->
              ", and waits for a synchronous standby or may be about to. It is never terminated"
                  + " automatically, because that would expose a commit that no standby has:"
                  + " check the standbys (pg_stat_replication, synchronous_standby_names)";
          case BACKGROUND ->
              " as a background process: do not let logical replication write to the registry's"
                  + " tables";
          case PREPARED -> ": find it in pg_prepared_xacts, and run ROLLBACK PREPARED";
        };
  }

  private String grant() {
    return "GRANT pg_read_all_stats, pg_signal_backend TO "
        + us
        + " lets a master do it, unless the process belongs to a superuser";
  }

  @Override
  public String toString() {
    return process == 0
        ? "A prepared transaction"
        : "The server's process " + process + " of " + who;
  }
}
