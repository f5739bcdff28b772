package io.registrar.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.zookeeper.ServerProcess;
import io.registrar.spi.Candidate;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Storage;
import io.registrar.tck.fault.ChildJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An ensemble, of one, whose sessions live on one server alone, and so own no ephemeral nodes. */
@Tag("slow")
class LocalSessionsTest {
  /** The opening also waits for the start of the server's JVM. */
  private static final Duration START = Duration.ofMinutes(2);

  private static Path configure(Path directory, int clientPort) throws Exception {
    Path data = Files.createDirectory(directory.resolve("data"));
    Files.writeString(data.resolve("myid"), "1");
    return Files.writeString(
        directory.resolve("zoo.cfg"),
        """
        tickTime=500
        initLimit=20
        syncLimit=20
        dataDir=%s
        admin.enableServer=false
        standaloneEnabled=false
        localSessionsEnabled=true
        server.1=127.0.0.1:%s:%s;127.0.0.1:%s
        """
            .formatted(
                data,
                Integer.toString(FreePorts.next()),
                Integer.toString(FreePorts.next()),
                Integer.toString(clientPort)));
  }

  @Test
  void candidateIsToldWhichSettingPreventsLeading(@TempDir Path directory) throws Exception {
    int port = FreePorts.next();
    String configuration = configure(directory, port).toString();
    try (ChildJvm server =
            ChildJvm.start(ServerProcess.class, START.multipliedBy(2), configuration);
        Storage storage = Registries.open("zk://127.0.0.1:" + port + "/local", Map.of(), START)) {
      Registries.commit(Registries.lead(storage), "a", "1");

      assertThatThrownBy(
              () ->
                  storage.election().campaign(new Candidate("m1", "http://m1"), Registries.TIMEOUT))
          .isInstanceOf(IncompatibleException.class)
          .hasMessageContaining("localSessionsUpgradingEnabled=true");

      assertThat(server.isAlive()).isTrue();
    }
  }
}
