package io.registrar.release;

import io.registrar.fixture.sql.MySqlServer.Flavour;
import org.junit.jupiter.api.Tag;

@Tag("long")
class ReleasedMySqlTest extends ReleasedMariaDbTest {
  @Override
  Flavour flavour() {
    return Flavour.MYSQL;
  }
}
