package io.registrar.jdbc;

import io.registrar.internal.Library;
import io.registrar.jdbc.internal.DatabaseAddress;
import io.registrar.jdbc.internal.mysql.MySqlDialect;
import io.registrar.jdbc.internal.postgres.PostgresDialect;
import io.registrar.jdbc.internal.postgres.TableVersion;
import io.registrar.spi.DurationText;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageOption;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.internal.UseOtherOptionException;
import java.net.PasswordAuthentication;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * [For embedders] {@code --registry=jdbc}: keeps registries in PostgreSQL, MariaDB or MySQL, shared
 * by all masters that have its address; fenced by a row, with an election by a lease. {@code
 * docs/jdbc.md} says what the server has to guarantee.
 */
public final class JdbcStorageProvider implements StorageProvider {
  static final StorageOption<DatabaseAddress> URL = urlWith(Map.of());

  static final StorageOption<String> USER =
      StorageOption.text("jdbc_user", "NAME", "Login name, unless the URL has one.");

  static final StorageOption<Path> PASSWORD_FILE =
      StorageOption.path(
          "jdbc_password_file", "File whose first line is the password; read at every login.");

  static final StorageOption<Integer> POOL_SIZE =
      StorageOption.integer(
              "jdbc_pool_size",
              "Maximum read connections; the leader has one more for writing.",
              2,
              1000)
          .orElse("16");

  static final StorageOption<Integer> FETCH_SIZE =
      StorageOption.integer(
              "jdbc_fetch_size", "Maximum number of records fetched at a time.", 1, 100_000)
          .orElse("2000");

  static final StorageOption<Duration> CONNECT_TIMEOUT =
      StorageOption.duration("jdbc_connect_timeout", "Login timeout per host.").orElse("5secs");

  static final StorageOption<Duration> LEASE =
      StorageOption.of(
              "jdbc_lease",
              "DURATION",
              "Duration of the leader's lease.",
              JdbcStorageProvider::readLease)
          .orElse("10secs");

  static final StorageOption<Duration> POLL_INTERVAL =
      StorageOption.of(
          "jdbc_poll_interval",
          "DURATION",
          "How often a standby polls, from 200ms to 2secs; by default, 17 times a second in all.",
          PollIntervals::parse);
  static final StorageOption<Long> ACCEPT_SYSTEM =
      StorageOption.of(
          "jdbc_accept_system",
          "IDENTIFIER",
          "System identifier of a replacement server to accept, after a restore or" + " upgrade.",
          Long::valueOf);

  private final StorageOption<DatabaseAddress> url;
  private final UnaryOperator<DatabaseAddress> detour;
  private final Optional<LoginSupply> supply;

  /** Used when the provider is loaded by name. */
  public JdbcStorageProvider() {
    this(UnaryOperator.identity());
  }

  /** Simulates another release, by exchanging the dialect. */
  JdbcStorageProvider(UnaryOperator<DatabaseAddress> detour) {
    this(URL, detour, Optional.empty());
  }

  private JdbcStorageProvider(
      StorageOption<DatabaseAddress> url,
      UnaryOperator<DatabaseAddress> detour,
      Optional<LoginSupply> supply) {
    this.url = url;
    this.detour = detour;
    this.supply = supply;
  }

  /**
   * A provider that asks for the password at every login, for tokens that rotate.
   *
   * @param password called by several threads at once, and interrupted at the login's timeout. If
   *     it throws, the database counts as unreachable, and it is asked again
   */
  public static JdbcStorageProvider withPassword(Supplier<String> password) {
    Objects.requireNonNull(password, "password");
    return withLogin(
        () ->
            new PasswordAuthentication(
                "", Objects.requireNonNull(password.get(), "it returned null").toCharArray()));
  }

  /**
   * As {@link #withPassword}, for a user that changes too. A user in the URL may override it.
   *
   * @since 1.1.0
   */
  public static JdbcStorageProvider withLogin(JdbcLogin login) {
    LoginSupply supply = new LoginSupply(Objects.requireNonNull(login, "login"));
    return new JdbcStorageProvider(URL, UnaryOperator.identity(), Optional.of(supply));
  }

  /** See {@link DriverProperties}. */
  JdbcStorageProvider with(Map<String, String> driverProperties) {
    return new JdbcStorageProvider(urlWith(Map.copyOf(driverProperties)), detour, supply);
  }

  private static StorageOption<DatabaseAddress> urlWith(Map<String, String> driverProperties) {
    return StorageOption.of(
        "jdbc_url",
        "jdbc:postgresql://HOST/DATABASE",
        "URL of PostgreSQL, MariaDB (jdbc:mariadb:) or MySQL (jdbc:mysql:), without a password.",
        text -> readUrl(text, driverProperties));
  }

  static DatabaseAddress readUrl(String text) {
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
      throw Library.explain(e, JdbcStorageProvider.class, Library.POSTGRESQL);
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

  @Override
  public String name() {
    return "jdbc";
  }

  @Override
  public String description() {
    return "a PostgreSQL, MariaDB or MySQL database that all masters share: fenced, with an election and SQL views";
  }

  @Override
  public int contractVersion() {
    return 1;
  }

  @Override
  public List<StorageOption<?>> options() {
    return List.of(
        url,
        USER,
        PASSWORD_FILE,
        POOL_SIZE,
        FETCH_SIZE,
        CONNECT_TIMEOUT,
        LEASE,
        POLL_INTERVAL,
        ACCEPT_SYSTEM);
  }

  /** A configured database may always hold one. */
  @Override
  public boolean mayHoldRegistry(StorageSettings settings) {
    return true;
  }

  /**
   * {@inheritDoc}
   *
   * <p>Creates its tables and views where they are not there yet, which needs {@code CREATE} on the
   * schema; else {@code SELECT, INSERT, UPDATE, DELETE} on them suffices.
   */
  @Override
  public Storage open(StorageSettings settings, Duration timeout) throws StorageException {
    try {
      return JdbcStorage.open(
          settings.registry(), JdbcSettings.of(settings, detour, supply), timeout);
    } catch (LinkageError e) {
      throw Library.explain(
          e, JdbcStorageProvider.class, Library.JDBI, Library.HIKARI, Library.POSTGRESQL);
    }
  }
}
