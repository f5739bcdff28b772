package io.registrar.jdbc;

import io.registrar.fixture.sql.MySqlServer;
import io.registrar.spi.StorageProvider;
import org.junit.jupiter.api.Tag;

/** MySQL keeps the storage contract. */
@Tag("long")
class MySqlTckTest extends MariaDbTckTest {
  @Override
  Class<? extends StorageProvider> provider() {
    return RenamedProvider.OnMySql.class;
  }

  @Override
  MySqlServer.Flavour flavour() {
    return MySqlServer.Flavour.MYSQL;
  }
}
