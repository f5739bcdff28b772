package io.registrar.jdbc.internal.election;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.jdbc.internal.Dialect;
import io.registrar.jdbc.internal.Sql;
import io.registrar.jdbc.internal.SqlScripts;
import io.registrar.spi.Candidate;
import io.registrar.spi.RegistryName;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/**
 * One registry's lease, under the database's clock. The numbered rules are those of {@link
 * LeaseElection}.
 */
public final class LeaseTable {
  private final Dialect dialect;
  private final String name;
  private final long millis;
  private final LeaseMonitor monitor;

  public LeaseTable(Dialect dialect, RegistryName registry, Duration lease) {
    this.dialect = dialect;
    name = registry.text();
    millis = lease.toMillis();
    monitor = new LeaseMonitor(lease);
  }

  /**
   * An unexpired lease.
   *
   * @param end its expiry, as the server writes it
   */
  public record Held(Candidate holder, long leaseNumber, String end) {}

  /** Names a leadership. The number alone would come again after a restore of the database. */
  static String identity(Candidate holder, long leaseNumber) {
    return leaseNumber + "-" + UUID.nameUUIDFromBytes(holder.id().getBytes(UTF_8));
  }

  public Optional<Held> read(Handle handle) {
    return SqlScripts.row(
        query(handle, Sql.READ_LEASE),
        row ->
            new Held(
                new Candidate(row.getString("holder"), row.getString("address")),
                row.getLong("term"),
                row.getString("lease_end")));
  }

  /** Whether the lease has gone unrenewed for so long that it may be replaced (rule 6). */
  boolean isAbandoned(Held held) {
    return monitor.isAbandoned(held.end());
  }

  /**
   * Takes the lease if it is free, or still the one to be replaced (rule 1). Returns the new
   * number.
   */
  public OptionalLong take(Handle handle, Candidate candidate, Optional<Held> replaced) {
    Query win =
        query(handle, Sql.WIN_LEASE)
            .bind("holder", candidate.id())
            .bind("address", candidate.address())
            .bind("millis", millis)
            .bind("abandoned", replaced.map(Held::end).orElse("-infinity"));
    return SqlScripts.row(win, row -> OptionalLong.of(row.getLong(1))).orElse(OptionalLong.empty());
  }

  /** Extends the lease to one period from now; false if it was lost (rule 2). */
  public boolean renew(Handle handle, long leaseNumber) {
    return SqlScripts.lastCount(
            query(handle, Sql.RENEW_LEASE).bind("term", leaseNumber).bind("millis", millis))
        == 1;
  }

  /** Releases the lease, so that the next candidate wins (rule 4). */
  public int release(Handle handle, long leaseNumber) {
    return handle
        .createUpdate(dialect.sql(Sql.RELEASE_LEASE))
        .bind("name", name)
        .bind("term", leaseNumber)
        .execute();
  }

  /** Ends another's lease, as the rules' exception; false if it has changed since it was read. */
  public boolean endUnrenewed(Handle handle, Held seen) {
    return handle
            .createUpdate(dialect.sql(Sql.END_UNRENEWED_LEASE))
            .bind("name", name)
            .bind("term", seen.leaseNumber())
            .bind("seen", seen.end())
            .execute()
        == 1;
  }

  private Query query(Handle handle, Sql which) {
    return handle.createQuery(dialect.sql(which)).bind("name", name);
  }
}
