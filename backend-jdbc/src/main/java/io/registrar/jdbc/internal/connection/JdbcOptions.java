package io.registrar.jdbc.internal.connection;

import io.registrar.internal.base.library.Library;
import io.registrar.internal.base.option.UseOtherOptionException;
import io.registrar.jdbc.internal.DatabaseAddress;
import io.registrar.jdbc.internal.mysql.MySqlDialect;
import io.registrar.jdbc.internal.postgres.PostgresDialect;
import io.registrar.jdbc.internal.postgres.TableVersion;
import io.registrar.spi.DurationText;
import io.registrar.spi.StorageOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** The options of this storage, and how their texts are read. */
public final class JdbcOptions {
  public static final StorageOption<DatabaseAddress> URL = urlWith(Map.of());

  public static final StorageOption<String> USER =
      StorageOption.text("jdbc_user", "NAME", "Login name, unless the URL has one.");

  public static final StorageOption<Path> PASSWORD_FILE =
      StorageOption.path(
          "jdbc_password_file", "File whose first line is the password; read at every login.");

  public static final StorageOption<Integer> POOL_SIZE =
      StorageOption.integer(
              "jdbc_pool_size",
              "Maximum read connections; the leader has one more for writing.",
              2,
              1000)
          .orElse("16");

  public static final StorageOption<Integer> FETCH_SIZE =
      StorageOption.integer(
              "jdbc_fetch_size", "Maximum number of records fetched at a time.", 1, 100_000)
          .orElse("2000");

  public static final StorageOption<Duration> CONNECT_TIMEOUT =
      StorageOption.duration("jdbc_connect_timeout", "Login timeout per host.").orElse("5secs");

  public static final StorageOption<Duration> LEASE =
      StorageOption.of(
              "jdbc_lease", "DURATION", "Duration of the leader's lease.", JdbcOptions::readLease)
          .orElse("10secs");

  public static final StorageOption<Duration> POLL_INTERVAL =
      StorageOption.of(
          "jdbc_poll_interval",
          "DURATION",
          "How often a standby polls, from 200ms to 2secs; by default, 17 times a second in all.",
          PollIntervals::parse);
  public static final StorageOption<Long> ACCEPT_SYSTEM =
      StorageOption.of(
          "jdbc_accept_system",
          "IDENTIFIER",
          "System identifier of a replacement server to accept, after a restore or" + " upgrade.",
          Long::valueOf);

  private JdbcOptions() {}

  public static StorageOption<DatabaseAddress> urlWith(Map<String, String> driverProperties) {
    return StorageOption.of(
        "jdbc_url",
        "jdbc:postgresql://HOST/DATABASE",
        "URL of PostgreSQL, MariaDB (jdbc:mariadb:) or MySQL (jdbc:mysql:), without a password.",
        text -> readUrl(text, driverProperties));
  }

  public static DatabaseAddress readUrl(String text) {
    return readUrl(text, Map.of());
  }

  /** Chooses the dialect. */
  private static DatabaseAddress readUrl(String text, Map<String, String> driverProperties) {
    String url = text.strip();
    if (url.split("[?&]", -1)[0].contains("@") || url.matches("(?is)(.*[?&;])?password=.*")) {
      throw new UseOtherOptionException(
          "a URL is visible in process lists and must not hold a password: leave it out, and give"
              + " {jdbc_password_file}=PATH");
    }
    try {
      return url.startsWith("jdbc:mariadb:") || url.startsWith("jdbc:mysql:")
          ? new MySqlDialect(url, driverProperties).address()
          : new PostgresDialect(url, TableVersion.ALL, driverProperties).address();
    } catch (LinkageError e) {
      throw Library.explain(e, JdbcOptions.class, Library.POSTGRESQL);
    }
  }

  /** A lease that expires before it can be renewed would make leadership flap. */
  private static Duration readLease(String text) {
    Duration lease = DurationText.parse(text);
    if (lease.compareTo(Duration.ofSeconds(1)) < 0) {
      throw new IllegalArgumentException("at least 1secs is needed; got '" + text + "'");
    }
    return lease;
  }
}
