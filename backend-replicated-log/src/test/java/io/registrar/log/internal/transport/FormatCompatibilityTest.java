package io.registrar.log.internal.transport;

import io.registrar.log.StoredForms;
import io.registrar.log.internal.port.ClientRequest;
import io.registrar.log.internal.transport.client.ClientRequestCodec;
import io.registrar.log.internal.transport.socket.AddressCodec;
import io.registrar.log.internal.transport.socket.Packet;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.Incarnation;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Members and clients greet and ask one another as the first release did. */
class FormatCompatibilityTest {
  private static final MemberId NINE = new MemberId(9);
  private static final InetSocketAddress ADDRESS =
      InetSocketAddress.createUnresolved("host-9.example", 5151);
  private static final Member MEMBER = new Member(new MemberId(3), new Incarnation(-5));

  @Test
  void greetings() throws Exception {
    EnsembleId ensemble = new EnsembleId(-1, Long.MIN_VALUE);
    Map<String, byte[]> forms = new TreeMap<>();
    forms.put(
        "hello",
        HelloCodec.write(
            new Hello(
                new PeerIdentity(MEMBER, Optional.of(ensemble)),
                Map.of(NINE, ADDRESS),
                Optional.empty())));
    forms.put(
        "hello-without-ensemble",
        HelloCodec.write(
            new Hello(new PeerIdentity(MEMBER, Optional.empty()), Map.of(), Optional.empty())));
    forms.put(
        "hello-with-name",
        HelloCodec.write(
            new Hello(new PeerIdentity(MEMBER, Optional.empty()), Map.of(), Optional.of("jobs"))));
    forms.put("addresses", AddressCodec.write(Map.of(NINE, ADDRESS)).toArray());
    StoredForms.check("greeting", forms);
  }

  @Test
  void kindsOfPackets() throws Exception {
    Map<String, byte[]> forms = new TreeMap<>();
    Map<String, Packet.Kind> kinds = new TreeMap<>();
    kinds.put("hello", Packet.Kind.HELLO);
    kinds.put("refused", Packet.Kind.REFUSED);
    kinds.put("frame", Packet.Kind.FRAME);
    kinds.put("pulse", Packet.Kind.PULSE);
    kinds.put("addresses", Packet.Kind.ADDRESSES);
    kinds.put("request", Packet.Kind.REQUEST);
    kinds.put("part", Packet.Kind.PART);
    kinds.put("end", Packet.Kind.END);
    kinds.put("denied", Packet.Kind.DENIED);
    kinds.put("failed", Packet.Kind.FAILED);
    kinds.forEach((name, kind) -> forms.put(name, new byte[] {(byte) kind.code()}));
    StoredForms.check("packet", forms);
  }

  @Test
  void requestsOfClients() throws Exception {
    Map<String, ClientRequest> requests = new TreeMap<>();
    requests.put("status", new ClientRequest.Status());
    requests.put("read-state", new ClientRequest.ReadState());
    requests.put("read-changes", new ClientRequest.ReadChanges(1L << 40));
    requests.put("list-members", new ClientRequest.ListMembers());
    requests.put("add-member", new ClientRequest.AddMember(NINE, ADDRESS));
    requests.put("promote-member", new ClientRequest.PromoteMember(NINE));
    requests.put("remove-member", new ClientRequest.RemoveMember(NINE));
    Map<String, byte[]> forms = new TreeMap<>();
    requests.forEach((name, request) -> forms.put(name, ClientRequestCodec.write(request)));
    StoredForms.check("request", forms);
  }
}
