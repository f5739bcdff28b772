package io.registrar.jdbc;

import io.registrar.internal.base.library.Library;
import io.registrar.jdbc.internal.DatabaseAddress;
import io.registrar.jdbc.internal.connection.JdbcOptions;
import io.registrar.jdbc.internal.connection.JdbcSettings;
import io.registrar.jdbc.internal.connection.LoginSupply;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageOption;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import java.net.PasswordAuthentication;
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
  private final StorageOption<DatabaseAddress> url;
  private final UnaryOperator<DatabaseAddress> detour;
  private final Optional<LoginSupply> supply;

  /** Used when the provider is loaded by name. */
  public JdbcStorageProvider() {
    this(UnaryOperator.identity());
  }

  /** Simulates another release, by exchanging the dialect. */
  JdbcStorageProvider(UnaryOperator<DatabaseAddress> detour) {
    this(JdbcOptions.URL, detour, Optional.empty());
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
    LoginSupply supply = new LoginSupply(Objects.requireNonNull(login, "login")::current);
    return new JdbcStorageProvider(JdbcOptions.URL, UnaryOperator.identity(), Optional.of(supply));
  }

  /** See {@link DriverProperties}. */
  JdbcStorageProvider with(Map<String, String> driverProperties) {
    return new JdbcStorageProvider(
        JdbcOptions.urlWith(Map.copyOf(driverProperties)), detour, supply);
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
        JdbcOptions.USER,
        JdbcOptions.PASSWORD_FILE,
        JdbcOptions.POOL_SIZE,
        JdbcOptions.FETCH_SIZE,
        JdbcOptions.CONNECT_TIMEOUT,
        JdbcOptions.LEASE,
        JdbcOptions.POLL_INTERVAL,
        JdbcOptions.ACCEPT_SYSTEM);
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
