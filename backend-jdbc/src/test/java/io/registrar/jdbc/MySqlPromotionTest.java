package io.registrar.jdbc;

import io.registrar.fixture.sql.MySqlServer;
import org.junit.jupiter.api.Tag;

@Tag("long")
class MySqlPromotionTest extends MariaDbPromotionTest {
  @Override
  MySqlServer.Flavour flavour() {
    return MySqlServer.Flavour.MYSQL;
  }
}
