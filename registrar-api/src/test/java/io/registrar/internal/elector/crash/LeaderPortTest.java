package io.registrar.internal.elector.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.internal.elector.crash.Suspicion.Plain;
import io.registrar.internal.elector.crash.Suspicion.Reached;
import io.registrar.internal.elector.crash.Suspicion.Refused;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeaderPortTest {
  private static final Duration LONG = Duration.ofSeconds(30);

  private final AtomicInteger renewals = new AtomicInteger();
  private final PortConnection standby = new PortConnection();
  private final List<Socket> others = new ArrayList<>();
  private LeaderPort port;

  @BeforeEach
  void open() throws IOException {
    port = LeaderPort.open(new InetSocketAddress("127.0.0.1", 0));
  }

  @AfterEach
  void close() throws IOException {
    standby.close();
    port.close();
    for (Socket other : others) {
      other.close();
    }
  }

  @Test
  void itGoesOnAfterAnError() throws IOException {
    port.offer(
        Optional.of(
            new LeaderPort.Offer(
                new PortGreeting("ann", "1"),
                () -> {
                  renewals.incrementAndGet();
                  throw new StackOverflowError();
                })));
    reach("1");
    standby.close();
    await().atMost(LONG).until(() -> renewals.get() > 0);
    offer("2");
    reach("2");
  }

  @Test
  void itListensAtTheGivenAddressAlone() {
    assertThat(port.address().getAddress().getHostAddress()).isEqualTo("127.0.0.1");
  }

  @Test
  void onlyAClosedPortRefuses() throws IOException {
    assertThat(standby.dial(port.address(), "ann")).isEqualTo(Plain.INCONCLUSIVE);
    offer("1");
    assertThat(standby.dial(port.address(), "another master")).isEqualTo(Plain.INCONCLUSIVE);
    reach("1");

    port.close();
    assertThat(standby.awaitEnd(LONG)).isTrue();
    assertThat(standby.dial(port.address(), "ann")).isEqualTo(new Refused(port.address()));
    LeaderPort.open(port.address()).close();
  }

  @Test
  void aSilentPortIsNoEvidenceAndCostsNoConnectionThatIsHeld() throws IOException {
    offer("1");
    reach("1");
    try (ServerSocket paused = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      assertThat(standby.dial((InetSocketAddress) paused.getLocalSocketAddress(), "ann"))
          .isEqualTo(Plain.INCONCLUSIVE);
    }
    assertThat(standby.awaitEnd(Duration.ofMillis(1))).isFalse();
  }

  @Test
  void aNewLeadershipHangsUpOnTheWatchersOfTheOld() {
    offer("1");
    reach("1");
    offer("2");
    assertThat(standby.awaitEnd(LONG)).isTrue();
    reach("2");
  }

  @Test
  void aLostWatcherMakesTheLeaderRenewRepeatedly() throws IOException {
    offer("1");
    Socket watcher = connect();
    assertThat(watcher.getInputStream().read()).isPositive();
    assertThat(renewals).hasValue(0);
    watcher.close();
    await().atMost(LONG).until(() -> renewals.get() > Suspicion.DEPOSE_ATTEMPTS);
  }

  @Test
  void beyondItsLimitItAcceptsAndCloses() throws IOException {
    offer("1");
    for (int i = 0; i < LeaderPort.MOST_WATCHERS; i++) {
      assertThat(connect().getInputStream().read()).isPositive();
    }
    assertThat(connect().getInputStream().read()).isEqualTo(-1);

    others.get(0).getOutputStream().write('x'); // no standby does that
    reach("1");
  }

  private void offer(String identity) {
    var greeting = new PortGreeting("ann", identity);
    port.offer(Optional.of(new LeaderPort.Offer(greeting, renewals::incrementAndGet)));
  }

  private void reach(String identity) {
    Reached expected = new Reached(port.address(), identity);
    await()
        .pollInSameThread()
        .atMost(LONG)
        .until(() -> standby.dial(port.address(), "ann").equals(expected));
  }

  private Socket connect() throws IOException {
    Socket socket = new Socket(port.address().getAddress(), port.address().getPort());
    others.add(socket);
    socket.setSoTimeout((int) LONG.toMillis());
    return socket;
  }
}
