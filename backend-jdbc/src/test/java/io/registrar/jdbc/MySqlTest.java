package io.registrar.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.sql.MySqlServer;
import io.registrar.spi.Storage;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class MySqlTest extends MariaDbTest {
  @Override
  MySqlServer.Flavour flavour() {
    return MySqlServer.Flavour.MYSQL;
  }

  @Test
  void aLoginThatWorksOnlyFromTheServersCacheIsWarnedOf() throws Exception {
    MySqlServer server = MySqlServer.shared(flavour());
    String url = server.url(server.createDatabase());
    for (String safe : List.of(url, url.replaceFirst("\\?.*", "?sslMode=REQUIRED"))) {
      try (Storage storage = server.open(safe)) {
        assertThat(storage.warnings()).isEmpty();
      }
    }
    try (Storage storage = server.open(url.replaceFirst("\\?.*", "?sslMode=DISABLED"))) {
      assertThat(storage.warnings()).singleElement().asString().contains("once it has restarted");
    }
  }
}
