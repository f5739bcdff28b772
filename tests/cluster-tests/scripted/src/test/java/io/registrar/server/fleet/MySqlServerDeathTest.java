package io.registrar.server.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.sql.MySqlServer;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Two masters under a fleet, whose MariaDB or MySQL dies and is replaced by its replica. */
@Tag("long")
class MySqlServerDeathTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @EnumSource
  void theFleetLosesNothingWhenTheReplicaIsPromoted(MySqlServer.Flavour flavour) throws Exception {
    try (MySqlServer primary = MySqlServer.startReplicating(flavour);
        MySqlServer replica = MySqlServer.startReplicating(flavour)) {
      replica.follow(primary);
      String url = primary.url(primary.createDatabase(), primary.address(), replica.address());
      try (MasterCluster cluster =
              new MasterCluster(primary, url, directory, "--jdbc_lease=30secs");
          FleetProcess fleet = start(cluster)) {
        fleet.awaitAcknowledged(1000);
        primary.kill();
        replica.promote();
        fleet.awaitAcknowledged(1000);
        assertThat(fleet.check().problems()).isEmpty();
        primary.resume(); // writable, and first in the URL
        cluster.remove(cluster.awaitLeaderId()).terminate();
        fleet.awaitAcknowledged(1000);
        assertThat(fleet.check().problems()).isEmpty();
      }
    }
  }

  private FleetProcess start(MasterCluster cluster) throws Exception {
    cluster.start(1);
    cluster.awaitLeader();
    cluster.start(2);
    return FleetProcess.start(cluster.addresses(), 300, directory.resolve("fleet.log"));
  }
}
