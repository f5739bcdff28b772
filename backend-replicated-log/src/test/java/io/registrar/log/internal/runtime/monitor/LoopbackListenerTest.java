package io.registrar.log.internal.runtime.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.registrar.log.LogCapture;
import io.registrar.log.internal.transport.PeerState.Reach;
import io.registrar.log.paxos.MemberId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Loopback is a mistake only if peers on other machines cannot get there. */
class LoopbackListenerTest {
  @AutoClose private final LogCapture log = new LogCapture(LoopbackListener.class.getName());

  private static Optional<LoopbackListener> at(String number) throws IOException {
    InetAddress named =
        InetAddress.getByAddress("node1", InetAddress.getAllByName(number)[0].getAddress());
    return LoopbackListener.at(
        new InetSocketAddress(named, 5051), new MemberId(1), name -> "<" + name + ">");
  }

  @Test
  void namesTheAddressAndTheOptionOnce() throws IOException {
    for (String number : List.of("127.0.1.1", "0:0:0:0:0:0:0:1")) {
      log.lines.clear();
      LoopbackListener listener = at(number).orElseThrow();
      listener.check(() -> List.of(Reach.NONE, Reach.NONE));
      listener.check(() -> List.of(Reach.DIALED, Reach.DIALED));
      assertThat(log.lines)
          .singleElement()
          .asString()
          .contains("node1:5051", number, "<log_listen>")
          .isEqualTo(listener.warning().orElseThrow());
    }
  }

  @Test
  void otherAddressesAreNotChecked() throws IOException {
    for (String number : List.of("0.0.0.0", "::", "192.0.2.1")) {
      assertThat(at(number)).isEmpty();
    }
  }

  @Test
  void isQuietUntilAPeerIsElsewhere() throws IOException {
    LoopbackListener listener = at("127.0.0.1").orElseThrow();
    listener.check(() -> List.of());
    assertThat(log.lines).isEmpty();
    listener.check(() -> List.of(Reach.DIALED));
    assertThat(listener.warning()).isPresent();
  }

  @Test
  void aPeerThatCameThroughAProxyEndsItForGood() throws IOException {
    for (Reach through : List.of(Reach.ACCEPTED, Reach.BOTH)) {
      LoopbackListener listener = at("127.0.0.1").orElseThrow();
      listener.check(() -> List.of(Reach.NONE, Reach.NONE));
      listener.check(() -> List.of(Reach.NONE, through));
      listener.check(() -> List.of(Reach.NONE, Reach.NONE));
      assertThat(listener.warning()).isEmpty();
    }
  }

  @Test
  void behindAProxyThePeersAreNotLocatedAgain() throws IOException {
    LoopbackListener listener = at("127.0.0.1").orElseThrow();
    listener.check(() -> List.of(Reach.BOTH));
    listener.check(() -> fail("the network interfaces were searched again"));
  }
}
