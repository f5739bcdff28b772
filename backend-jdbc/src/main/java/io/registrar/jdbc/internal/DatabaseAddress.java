package io.registrar.jdbc.internal;

import java.util.List;

/**
 * A database URL. Its string form shows only hosts, ports and database, because the URL may contain
 * secrets.
 *
 * @param dialect that of the whole URL
 * @param url the driver's URL, without a password
 * @param shown {@code host:port/database}, with each host if there are several
 */
public record DatabaseAddress(Dialect dialect, String url, String shown) {
  /** One address per host, in the order to try them. */
  public List<DatabaseAddress> hosts() {
    return dialect.hosts();
  }

  @Override
  public String toString() {
    return shown;
  }
}
