package io.registrar.jdbc.internal.postgres;

import io.registrar.jdbc.internal.LeaseTable;
import io.registrar.spi.Candidate;
import io.registrar.spi.RegistryName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;

/** The lease, under {@code clock_timestamp()}. */
final class PostgresLeases implements LeaseTable {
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

  PostgresLeases(RegistryName registry, Duration lease) {
    name = registry.text();
    millis = lease.toMillis();
  }

  /** All statements, for inspecting their query plans. */
  static List<String> statements() {
    return List.of(LEADER, WIN, RENEW, RELEASE);
  }

  @Override
  public Optional<Held> held(Handle handle) {
    return handle
        .createQuery(LEADER)
        .bind("name", name)
        .map(
            (row, context) ->
                new Held(
                    new Candidate(row.getString("holder"), row.getString("address")),
                    row.getString("lease_end")))
        .findOne();
  }

  @Override
  public OptionalLong take(Handle handle, Candidate candidate, Optional<String> abandoned) {
    return handle
        .createQuery(WIN)
        .bind("name", name)
        .bind("holder", candidate.id())
        .bind("address", candidate.address())
        .bind("millis", millis)
        .bind("abandoned", abandoned.orElse("-infinity"))
        .mapTo(Long.class)
        .findOne()
        .map(OptionalLong::of)
        .orElse(OptionalLong.empty());
  }

  @Override
  public boolean renew(Handle handle, long term) {
    return handle
            .createUpdate(RENEW)
            .bind("name", name)
            .bind("term", term)
            .bind("millis", millis)
            .execute()
        == 1;
  }

  @Override
  public int release(Handle handle, long term) {
    return handle.createUpdate(RELEASE).bind("name", name).bind("term", term).execute();
  }
}
