package io.registrar.jdbc.internal.postgres;

import io.registrar.jdbc.internal.HeadRow;
import io.registrar.jdbc.internal.HeadTable;
import io.registrar.jdbc.internal.ServerState;
import io.registrar.spi.RegistryName;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;

/** Every write is one statement, so that the server never waits for us while it holds the row. */
final class PostgresHeads implements HeadTable {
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

  PostgresHeads(RegistryName registry) {
    name = registry.text();
  }

  /** All statements, for inspecting their query plans. */
  static List<String> statements() {
    return List.of(READ, CREATE, TAKE, RAISE_GUARD, NEXT_EPOCH);
  }

  @Override
  public Optional<HeadRow> read(Handle handle) {
    return handle
        .createQuery(READ)
        .bind("name", name)
        .map((row, context) -> HeadRow.of(row))
        .findOne();
  }

  @Override
  public void create(Handle handle, ServerState server) {
    handle
        .createUpdate(CREATE)
        .bind("name", name)
        .bind("system", server.systemId())
        .bind("timeline", server.timeline())
        .execute();
  }

  @Override
  public Optional<HeadRow> take(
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
        .map((row, context) -> HeadRow.of(row))
        .findOne();
  }

  @Override
  public Optional<HeadRow> raiseGuard(
      Handle handle, long epoch, long commitGuard, ServerState server) {
    return handle
        .createQuery(RAISE_GUARD)
        .bind("name", name)
        .bind("epoch", epoch)
        .bind("fence", commitGuard)
        .bind("timeline", server.timeline())
        .map((row, context) -> HeadRow.of(row))
        .findOne();
  }

  @Override
  public OptionalLong versionAtNextEpoch(Handle handle, long epoch) {
    return handle
        .createQuery(NEXT_EPOCH)
        .bind("name", name)
        .bind("epoch", epoch)
        .mapTo(Long.class)
        .findOne()
        .map(OptionalLong::of)
        .orElse(OptionalLong.empty());
  }
}
