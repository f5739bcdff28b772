package io.registrar.log.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.log.internal.port.ClientRequest;
import io.registrar.log.internal.transport.client.ClientRequestCodec;
import io.registrar.log.internal.transport.socket.ConnectionRejectedException;
import io.registrar.log.internal.transport.socket.RejectReason;
import io.registrar.log.paxos.Incarnation;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Encoded packets round-trip, and malformed ones are rejected. */
class NetworkCodecTest {
  private static final Member MEMBER = new Member(new MemberId(65_535), new Incarnation(-1));

  private static Hello hello(Map<MemberId, InetSocketAddress> addresses) {
    return new Hello(
        new PeerIdentity(MEMBER, Optional.of(TestPeer.OURS)), addresses, Optional.empty());
  }

  @Test
  void aHelloIsReadAsItWasWritten() throws ConnectionRejectedException {
    Hello full =
        hello(
            Map.of(
                new MemberId(1), InetSocketAddress.createUnresolved("host.example", 65_535),
                new MemberId(2), InetSocketAddress.createUnresolved("2001:db8::1", 1)));
    assertThat(HelloCodec.read(HelloCodec.write(full))).isEqualTo(full);
    Hello empty = new Hello(new PeerIdentity(MEMBER, Optional.empty()), Map.of(), Optional.empty());
    assertThat(HelloCodec.read(HelloCodec.write(empty))).isEqualTo(empty);
  }

  @Test
  void helloStaysBelowTheSizeLimitAndListsTheFirstAddresses() throws ConnectionRejectedException {
    Map<MemberId, InetSocketAddress> many = new LinkedHashMap<>();
    for (int i = 200; i >= 1; i--) {
      many.put(new MemberId(i), InetSocketAddress.createUnresolved("h".repeat(255), i));
    }
    byte[] written = HelloCodec.write(hello(many));
    assertThat(written.length).isLessThan(HelloCodec.MOST_BYTES / 2);
    assertThat(HelloCodec.read(written).addresses().keySet())
        .containsExactlyElementsOf(many.keySet().stream().limit(30).toList());
  }

  @Test
  void aLaterVersionMayAddToTheEnd() throws ConnectionRejectedException {
    byte[] written = HelloCodec.write(hello(Map.of()));
    byte[] later = Arrays.copyOf(written, written.length + 7);
    assertThatThrownBy(() -> HelloCodec.read(later))
        .isInstanceOf(ConnectionRejectedException.class);
    later[4] = 2;
    assertThat(HelloCodec.read(later)).isEqualTo(hello(Map.of()));

    Hello named = new Hello(hello(Map.of()).who(), Map.of(), Optional.of("jobs"));
    assertThat(HelloCodec.read(HelloCodec.write(named))).isEqualTo(named);
    byte[] third = Arrays.copyOf(HelloCodec.write(named), written.length + 20);
    third[4] = 3;
    assertThat(HelloCodec.read(third)).isEqualTo(named);
  }

  @Test
  @Tag("slow")
  void noBytesMakeAReaderFailInAnotherWay() {
    Random random = new Random(7);
    byte[] good = HelloCodec.write(hello(Map.of(new MemberId(3), TestPeer.loopback(3))));
    int read = 0;
    for (int i = 0; i < 20_000; i++) {
      byte[] bytes = good.clone();
      for (int flips = random.nextInt(4); flips >= 0; flips--) {
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      }
      try {
        HelloCodec.read(Arrays.copyOf(bytes, random.nextInt(bytes.length + 4)));
        read++;
      } catch (ConnectionRejectedException refused) {
        assertThat(refused.refusal()).isEqualTo(RejectReason.NOT_OURS);
      }
      byte[] request = Arrays.copyOf(bytes, random.nextInt(12));
      random.nextBytes(request);
      try {
        assertThat(ClientRequestCodec.read(request)).isNotNull();
      } catch (IOException refused) {
        assertThat(refused).hasMessageNotContaining("Exception");
      }
    }
    assertThat(read).as("some are still hellos").isPositive();
  }

  @Test
  void invalidRequestIsRefused() {
    byte[] negative = ClientRequestCodec.write(new ClientRequest.ReadChanges(0));
    negative[2] = -1;
    assertThatThrownBy(() -> ClientRequestCodec.read(negative))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("versions begin with 0");
    byte[] later = ClientRequestCodec.write(new ClientRequest.Status());
    later[0] = 2;
    assertThatThrownBy(() -> ClientRequestCodec.read(later))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("speaks version 1, not 2");
  }
}
