package io.registrar.jdbc;

import io.registrar.spi.RegistryName;
import io.registrar.spi.StorageProvider;
import io.registrar.tck.Faults;
import io.registrar.tck.StorageTarget;
import io.registrar.tck.StorageTck;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;

/** MariaDB keeps the storage contract. */
@Tag("slow")
class MariaDbTckTest extends StorageTck {
  MySqlServer server() {
    return MySqlServer.shared(MySqlServer.Flavour.MARIADB);
  }

  Class<? extends StorageProvider> provider() {
    return RenamedProvider.OnMariaDb.class;
  }

  @Override
  protected StorageTarget target(Path directory) {
    try {
      String url = server().url(server().createDatabase());
      return new StorageTarget(provider(), server().options(url), RegistryName.DEFAULT, directory)
          .with("jdbc_lease", "4secs");
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  protected Faults faults() {
    return Faults.none()
        .withConnection(
            server().address(),
            (target, proxy) -> target.with("jdbc_url", server().url(database(target), proxy)))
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
