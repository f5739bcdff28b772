package io.registrar.campaign.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.RegistryName;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.UnavailableException;
import io.registrar.zookeeper.ZooKeeperStorageProvider;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two faults at once: ZooKeeper does not answer, and the wall clock is set back. */
@Tag("long")
class ClockSetBackTest {
  private static final int TIMED_OUT = 42;

  @Test
  void aWaitForZooKeeperEndsInTime(@TempDir Path home) throws Exception {
    Hardware hardware = new Hardware(home.resolve("hardware"), home.resolve("disk"));
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      ProcessBuilder program =
          new ProcessBuilder(
                  Machine.java(Client.class, "zk://127.0.0.1:" + silent.getLocalPort() + "/a"))
              .redirectErrorStream(true)
              .redirectOutput(home.resolve("client.log").toFile());
      program.environment().putAll(hardware.environment());
      Process client = program.start();
      try {
        // Again and again, so that one step falls into the wait.
        for (int step = 1; step <= 120 && !client.waitFor(500, TimeUnit.MILLISECONDS); step++) {
          hardware.turn(Hardware.Knob.CLOCK_SECONDS, -3600 * step);
        }
        assertThat(client.isAlive()).as("it still waits").isFalse();
        assertThat(client.exitValue()).isEqualTo(TIMED_OUT);
      } finally {
        client.destroyForcibly().waitFor();
      }
    }
  }

  /** Opens the storage at the URL that is its argument. */
  static final class Client {
    private Client() {}

    public static void main(String[] arguments) throws Exception {
      ZooKeeperStorageProvider provider = new ZooKeeperStorageProvider();
      StorageSettings settings =
          StorageSettings.read(
              provider, RegistryName.DEFAULT, Path.of("."), Map.of("zk", arguments[0]));
      try {
        provider.open(settings, Duration.ofSeconds(8)).close();
      } catch (UnavailableException e) {
        System.exit(TIMED_OUT);
      }
    }
  }
}
