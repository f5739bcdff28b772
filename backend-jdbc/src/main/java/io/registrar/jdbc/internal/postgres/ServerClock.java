package io.registrar.jdbc.internal.postgres;

import java.time.Instant;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/** The clock of the machine that the server runs on. */
final class ServerClock {
  /** Over a Unix domain socket neither end has an address. */
  private static final String READ =
      """
      select floor(extract(epoch from clock_timestamp()) * 1000)::bigint
      where inet_client_addr() is distinct from inet_server_addr()
      """;

  private ServerClock() {}

  /** Empty if the server runs on this machine, and so has the same clock. */
  static Optional<Instant> read(Handle handle) {
    return handle.createQuery(READ).mapTo(Long.class).findOne().map(Instant::ofEpochMilli);
  }
}
