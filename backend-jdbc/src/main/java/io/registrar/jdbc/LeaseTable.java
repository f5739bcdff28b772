package io.registrar.jdbc;

import io.registrar.spi.Candidate;
import io.registrar.spi.RegistryName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;

/** One registry's lease, under the database's clock: masters' clocks are never compared. */
final class LeaseTable {
  private static final String LEADER =
      """
      select holder, address, expires_at::text as lease_end from registrar_lease
      where name = :name and expires_at > clock_timestamp()
      """;

  private static final String WIN =
      """
      insert into registrar_lease as held (name, term, holder, address, expires_at)
      values (:name, 1, :holder, :address, clock_timestamp() + :millis * interval '1 ms')
      on conflict (name) do update
      set term = held.term + 1, holder = :holder, address = :address,
        expires_at = clock_timestamp() + :millis * interval '1 ms'
      where held.expires_at <= clock_timestamp() or held.expires_at = :abandoned::timestamptz
      returning term
      """;

  private static final String RENEW =
      """
      update registrar_lease set expires_at = clock_timestamp() + :millis * interval '1 ms'
      where name = :name and term = :term and expires_at > clock_timestamp()
      """;

  private static final String RELEASE =
      """
      update registrar_lease set expires_at = '-infinity' where name = :name and term = :term
      """;

  private final String name;
  private final long millis;
  private final LeaseWatch watch;

  LeaseTable(RegistryName registry, Duration lease) {
    name = registry.text();
    millis = lease.toMillis();
    watch = new LeaseWatch(lease);
  }

  /** All statements, for inspecting their query plans. */
  static List<String> statements() {
    return List.of(LEADER, WIN, RENEW, RELEASE);
  }

  Optional<Candidate> leader(Handle handle) {
    return handle
        .createQuery(LEADER)
        .bind("name", name)
        .map((row, context) -> new Candidate(row.getString("holder"), row.getString("address")))
        .findOne();
  }

  /** Takes the lease if it is free, or abandoned after a clock rollback. Returns the new term. */
  OptionalLong win(Handle handle, Candidate candidate) {
    // Read first: the attempt itself is a write, and waiting candidates poll constantly.
    Optional<String> held =
        handle
            .createQuery(LEADER)
            .bind("name", name)
            .map((row, context) -> row.getString("lease_end"))
            .findOne();
    if (held.isPresent() && !watch.isAbandoned(held.get())) {
      return OptionalLong.empty();
    }
    return handle
        .createQuery(WIN)
        .bind("name", name)
        .bind("holder", candidate.id())
        .bind("address", candidate.address())
        .bind("millis", millis)
        .bind("abandoned", held.orElse("-infinity"))
        .mapTo(Long.class)
        .findOne()
        .map(OptionalLong::of)
        .orElse(OptionalLong.empty());
  }

  /** Extends the lease to one period from now; false if it was lost. */
  boolean renew(Handle handle, long term) {
    return handle
            .createUpdate(RENEW)
            .bind("name", name)
            .bind("term", term)
            .bind("millis", millis)
            .execute()
        == 1;
  }

  /** Releases the lease, so that the next candidate wins. */
  int release(Handle handle, long term) {
    return handle.createUpdate(RELEASE).bind("name", name).bind("term", term).execute();
  }
}
