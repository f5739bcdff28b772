package io.registrar.jdbc.internal.mysql;

import io.registrar.jdbc.internal.LeaseTable;
import io.registrar.spi.Candidate;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;

/**
 * The lease, in UTC. A statement's clock stands still while it waits for a lock, which is safe: it
 * is never earlier than the request, from which the holder counts.
 *
 * @param micros the lease's period
 */
record MySqlLeases(String name, long micros) implements LeaseTable {
  private static final String END = "expires_at = utc_timestamp(6) + interval ? microsecond";
  private static final String EXPIRED = "'1970-01-01'";

  private static final String HELD =
      ("select holder, address, cast(expires_at as char) as lease_end, " + MySqlSettings.WRITABLE)
          + " as writable from (select 1) as always"
          + " left join registrar_lease on name = ? and expires_at > utc_timestamp(6)";

  private static final String CREATE =
      "insert into registrar_lease (name, term, holder, address, expires_at)"
          + (" values (?, 0, '', '', " + EXPIRED + ") on duplicate key update term = term");

  /** {@code last_insert_id} keeps the new term for this connection. */
  private static final String TAKE =
      ("update registrar_lease set term = last_insert_id(term + 1), holder = ?, address = ?, "
              + END)
          + " where name = ? and (expires_at <= utc_timestamp(6) or cast(expires_at as binary) = ?)";

  private static final String RENEW =
      ("update registrar_lease set " + END + " where name = ? and term = ?")
          + (" and expires_at > utc_timestamp(6) and " + MySqlSettings.WRITABLE);

  @Override
  public Optional<Held> held(Handle handle) {
    return handle.select(HELD, name).map((row, context) -> held(row)).one();
  }

  private static Optional<Held> held(ResultSet row) throws SQLException {
    MySqlHeads.requireWritable(row);
    String address = row.getString("address");
    String end = row.getString("lease_end");
    return Optional.ofNullable(row.getString("holder"))
        .map(id -> new Held(new Candidate(id, address), end));
  }

  @Override
  public OptionalLong take(Handle handle, Candidate candidate, Optional<String> abandoned) {
    handle.execute(CREATE, name);
    return handle.execute(
                TAKE, candidate.id(), candidate.address(), micros, name, abandoned.orElse(""))
            == 1
        ? OptionalLong.of(handle.select("select last_insert_id()").mapTo(Long.class).one())
        : OptionalLong.empty();
  }

  @Override
  public boolean renew(Handle handle, long term) {
    return handle.execute(RENEW, micros, name, term) == 1;
  }

  @Override
  public int release(Handle handle, long term) {
    return handle.execute(
        "update registrar_lease set expires_at = " + EXPIRED + " where name = ? and term = ?",
        name,
        term);
  }
}
