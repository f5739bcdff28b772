package io.registrar.jdbc.internal;

import java.sql.SQLException;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;

/**
 * One registry's head, and the version at which each of its epochs began. Every write is atomic and
 * durable when it returns, and every read sees all earlier writes.
 */
public interface HeadTable {
  /** The number of epochs retained, which limits how far back a commit in doubt can be resolved. */
  int KEPT_EPOCHS = 1000;

  Optional<HeadRow> read(Handle handle);

  /** Creates an empty registry's head, unless a head or orphaned records exist. */
  void create(Handle handle, ServerState server);

  /**
   * Raises the epoch if it is still the one seen, and records it; empty if another takeover won.
   */
  Optional<HeadRow> take(Handle handle, HeadRow seen, long epoch, String owner, ServerState server)
      throws SQLException;

  /**
   * Invalidates all commits with an earlier guard, waiting for one that is under way. Never lowers
   * the guard. Empty if the epoch has ended.
   */
  Optional<HeadRow> raiseGuard(Handle handle, long epoch, long commitGuard, ServerState server)
      throws SQLException;

  /** The version at which the epoch after this one began; empty if no longer retained. */
  OptionalLong versionAtNextEpoch(Handle handle, long epoch);
}
