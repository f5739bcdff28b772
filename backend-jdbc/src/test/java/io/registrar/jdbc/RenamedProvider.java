package io.registrar.jdbc;

import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageOption;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** The JDBC backend under another name, which heads a column in docs/storage-contract.md. */
public abstract class RenamedProvider implements StorageProvider {
  private final JdbcStorageProvider jdbc = new JdbcStorageProvider();
  private final String server;

  RenamedProvider(String server) {
    this.server = server;
  }

  @Override
  public String name() {
    return "jdbc_" + server.toLowerCase(Locale.ROOT);
  }

  @Override
  public String description() {
    return "--registry=jdbc on " + server;
  }

  @Override
  public int contractVersion() {
    return jdbc.contractVersion();
  }

  @Override
  public List<StorageOption<?>> options() {
    return jdbc.options();
  }

  @Override
  public boolean mayHoldRegistry(StorageSettings settings) {
    return jdbc.mayHoldRegistry(settings);
  }

  @Override
  public Storage open(StorageSettings settings, Duration timeout) throws StorageException {
    return jdbc.open(settings, timeout);
  }

  public static final class OnMariaDb extends RenamedProvider {
    public OnMariaDb() {
      super("MariaDB");
    }
  }

  public static final class OnMySql extends RenamedProvider {
    public OnMySql() {
      super("MySQL");
    }
  }
}
