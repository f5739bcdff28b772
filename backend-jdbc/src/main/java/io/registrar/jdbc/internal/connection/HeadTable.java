package io.registrar.jdbc.internal.connection;

import io.registrar.jdbc.internal.Dialect;
import io.registrar.jdbc.internal.HeadRow;
import io.registrar.jdbc.internal.ServerState;
import io.registrar.jdbc.internal.Sql;
import io.registrar.jdbc.internal.SqlScripts;
import io.registrar.spi.RegistryName;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/** One registry's head, and the history of its epochs: at which version each began. */
public record HeadTable(Dialect dialect, RegistryName registry) {
  /** The number of epochs retained, which limits how far back a commit in doubt can be resolved. */
  private static final int KEPT_EPOCHS = 1000;

  public Optional<HeadRow> read(Handle handle) {
    return SqlScripts.row(query(handle, Sql.READ_HEAD), HeadRow::durable);
  }

  /** Creates an empty registry's head, unless a head or orphaned records exist. */
  public void create(Handle handle, ServerState server) {
    handle
        .createUpdate(dialect.sql(Sql.CREATE_HEAD))
        .bind("name", registry.text())
        .bind("system", server.systemId())
        .bind("timeline", server.timeline())
        .execute();
  }

  /** Empty if another takeover won. Conditional, so that a delayed one fences no later session. */
  public Optional<HeadRow> take(
      Handle handle, HeadRow seen, long epoch, String owner, ServerState server) {
    return SqlScripts.row(
        query(handle, Sql.TAKE_HEAD)
            .bind("seen", seen.epoch())
            .bind("epoch", epoch)
            .bind("owner", owner)
            .bind("system", server.systemId())
            .bind("timeline", server.timeline())
            .bind("forgotten", epoch - KEPT_EPOCHS),
        HeadRow::of);
  }

  /** Invalidates all commits with an earlier guard; empty if the epoch has ended. Idempotent. */
  public Optional<HeadRow> raiseGuard(
      Handle handle, long epoch, long commitGuard, ServerState server) {
    return SqlScripts.row(
        query(handle, Sql.RAISE_GUARD)
            .bind("epoch", epoch)
            .bind("fence", commitGuard)
            .bind("timeline", server.timeline()),
        HeadRow::of);
  }

  /** Whether the takeovers up to this head cannot have deleted the row of a later epoch. */
  public static boolean retainsAllAfter(long epoch, HeadRow head) {
    return head.epoch() - KEPT_EPOCHS <= epoch;
  }

  /** The version at which the first retained epoch after this one began. */
  public Optional<Long> versionAtNextEpoch(Handle handle, long epoch) {
    return SqlScripts.row(
        query(handle, Sql.NEXT_EPOCH).bind("epoch", epoch), row -> row.getLong(1));
  }

  private Query query(Handle handle, Sql which) {
    return handle.createQuery(dialect.sql(which)).bind("name", registry.text());
  }
}
