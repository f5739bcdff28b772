package io.registrar.log.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.net.FreePorts;
import io.registrar.log.internal.port.AddressBook;
import io.registrar.log.internal.transport.socket.RejectReason;
import io.registrar.log.paxos.MemberId;
import io.registrar.tck.fault.Deadline;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Peers that have left hold no link, and disturb no connection of those that are there. */
class FormerPeersTest {
  private final Deadline deadline = Deadline.after(Duration.ofSeconds(60));

  @Test
  @Tag("slow")
  void morePeersComeAndGoThanThereAreLinks() throws IOException {
    try (TestPeer eldest = TestPeer.start(1)) {
      for (int id = 2; id < AddressBook.MAX_LEARNED + 10; id++) {
        try (TestPeer passing = TestPeer.start(id)) {
          passing.knows(eldest);
          TestPeer.awaitBoth(eldest, passing);
        }
      }
      deadline.await(
          "the links of forgotten peers are freed",
          () -> eldest.network.counters().peers().size() <= AddressBook.MAX_LEARNED);
    }
  }

  @Test
  void aFormerPeerIsNotDialedWhereAnotherAnswers() throws IOException {
    try (TestPeer one = TestPeer.start(1);
        TestPeer heir = TestPeer.start(3)) {
      one.knows(heir);
      TestPeer.awaitBoth(one, heir);
      MemberId former = new MemberId(2);

      one.network.addresses().put(former, heir.address());

      for (TestPeer peer : List.of(one, heir)) {
        deadline.await("a dial is due", () -> failure(peer, former).isPresent());
        assertThat(failure(peer, former)).contains("another member has its address");
      }

      one.network.addresses().setMembers(List.of(former));
      deadline.await(
          "a voter's wrong address is reported", () -> one.refused(RejectReason.OTHER_MEMBER) > 0);
    }
  }

  @Test
  void aFormerPeerIsNotDialedAtTheAddressOfAVoterThatIsDown() throws IOException {
    try (TestPeer one = TestPeer.start(1)) {
      MemberId former = new MemberId(2);
      MemberId heir = new MemberId(3);
      InetSocketAddress address = TestPeer.loopback(FreePorts.next());
      one.network.addresses().setMembers(List.of(heir));
      one.network.addresses().put(heir, address);
      one.network.addresses().put(former, address);

      deadline.await("a dial is due", () -> failure(one, former).isPresent());
      assertThat(failure(one, former)).contains("another member has its address");
    }
  }

  @Test
  void aDeclinedAddressIsLearnedOnceItsMemberHasJoined() throws IOException {
    try (TestPeer full = TestPeer.start(1);
        TestPeer teller = TestPeer.start(2)) {
      AddressBook book = full.network.addresses();
      book.setMembers(List.of(full.id));
      for (int id = 100; id < 100 + AddressBook.MAX_LEARNED; id++) {
        book.put(new MemberId(id), full.address());
      }
      MemberId joining = new MemberId(3);
      teller.network.addresses().put(joining, teller.address());
      teller.knows(full);
      TestPeer.awaitDelivery(teller, full, "after the addresses");
      assertThat(book.find(joining)).isEmpty();

      book.setMembers(List.of(full.id, joining));

      deadline.await("the address is known", () -> book.find(joining).isPresent());
    }
  }

  private static Optional<String> failure(TestPeer at, MemberId of) {
    return Optional.ofNullable(at.network.counters().peers().get(of)).flatMap(PeerState::failure);
  }
}
