package io.registrar.jdbc.internal.connection;

import io.registrar.jdbc.internal.DatabaseAddress;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.StorageSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * How to reach and use the database.
 *
 * @param address which database
 * @param user the login name, unless the URL or the system supplies it
 * @param passwordFile where the password is, if one is required
 * @param loginSupply an alternative to that file
 * @param poolSize the most connections for reading
 * @param fetchSize the most records that are fetched at a time
 * @param connectTimeout how long one login may take
 * @param lease how long an elected master leads after its last renewal
 * @param polls how often a standby polls
 * @param acceptedSystem another server that the registry was moved to on purpose
 * @param spelling how messages name an option
 */
public record JdbcSettings(
    DatabaseAddress address,
    Optional<String> user,
    Optional<Path> passwordFile,
    Optional<LoginSupply> loginSupply,
    int poolSize,
    int fetchSize,
    Duration connectTimeout,
    Duration lease,
    PollIntervals polls,
    Optional<Long> acceptedSystem,
    OptionSpelling spelling) {

  public static JdbcSettings of(
      StorageSettings settings,
      UnaryOperator<DatabaseAddress> detour,
      Optional<LoginSupply> supply) {
    if (supply.isPresent() && settings.find(JdbcOptions.PASSWORD_FILE).isPresent()) {
      throw new IllegalArgumentException(
          "the password comes from a supplier: leave out jdbc_password_file");
    }
    return new JdbcSettings(
        detour.apply(settings.get(JdbcOptions.URL)),
        settings.find(JdbcOptions.USER),
        settings.find(JdbcOptions.PASSWORD_FILE),
        supply,
        settings.get(JdbcOptions.POOL_SIZE),
        settings.get(JdbcOptions.FETCH_SIZE),
        settings.get(JdbcOptions.CONNECT_TIMEOUT),
        settings.get(JdbcOptions.LEASE),
        PollIntervals.of(settings),
        settings.find(JdbcOptions.ACCEPT_SYSTEM),
        settings.spelling());
  }
}
