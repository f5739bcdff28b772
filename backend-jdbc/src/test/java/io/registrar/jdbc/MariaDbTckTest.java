package io.registrar.jdbc;

import io.registrar.spi.RegistryName;
import io.registrar.spi.StorageProvider;
import io.registrar.tck.Faults;
import io.registrar.tck.StorageTarget;
import io.registrar.tck.StorageTck;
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
        .withForeignFormat(
            target ->
                server()
                    .sql(
                        database(target), "create table registrar_record (name text, value text)"));
  }

  private static String database(StorageTarget target) {
    return target.options().get("jdbc_url").replaceAll(".*/|\\?.*", "");
  }
}
