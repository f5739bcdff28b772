package io.registrar.jdbc;

import io.registrar.fixture.sql.MySqlServer;
import io.registrar.spi.StorageProvider;
import java.io.IOException;
import org.junit.jupiter.api.Tag;

/** MySQL keeps the storage contract. */
@Tag("full")
class MySqlTckTest extends MariaDbTckTest {
  @Override
  Class<? extends StorageProvider> provider() {
    return RenamedProvider.OnMySql.class;
  }

  @Override
  MySqlServer startAnother() throws IOException {
    return MySqlServer.startNew(MySqlServer.Flavour.MYSQL);
  }

  @Override
  MySqlServer server() {
    return MySqlServer.shared(MySqlServer.Flavour.MYSQL);
  }
}
