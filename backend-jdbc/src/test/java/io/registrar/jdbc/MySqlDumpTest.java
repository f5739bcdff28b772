package io.registrar.jdbc;

import io.registrar.fixture.sql.MySqlServer;
import org.junit.jupiter.api.Tag;

@Tag("long")
class MySqlDumpTest extends MariaDbDumpTest {
  @Override
  MySqlServer.Flavour flavour() {
    return MySqlServer.Flavour.MYSQL;
  }
}
