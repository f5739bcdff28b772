package io.registrar.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.leader.LeaderElector;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.Deadline;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import io.registrar.zookeeper.internal.node.Layout;
import io.registrar.zookeeper.internal.node.TreeFormat;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.curator.test.InstanceSpec;
import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An address that has the path after each server never founds a registry. */
@Tag("slow")
class ServersInPathTest {
  private static final String FORM = "zk://host1:2181,host2:2181/path";

  @TempDir Path work;

  @Test
  void aNewRegistryIsRefusedAndAnExistingOneOpensWithAWarning() throws Exception {
    String path = "/shop,b:2181/shop";
    try (var server = new TestingServer();
        Storage other = Registries.open("zk://" + server.getConnectString() + "/eu,us")) {
      String address = "zk://" + server.getConnectString() + path;
      EnsembleClient ensemble = ((ZooKeeperStorage) other).ensemble();

      assertThatThrownBy(() -> Registries.open(address).close())
          .isInstanceOf(IncompatibleException.class)
          .hasMessageContaining(FORM);
      assertThat(ensemble.curator().getChildren().forPath("/")).containsOnly("zookeeper", "eu,us");

      RegistryName name = RegistryName.DEFAULT;
      new RegistryTree(ensemble, Layout.of(path, name), name, TreeFormat.ALL)
          .open(io.registrar.spi.support.Deadline.after(Registries.TIMEOUT));
      PrintStream before = System.err;
      var log = new ByteArrayOutputStream();
      System.setErr(new PrintStream(log, true, UTF_8));
      try (Storage existing = Registries.open(address)) {
        Registries.lead(existing).close();
      } finally {
        System.setErr(before);
      }
      assertThat(log.toString(UTF_8)).containsOnlyOnce(FORM);

      server.stop();
      try (var one = patientElector("one", address);
          var two = patientElector("two", address)) {
        Deadline.after(Registries.TIMEOUT)
            .await("the reason shows the form", () -> one.health().explanation().contains(FORM));
        server.restart();
        Deadline.after(Registries.TIMEOUT)
            .await(
                "one leads, and both are in order",
                () ->
                    (one.registrar().isPresent() || two.registrar().isPresent())
                        && one.health().isInOrder()
                        && two.health().isInOrder());
      }
    }
  }

  /** Its first opening outlasts the test, so no failed attempt can supply the reason. */
  private LeaderElector patientElector(String name, String address) {
    return LeaderElector.on("zookeeper", work.resolve(name), Map.of("zk", address))
        .address(name)
        .options(options -> options.fetchTimeout(Registries.TIMEOUT.multipliedBy(3)))
        .start();
  }

  @Test
  void theFormIsShownWhileTheOneServerIsUnreachable() {
    var provider = new ZooKeeperStorageProvider();
    String address = "zk://127.0.0.1:" + InstanceSpec.getRandomPort() + "/shop,b:2181/shop";
    var settings =
        StorageSettings.read(provider, RegistryName.DEFAULT, Path.of("."), Map.of("zk", address));

    assertThatThrownBy(() -> provider.open(settings, Duration.ofMillis(100)))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContainingAll("could be reached", FORM);
  }
}
