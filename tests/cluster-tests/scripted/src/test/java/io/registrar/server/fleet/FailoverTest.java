package io.registrar.server.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.sql.PostgresServer;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The main promise with several masters: whoever leads has every record that any acknowledged. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FailoverTest {
  @TempDir private Path directory;

  @Tag("slow")
  @Test
  void anotherLeadsWhenTheLeaderIsKilledOrPausedOrToldToStop() throws Exception {
    PostgresServer server = PostgresServer.shared();
    try (MasterCluster cluster =
        new MasterCluster(server, server.url(server.createDatabase()), directory)) {
      ChildMaster first = cluster.start(1);
      cluster.awaitLeader();
      cluster.start(2);
      cluster.start(3);
      try (FleetProcess fleet =
          FleetProcess.start(cluster.addresses(), 200, directory.resolve("fleet.log"))) {
        fleet.awaitAcknowledged(300);
        first.kill();
        ChildMaster second = cluster.awaitLeader(first);
        fleet.awaitAcknowledged(300);
        assertThat(fleet.check().problems()).isEmpty();

        second.pause();
        ChildMaster third = cluster.awaitLeader(first, second);
        fleet.awaitAcknowledged(300);
        second.resume();
        assertThat(second.awaitExit()).as("it has lost the lead").isEqualTo(4);
        assertThat(fleet.check().problems()).isEmpty();

        cluster.restartEnded();
        assertThat(third.terminate()).isZero();
        cluster.awaitLeader(third);
        fleet.awaitAcknowledged(300);
        assertThat(fleet.check().problems()).isEmpty();
      }
    }
  }
}
