package io.registrar.jdbc;

import io.registrar.fixture.sql.PostgresServer;
import io.registrar.spi.Batch;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.StoredRecord;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A database on a test's server, and how a test opens registries in it.
 *
 * @param server where it is
 * @param name its name
 */
public record TestDatabase(PostgresServer server, String name) {
  public static final Duration TIMEOUT = Duration.ofSeconds(20);

  public static TestDatabase fresh() throws SQLException {
    return on(PostgresServer.shared());
  }

  public static TestDatabase on(PostgresServer server) throws SQLException {
    return new TestDatabase(server, server.createDatabase());
  }

  public String url() {
    return server.url(name);
  }

  /** Opens the default registry with the superuser. */
  public Storage open() throws StorageException {
    return open(Map.of());
  }

  /** Opens the default registry, with other options than the usual. */
  public Storage open(Map<String, String> options) throws StorageException {
    return new JdbcStorageProvider().open(settings(options), TIMEOUT);
  }

  /** The default registry's settings, with other options than the usual. */
  public StorageSettings settings(Map<String, String> options) {
    return settings(RegistryName.DEFAULT, options);
  }

  /** A registry's settings, with other options than the usual. */
  public StorageSettings settings(RegistryName registry, Map<String, String> options) {
    Map<String, String> all = new TreeMap<>(server.options(url()));
    all.putAll(options);
    return StorageSettings.read(new JdbcStorageProvider(), registry, Path.of("."), all);
  }

  /** A session whose snapshot has been closed. */
  public static StorageSession lead(Storage storage) throws StorageException {
    StorageSession session = storage.acquire("test", Floor.NONE, TIMEOUT);
    session.snapshot().close();
    return session;
  }

  public static Batch put(String id, String value) {
    return Batch.of(Header.of(id.getBytes(StandardCharsets.UTF_8)))
        .put(new RecordKey("test", id), value.getBytes(StandardCharsets.UTF_8))
        .build();
  }

  /** Commits a record; answers {@code version N}, or the name of the failure. */
  public static String outcomeOf(StorageSession session, String id, String value) {
    try {
      return "version " + session.commit(put(id, value), TIMEOUT);
    } catch (StorageException e) {
      return e.getClass().getSimpleName();
    }
  }

  /** All records as text, by id. */
  public static Map<String, String> records(Storage storage) throws StorageException {
    Map<String, String> records = new TreeMap<>();
    try (Snapshot snapshot = storage.read(TIMEOUT)) {
      for (Optional<StoredRecord> next = snapshot.next();
          next.isPresent();
          next = snapshot.next()) {
        records.put(next.get().key().id(), new String(next.get().value(), StandardCharsets.UTF_8));
      }
    }
    return records;
  }

  /** Runs SQL as the superuser; the rows as text, columns joined by {@code |}. */
  public List<String> sql(String sql) throws SQLException {
    try (Connection connection = server.connect(name);
        Statement statement = connection.createStatement()) {
      List<String> rows = new ArrayList<>();
      if (statement.execute(sql)) {
        ResultSet row = statement.getResultSet();
        while (row.next()) {
          List<String> columns = new ArrayList<>();
          for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
            columns.add(row.getString(i));
          }
          rows.add(String.join("|", columns));
        }
      }
      return rows;
    }
  }
}
