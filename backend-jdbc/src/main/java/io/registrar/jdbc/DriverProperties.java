package io.registrar.jdbc;

import java.util.Map;

/**
 * [Internal] Lets the Spring Boot starter give the driver properties beside the URL, as a
 * connection pool does. They need no escaping, and show nowhere that options do.
 *
 * @hidden
 */
public final class DriverProperties {
  private DriverProperties() {}

  /**
   * A provider like this one that adds the properties to each login. The provider's own login and
   * the backend's own settings override them, and the driver ranks them against the URL.
   */
  public static JdbcStorageProvider addedTo(
      JdbcStorageProvider provider, Map<String, String> properties) {
    return provider.with(properties);
  }
}
