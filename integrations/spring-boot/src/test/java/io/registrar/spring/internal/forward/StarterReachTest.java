package io.registrar.spring.internal.forward;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.fixture.net.FreePorts;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A standby that cannot connect to the address of its leader. */
class StarterReachTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  @TempDir Path work;

  /** The server never shakes hands or answers, like one whose request threads are all busy. */
  @ParameterizedTest
  @ValueSource(strings = {"http", "https"})
  void aBusyLeaderLeavesEvenANewStandbyInOrder(String scheme) throws Exception {
    SharedMemory memory = new SharedMemory();
    try (var busy = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        LeaderElector leader =
            LeaderElector.on("memory", work.resolve("a"), memory::open)
                .address(scheme + "://127.0.0.1:" + busy.getLocalPort())
                .start()) {
      leader.awaitLead(LONG);
      busy.setSoTimeout((int) LONG.toMillis());
      try (LeaderElector standby =
              LeaderElector.on("memory", work.resolve("b"), memory::open).start();
          var monitor = new ReachMonitor(standby, Duration.ZERO)) {
        await().atMost(LONG).until(() -> standby.health().isInOrder());
        monitor.start();
        // The second probe shows that the first has been judged.
        try (Socket first = busy.accept();
            Socket second = busy.accept()) {
          assertThat(standby.health().isInOrder()).as(standby.health().explanation()).isTrue();
          assertThat(first.getInputStream().readAllBytes()).isEmpty();
          assertThat(second.getInputStream().readAllBytes()).isEmpty();
        }
      }
    }
  }

  @Test
  void itIsOutOfOrderAndNamesTheAddressUntilThatAnswers() throws Exception {
    int port = FreePorts.next();
    String closed = "http://127.0.0.1:" + port;
    SharedMemory memory = new SharedMemory();
    try (LeaderElector leader =
        LeaderElector.on("memory", work.resolve("a"), memory::open).address(closed).start()) {
      leader.awaitLead(LONG);
      try (LeaderElector standby =
              LeaderElector.on("memory", work.resolve("b"), memory::open).start();
          var monitor = new ReachMonitor(standby, Duration.ofHours(1))) {
        await().atMost(LONG).until(() -> standby.health().isInOrder());
        monitor.start();
        await().atMost(LONG).until(() -> standby.health().explanation().contains(closed));
        assertThat(standby.health().isInOrder()).isFalse();

        try (var server = new ServerSocket(port, 50, InetAddress.getLoopbackAddress())) {
          await().atMost(LONG).until(() -> standby.health().isInOrder());
          server.accept().close();
        }
        // This resembles a dead leader whose lease has not expired yet.
        await().during(Duration.ofSeconds(5)).until(() -> standby.health().isInOrder());
      }
    }
  }
}
