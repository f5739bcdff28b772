package io.registrar.jdbc;

import io.registrar.fixture.sql.MySqlServer;
import java.io.IOException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** MariaDB keeps the storage contract with a binary log too, where it commits in two phases. */
@Tag("long")
class MariaDbBinaryLogTckTest extends MariaDbTckTest {
  @AutoClose private static MySqlServer server;

  @BeforeAll
  static void start() throws IOException {
    server = MySqlServer.startReplicating(MySqlServer.Flavour.MARIADB);
  }

  @Override
  MySqlServer startAnother() throws IOException {
    return MySqlServer.startReplicating(MySqlServer.Flavour.MARIADB);
  }

  @Override
  MySqlServer server() {
    return server;
  }
}
