package io.registrar.jdbc;

import io.registrar.fixture.junit.KitInParts;
import io.registrar.fixture.junit.ThisRun;
import io.registrar.fixture.sql.MySqlServer;
import io.registrar.spi.RegistryName;
import io.registrar.spi.StorageProvider;
import io.registrar.tck.Faults;
import io.registrar.tck.StorageTarget;
import io.registrar.tck.StorageTck;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;

/** MariaDB keeps the storage contract. */
@Tag("slow")
@KitInParts
class MariaDbTckTest extends StorageTck {
  MySqlServer.Flavour flavour() {
    return MySqlServer.Flavour.MARIADB;
  }

  MySqlServer server() {
    return MySqlServer.shared(flavour());
  }

  /** A server like {@link #server}, for a test that harms it. */
  MySqlServer startAnother() throws IOException {
    return MySqlServer.startNew(flavour());
  }

  Class<? extends StorageProvider> provider() {
    return RenamedProvider.OnMariaDb.class;
  }

  @Override
  protected StorageTarget target(Path directory) {
    try {
      return target(server(), directory);
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }

  private StorageTarget target(MySqlServer server, Path directory) throws SQLException {
    String url = server.url(server.createDatabase());
    return new StorageTarget(provider(), server.options(url), RegistryName.DEFAULT, directory)
        .with("jdbc_lease", "4secs");
  }

  @Override
  protected Faults faults() {
    // Each rule with replicas starts three servers, which takes too long for the other runs.
    Faults ofThisRun =
        ThisRun.isLong()
            ? Faults.none().withReplicas(() -> new SemiSynchronousReplicas(flavour()))
            : Faults.none();
    return ofThisRun
        .withConnection(
            server().address(),
            (target, proxy) -> target.with("jdbc_url", server().url(database(target), proxy)))
        .withRestart(
            () -> {
              MySqlServer own = startAnother();
              return new RestartableSqlServer(own, directory -> target(own, directory));
            })
        .withUnsafeTargets(
            (directory, check) -> {
              try (MySqlServer unsynced = startAnother()) {
                unsynced.sql("", "set global innodb_flush_log_at_trx_commit = 2");
                check.accept(target(unsynced, directory));
              }
            })
        .withErrorReply(MariaDbTckTest::proxysError)
        .withForeignFormat(
            target ->
                server()
                    .sql(
                        database(target), "create table registrar_record (name text, value text)"));
  }

  /** What a proxy says when it has lost the server: error 2013, in the packet after the request. */
  private static byte[] proxysError(byte[] request) {
    byte[] text =
        "#HY000Lost connection to server during query".getBytes(StandardCharsets.US_ASCII);
    int sequence = request.length > 3 ? request[3] + 1 : 1;
    return ByteBuffer.allocate(7 + text.length)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putInt((3 + text.length) | (sequence << 24))
        .put((byte) 0xFF)
        .putShort((short) 2013)
        .put(text)
        .array();
  }

  private static String database(StorageTarget target) {
    return target.options().get("jdbc_url").replaceAll(".*/|\\?.*", "");
  }
}
