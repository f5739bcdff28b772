package io.registrar.log.internal.transport.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.transport.ProxiedPair;
import io.registrar.log.internal.transport.TestPeer;
import io.registrar.log.paxos.Bytes;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.Direction;
import io.registrar.tck.fault.TcpProxy;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A large frame that takes long to arrive. */
@Timeout(120)
class ThinLinkTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final Bytes LARGE = Bytes.of(new byte[1 << 20]);

  private static TestPeer start(int id) throws IOException {
    NetworkTiming patient =
        new NetworkTiming(
            Duration.ofMillis(50),
            Duration.ofMinutes(10),
            LONG,
            Duration.ofMillis(20),
            Duration.ofMillis(200));
    return TestPeer.start(TestPeer.options(id, 0).withTiming(patient), Optional.of(TestPeer.OURS));
  }

  @Test
  void anUrgentFrameOvertakesItAndAnOrdinaryOneDoesNot() throws Exception {
    try (ProxiedPair pair = ProxiedPair.between(start(1), start(2))) {
      Bytes urgent = TestPeer.bytes("urgent");
      Bytes ordinary = TestPeer.bytes("ordinary");
      // Whichever connection carries the large frame stops in the middle of it.
      holdSoon(pair.toTwo, Direction.TO_SERVER);
      holdSoon(pair.toOne, Direction.TO_CLIENT);

      pair.one.network.send(pair.two.id, LARGE);
      Deadline.after(LONG)
          .await(
              "the urgent frame has arrived",
              () -> {
                pair.one.network.sendUrgent(pair.two.id, urgent);
                return pair.two.receives(pair.one, urgent, Duration.ofMillis(200));
              });
      TestPeer.awaitDelivery(pair.two, pair.one, "an answer on the other connection");
      pair.one.network.send(pair.two.id, ordinary);
      pair.heal();

      List<Integer> sizes = new ArrayList<>();
      while (sizes.size() < 2) {
        Bytes next = pair.two.mailbox.take().frame();
        if (!next.equals(urgent)) {
          sizes.add(next.size());
        }
      }
      assertThat(sizes).containsExactly(LARGE.size(), ordinary.size());
    }
  }

  private static void holdSoon(TcpProxy proxy, Direction direction) {
    proxy.holdAfter(direction, LARGE.size() / 2);
  }

  @Test
  void aConnectionIsNotSilentWhileItsBytesArrive() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Socket sender = new Socket(server.getInetAddress(), server.getLocalPort());
        Socket receiver = server.accept()) {
      Connection connection = Connection.over(receiver, receiver);
      long before = connection.lastReadAt();
      CompletableFuture<Packet> packet = new CompletableFuture<>();
      new Thread(() -> read(connection, packet)).start();
      OutputStream out = sender.getOutputStream();

      out.write(new byte[] {0, 0, 0, 2, 3, 0, 0, 0, 0, 0, 0, 0, 0, 'a'});

      Deadline.after(LONG).await("the first half counts", () -> connection.lastReadAt() != before);
      assertThat(packet).isNotDone();
      out.write('b');
      assertThat(packet.get(LONG.toSeconds(), TimeUnit.SECONDS).text()).isEqualTo("ab");
    }
  }

  private static void read(Connection connection, CompletableFuture<Packet> into) {
    try {
      into.complete(connection.read(100));
    } catch (IOException | ConnectionRejectedException e) {
      into.completeExceptionally(e);
    }
  }

  @Test
  void theRoundTripIsThatOfTheFastestAcknowledgement() {
    AckDelay delay = new AckDelay();
    long now = 0;
    for (int packet = 1; packet <= 20; packet++) {
      delay.sent(packet, now);
      now += Duration.ofMillis(packet % 3 == 0 ? 400 : 900).toNanos();
      delay.acknowledged(packet, now);
    }
    assertThat(delay.roundTrip()).isEqualTo(Duration.ofMillis(400));

    delay.sent(21, now);
    assertThat(delay.latest(now + LONG.toNanos())).isEqualTo(LONG);
    delay.acknowledged(21, now + 5);

    assertThat(delay.roundTrip()).isEqualTo(Duration.ofNanos(5));
  }
}
