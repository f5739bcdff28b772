package io.registrar.jdbc;

import io.registrar.spi.Header;
import io.registrar.spi.RegistryName;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;

/**
 * One registry's head, and the history of its epochs: at which version each began. Every write is
 * one statement, so that the server never waits for us while it holds the row.
 */
final class HeadTable {
  /** The number of epochs retained, which limits how far back a commit in doubt can be resolved. */
  private static final int KEPT_EPOCHS = 1000;

  private static final String COLUMNS = "epoch, version, fence, header, system_id, timeline";

  private static final String READ =
      "select " + COLUMNS + " from registrar_head where name = :name";

  private static final String CREATE =
      """
      insert into registrar_head (name, epoch, version, fence, header, owner, system_id, timeline)
      select :name, 0, 0, 0, '', '', :system, :timeline
      where not exists (select from registrar_record where name = :name)
      on conflict (name) do nothing
      """;

  /** Conditional on the epoch that was read, so that a delayed takeover fences no later session. */
  private static final String TAKE =
      """
      with head as (
        update registrar_head
        set epoch = :epoch, owner = :owner, system_id = :system, timeline = :timeline
        where name = :name and epoch = :seen
        returning epoch, version, fence, header, system_id, timeline),
      remembered as (
        insert into registrar_epoch (name, epoch, version, owner, acquired_at, timeline)
        select :name, epoch, version, :owner, clock_timestamp(), timeline from head),
      forgotten as (
        delete from registrar_epoch where name = :name and epoch <= :forgotten)
      select * from head
      """;

  /** Idempotent, so that a delayed duplicate resolution changes nothing. */
  private static final String RAISE_GUARD =
      """
      update registrar_head
      set fence = greatest(fence, :fence), timeline = :timeline
      where name = :name and epoch = :epoch
      returning epoch, version, fence, header, system_id, timeline
      """;

  private static final String NEXT_EPOCH =
      """
      select version from registrar_epoch where name = :name and epoch > :epoch
      order by epoch limit 1
      """;

  private final String name;

  HeadTable(RegistryName registry) {
    name = registry.text();
  }

  /** All statements, for inspecting their query plans. */
  static List<String> statements() {
    return List.of(READ, CREATE, TAKE, RAISE_GUARD, NEXT_EPOCH);
  }

  Optional<HeadRow> read(Handle handle) {
    return handle.createQuery(READ).bind("name", name).map((row, context) -> head(row)).findOne();
  }

  /** Creates an empty registry's head, unless a head or orphaned records exist. */
  void create(Handle handle, ServerState server) {
    handle
        .createUpdate(CREATE)
        .bind("name", name)
        .bind("system", server.systemId())
        .bind("timeline", server.timeline())
        .execute();
  }

  /** Raises the epoch if it is unchanged; empty if another takeover won. */
  Optional<HeadRow> take(
      Handle handle, HeadRow seen, long epoch, String owner, ServerState server) {
    return handle
        .createQuery(TAKE)
        .bind("name", name)
        .bind("seen", seen.epoch())
        .bind("epoch", epoch)
        .bind("owner", owner)
        .bind("system", server.systemId())
        .bind("timeline", server.timeline())
        .bind("forgotten", epoch - KEPT_EPOCHS)
        .map((row, context) -> head(row))
        .findOne();
  }

  /** Invalidates all commits with an earlier guard; empty if the epoch has ended. */
  Optional<HeadRow> raiseGuard(Handle handle, long epoch, long commitGuard, ServerState server) {
    return handle
        .createQuery(RAISE_GUARD)
        .bind("name", name)
        .bind("epoch", epoch)
        .bind("fence", commitGuard)
        .bind("timeline", server.timeline())
        .map((row, context) -> head(row))
        .findOne();
  }

  /** The version at which the epoch after this one began; empty if no longer retained. */
  OptionalLong versionAtNextEpoch(Handle handle, long epoch) {
    return handle
        .createQuery(NEXT_EPOCH)
        .bind("name", name)
        .bind("epoch", epoch)
        .mapTo(Long.class)
        .findOne()
        .map(OptionalLong::of)
        .orElse(OptionalLong.empty());
  }

  static HeadRow head(ResultSet row) throws SQLException {
    return new HeadRow(
        row.getLong("epoch"),
        row.getLong("version"),
        row.getLong("fence"),
        Header.of(row.getBytes("header")),
        row.getLong("system_id"),
        row.getInt("timeline"));
  }
}
