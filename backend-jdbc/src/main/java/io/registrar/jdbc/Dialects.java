package io.registrar.jdbc;

import io.registrar.jdbc.internal.DatabaseAddress;
import io.registrar.jdbc.internal.mysql.MySqlDialect;
import io.registrar.jdbc.internal.postgres.PostgresDialect;
import io.registrar.jdbc.internal.postgres.TableVersion;
import java.util.Arrays;
import java.util.Locale;

/** Chooses the dialect by the URL. */
final class Dialects {
  private Dialects() {}

  /**
   * @throws IllegalArgumentException if no dialect accepts the URL, or it carries a password
   */
  static DatabaseAddress parse(String url) {
    String stripped = url.strip();
    if (carriesPassword(stripped)) {
      throw new IllegalArgumentException(
          "a URL is visible in process lists and must not hold a password: leave it out, and"
              + " give --jdbc_password_file=PATH");
    }
    if (stripped.startsWith("jdbc:mariadb:") || stripped.startsWith("jdbc:mysql:")) {
      return new MySqlDialect(stripped).address();
    }
    return new PostgresDialect(stripped, TableVersion.ALL).address();
  }

  private static boolean carriesPassword(String url) {
    String[] parts = url.split("[?&]");
    return parts[0].contains("@")
        || Arrays.stream(parts)
            .map(part -> part.toLowerCase(Locale.ROOT))
            .anyMatch(part -> part.startsWith("password="));
  }
}
