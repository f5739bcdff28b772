package io.registrar.jdbc;

import io.registrar.jdbc.internal.Dialect;
import io.registrar.jdbc.internal.Sql;
import io.registrar.jdbc.internal.SqlScripts;
import io.registrar.spi.Candidate;
import io.registrar.spi.RegistryName;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/** One registry's lease, under the database's clock: masters' clocks are never compared. */
final class LeaseTable {
  private final Dialect dialect;
  private final String name;
  private final long millis;
  private final LeaseWatch watch;

  LeaseTable(Dialect dialect, RegistryName registry, Duration lease) {
    this.dialect = dialect;
    name = registry.text();
    millis = lease.toMillis();
    watch = new LeaseWatch(lease);
  }

  Optional<Candidate> leader(Handle handle) {
    return SqlScripts.row(
        query(handle, Sql.READ_LEASE),
        row -> new Candidate(row.getString("holder"), row.getString("address")));
  }

  /** Takes the lease if it is free, or abandoned after a clock rollback. Returns the new term. */
  OptionalLong win(Handle handle, Candidate candidate) {
    // Read first: the attempt itself is a write, and waiting candidates poll constantly.
    Optional<String> held =
        SqlScripts.row(query(handle, Sql.READ_LEASE), row -> row.getString("lease_end"));
    if (held.isPresent() && !watch.isAbandoned(held.get())) {
      return OptionalLong.empty();
    }
    Query win =
        query(handle, Sql.WIN_LEASE)
            .bind("holder", candidate.id())
            .bind("address", candidate.address())
            .bind("millis", millis)
            .bind("abandoned", held.orElse("-infinity"));
    return SqlScripts.row(win, row -> OptionalLong.of(row.getLong(1))).orElse(OptionalLong.empty());
  }

  /** Extends the lease to one period from now; false if it was lost. */
  boolean renew(Handle handle, long term) {
    return handle
            .createUpdate(dialect.sql(Sql.RENEW_LEASE))
            .bind("name", name)
            .bind("term", term)
            .bind("millis", millis)
            .execute()
        == 1;
  }

  /** Releases the lease, so that the next candidate wins. */
  int release(Handle handle, long term) {
    return handle
        .createUpdate(dialect.sql(Sql.RELEASE_LEASE))
        .bind("name", name)
        .bind("term", term)
        .execute();
  }

  private Query query(Handle handle, Sql which) {
    return handle.createQuery(dialect.sql(which)).bind("name", name);
  }
}
