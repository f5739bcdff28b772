package io.registrar.jdbc.internal.mysql;

import static io.registrar.jdbc.internal.mysql.HeadTransaction.literal;

import io.registrar.jdbc.internal.HeadRow;
import io.registrar.jdbc.internal.HeadTable;
import io.registrar.jdbc.internal.ServerState;
import io.registrar.jdbc.internal.UnfitServerException;
import io.registrar.spi.Header;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;

/** The head of the registry of this name. */
record MySqlHeads(String name) implements HeadTable {
  private static final String READ =
      "select epoch, version, fence, header, system_id, timeline, "
          + MySqlSettings.WRITABLE
          + " as writable from registrar_head where name = ?";

  /** Refuses the row of a server that was demoted since the login, and may be behind. */
  static void requireWritable(ResultSet row) throws SQLException {
    if (!row.getBoolean("writable")) {
      throw new UnfitServerException(
          UnfitServerException.Reason.NOT_PRIMARY, "read_only was turned on");
    }
  }

  @Override
  public Optional<HeadRow> read(Handle handle) {
    return handle
        .select(READ, name)
        .map(
            (row, context) -> {
              requireWritable(row);
              return HeadRow.of(row);
            })
        .findOne();
  }

  @Override
  public void create(Handle handle, ServerState server) {
    handle.execute(
        """
        insert into registrar_head (name, epoch, version, fence, header, owner, system_id, timeline)
        select ?, 0, 0, 0, '', '', ?, ? from dual
        where not exists (select 1 from registrar_record where name = ?)
        on duplicate key update fence = registrar_head.fence
        """,
        name,
        server.systemId(),
        server.timeline(),
        name);
  }

  @Override
  public Optional<HeadRow> take(
      Handle handle, HeadRow seen, long epoch, String owner, ServerState server)
      throws SQLException {
    String ours = " where name = " + literal(name);
    boolean taken =
        new HeadTransaction(
                ("update registrar_head set epoch = " + epoch + ", owner = " + literal(owner))
                    + (", system_id = " + server.systemId() + ", timeline = " + server.timeline())
                    + (ours + " and epoch = " + seen.epoch()))
            .then(
                "select version, fence, header into @version, @fence, @header from registrar_head"
                    + ours)
            .then(
                "insert into registrar_epoch (name, epoch, version, owner, acquired_at, timeline)")
            .append(" select name, epoch, version, owner, utc_timestamp(6), timeline")
            .append(" from registrar_head" + ours)
            .then("delete from registrar_epoch" + ours + " and epoch <= " + (epoch - KEPT_EPOCHS))
            .run(handle.getConnection());
    if (!taken) {
      return Optional.empty();
    }
    return handle
        .createQuery("select @version, @fence, @header")
        .map(
            (row, context) ->
                new HeadRow(
                    epoch,
                    row.getLong(1),
                    row.getLong(2),
                    Header.of(row.getBytes(3)),
                    server.systemId(),
                    server.timeline()))
        .findOne();
  }

  /** Two statements suffice: once the guard is raised, only a takeover can change the head. */
  @Override
  public Optional<HeadRow> raiseGuard(
      Handle handle, long epoch, long commitGuard, ServerState server) {
    handle.execute(
        "update registrar_head set fence = greatest(fence, ?), timeline = ? where name = ? and epoch = ?",
        commitGuard,
        server.timeline(),
        name,
        epoch);
    return read(handle).filter(head -> head.epoch() == epoch);
  }

  @Override
  public OptionalLong versionAtNextEpoch(Handle handle, long epoch) {
    String sql =
        "select version from registrar_epoch where name = ? and epoch > ? order by epoch limit 1";
    return handle
        .select(sql, name, epoch)
        .mapTo(Long.class)
        .findOne()
        .map(OptionalLong::of)
        .orElse(OptionalLong.empty());
  }
}
