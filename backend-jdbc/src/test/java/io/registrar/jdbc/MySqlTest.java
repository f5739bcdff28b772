package io.registrar.jdbc;

import org.junit.jupiter.api.Tag;

@Tag("full")
class MySqlTest extends MariaDbTest {
  @Override
  MySqlServer.Flavour flavour() {
    return MySqlServer.Flavour.MYSQL;
  }
}
