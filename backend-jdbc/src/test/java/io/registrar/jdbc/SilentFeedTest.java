package io.registrar.jdbc;

import static io.registrar.fixture.relay.SilencingRelay.nextVersion;
import static io.registrar.jdbc.TestDatabase.TIMEOUT;
import static io.registrar.jdbc.TestDatabase.lead;
import static io.registrar.jdbc.TestDatabase.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.relay.SilencingRelay;
import io.registrar.fixture.sql.MySqlServer;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.MergedChanges;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A feed whose connections have died in silence goes on by a new one. */
@Tag("slow")
class SilentFeedTest {
  @Test
  void onPostgres() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    try (SilencingRelay relay = new SilencingRelay(database.server().address());
        Storage leader = database.open();
        Storage standby =
            database.open(
                Map.of("jdbc_url", PostgresServer.url(relay.address(), database.name())))) {
      assertGoesOn(leader, standby, relay);
    }
  }

  @Test
  void onMariaDb() throws Exception {
    MySqlServer server = MySqlServer.shared(MySqlServer.Flavour.MARIADB);
    String database = server.createDatabase();
    try (SilencingRelay relay = new SilencingRelay(server.address());
        Storage leader = server.open(server.url(database));
        Storage standby = server.open(server.url(database, relay.address()))) {
      assertGoesOn(leader, standby, relay);
    }
  }

  private static void assertGoesOn(Storage leader, Storage standby, SilencingRelay relay)
      throws StorageException {
    StorageSession session = lead(leader);
    session.commit(put("a", "1"), TIMEOUT);
    try (ChangeFeed feed = ((MergedChanges) standby).mergedChanges(0)) {
      assertThat(nextVersion(feed)).isEqualTo(1);
      relay.silence();
      session.commit(put("a", "2"), TIMEOUT);
      assertThat(nextVersion(feed)).isEqualTo(2);
    }
  }
}
