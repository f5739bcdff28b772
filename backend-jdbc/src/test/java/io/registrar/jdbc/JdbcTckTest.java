package io.registrar.jdbc;

import io.registrar.fixture.junit.KitInParts;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.spi.RegistryName;
import io.registrar.tck.Faults;
import io.registrar.tck.StorageTarget;
import io.registrar.tck.StorageTck;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

/** PostgreSQL keeps the storage contract. */
@KitInParts
class JdbcTckTest extends StorageTck {
  private final Queue<String> databases = new ConcurrentLinkedQueue<>();

  /** Comes after the kit has closed what a rule has opened: nobody uses them any more. */
  @RegisterExtension
  final AfterEachCallback giveBack =
      context -> {
        for (String database = databases.poll(); database != null; database = databases.poll()) {
          PostgresServer.shared().takeBack(database);
        }
      };

  @Override
  protected StorageTarget target(Path directory) {
    PostgresServer server = PostgresServer.shared();
    try {
      String database = server.createDatabase();
      databases.add(database);
      return target(server, database, directory);
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }

  private static StorageTarget target(PostgresServer server, String database, Path directory) {
    return new StorageTarget(
        JdbcStorageProvider.class,
        server.options(server.url(database)),
        RegistryName.DEFAULT,
        directory);
  }

  @Override
  protected Faults faults() {
    return Faults.none()
        .withConnection(
            PostgresServer.shared().address(),
            (target, proxy) -> {
              String url = target.options().get("jdbc_url");
              String database = url.substring(url.lastIndexOf('/') + 1);
              return target.with("jdbc_url", PostgresServer.url(proxy, database));
            })
        .withRestart(
            () -> {
              PostgresServer own = PostgresServer.startNew("max_connections = 200");
              return new RestartableSqlServer(own, directory -> target(own, "postgres", directory));
            })
        .withReplicas(SynchronousStandbys::new)
        .withUnsafeTargets(
            (directory, check) -> {
              try (PostgresServer unsynced = PostgresServer.startNew("fsync = off")) {
                check.accept(target(unsynced, "postgres", directory));
              }
            })
        .withErrorReply(request -> poolersError())
        .withForgetting(target -> execute(target, "vacuum"))
        .withForeignFormat(
            target -> execute(target, "create table registrar_record (name text, value text)"));
  }

  /** What a pooler such as PgBouncer says when it has lost the server. */
  private static byte[] poolersError() {
    byte[] fields = "SFATAL\0C08P01\0Mserver conn crashed?\0\0".getBytes(StandardCharsets.US_ASCII);
    return ByteBuffer.allocate(5 + fields.length)
        .put((byte) 'E')
        .putInt(4 + fields.length)
        .put(fields)
        .array();
  }

  private static void execute(StorageTarget target, String sql) throws SQLException {
    String url = target.options().get("jdbc_url");
    String database = url.substring(url.lastIndexOf('/') + 1);
    try (Connection connection = PostgresServer.shared().connect(database);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
