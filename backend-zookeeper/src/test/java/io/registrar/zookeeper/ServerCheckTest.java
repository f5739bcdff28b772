package io.registrar.zookeeper;

import static io.registrar.zookeeper.Registries.TIMEOUT;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.zookeeper.EmbeddedServer;
import io.registrar.spi.Candidate;
import io.registrar.spi.Leadership;
import io.registrar.spi.Storage;
import io.registrar.spi.support.Deadline;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The check beside a listed port at which no server answers at first. */
@Tag("slow")
class ServerCheckTest {
  private final int other = FreePorts.next();

  @TempDir private Path directory;

  @Test
  void requestsWaitForTheCheckOfTheirConnection() throws Exception {
    try (EmbeddedServer server = EmbeddedServer.start(directory);
        Storage storage = open(server);
        ServerSocket silent = listen()) {
      EnsembleClient ensemble = ((ZooKeeperStorage) storage).ensemble();
      Deadline now = Deadline.after(Duration.ZERO);
      // Begins a check, as a new connection does. The silent server keeps it undecided for a while.
      Throwable undecided = catchThrowable(() -> ensemble.checkServers("/m/registry/fence", now));

      assertThat(ensemble.awaitConnected(Deadline.after(TIMEOUT))).isTrue();
      assertThat(ensemble.isAdmitted(now)).as("admitted after: %s", undecided).isTrue();
    }
  }

  @Test
  void afterAFailedSessionTheNextWaitsUntilTheServerNamesAMode() throws Exception {
    try (EmbeddedServer server = EmbeddedServer.start(directory);
        Storage storage = open(server);
        ServerSocket sidecar = listen()) {
      assertThat(isAskedItsMode(sidecar, "")).isTrue();
      assertThat(isAskedItsMode(sidecar, "")).as("the first session").isFalse();
      // The client of that session may dial again before it is closed.
      for (int dials = 0; !isAskedItsMode(sidecar, ""); dials++) {
        assertThat(dials).isLessThan(100);
      }

      assertThat(isAskedItsMode(sidecar, "Mode: standalone\n")).as("no second session").isTrue();
      assertThat(isAskedItsMode(sidecar, "")).as("a session after the mode").isFalse();
      assertThat(storage.warnings()).isEmpty();
    }
  }

  @Test
  void aCandidateThatAvoidsEveryServerSaysThatItNeedsARestart() throws Exception {
    Candidate ann = new Candidate("ann", "here");
    try (EmbeddedServer server = EmbeddedServer.start(directory.resolve("one"));
        Storage storage = open(server)) {
      Leadership lead = storage.election().campaign(ann, TIMEOUT).orElseThrow();
      try (EmbeddedServer second = EmbeddedServer.start(directory.resolve("two"), other)) {
        assertThat(lead.awaitEnd(TIMEOUT)).isTrue();
        io.registrar.tck.fault.Deadline.after(TIMEOUT)
            .await("it has left", () -> !storage.warnings().isEmpty());
      }
      EnsembleClient ensemble = ((ZooKeeperStorage) storage).ensemble();
      io.registrar.tck.fault.Deadline.after(TIMEOUT)
          .await("no connection", () -> ensemble.handle().isEmpty());

      assertThatThrownBy(() -> storage.election().campaign(ann, Duration.ofSeconds(1)))
          .hasMessageContaining("needs a restart");
    }
  }

  /** Takes the next connection and closes it; false if it was for a session. */
  private static boolean isAskedItsMode(ServerSocket port, String answer) throws IOException {
    try (Socket socket = port.accept()) {
      socket.setSoTimeout(port.getSoTimeout());
      boolean asked = new String(socket.getInputStream().readNBytes(4), US_ASCII).equals("srvr");
      if (asked) {
        socket.getOutputStream().write(answer.getBytes(US_ASCII));
      }
      return asked;
    }
  }

  /** Call this before {@link #listen}, so that the client does not wait at the other port. */
  private Storage open(EmbeddedServer server) throws Exception {
    return Registries.open("zk://" + server.connectString() + ",127.0.0.1:" + other + "/m");
  }

  private ServerSocket listen() throws IOException {
    ServerSocket port = new ServerSocket(other, 50, InetAddress.getLoopbackAddress());
    port.setSoTimeout(Math.toIntExact(TIMEOUT.toMillis()));
    return port;
  }
}
