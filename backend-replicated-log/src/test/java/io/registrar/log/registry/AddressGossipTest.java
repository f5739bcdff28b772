package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.port.AddressBook;
import io.registrar.log.internal.port.MemberAddress;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import io.registrar.spi.Candidate;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Several kinds of notes share one channel, and each reader takes only its own kind. */
class AddressGossipTest {
  private static final MemberId ONE = new MemberId(1);
  private static final MemberId TWO = new MemberId(2);

  private final AddressBook there = new AddressBook();
  private final List<byte[]> sent = new ArrayList<>();
  private final AddressGossip teller = news(there);

  private AddressGossip news(AddressBook book) {
    return new AddressGossip(book, () -> List.of(TWO), (to, note) -> sent.add(note));
  }

  @Test
  void addressesAreSentEveryRound() {
    teller.setMaster(ONE, "http://one");
    there.announce(ONE, MemberAddress.read("one:1"));
    teller.broadcast();
    teller.broadcast();
    assertThat(sent).as("a member may have restarted in between").hasSize(2);
    there.announce(TWO, MemberAddress.read("two:2"));
    teller.broadcast();

    AddressBook here = new AddressBook();
    AddressGossip reader = news(here);
    reader.onNote(ONE, Bytes.of(sent.get(2)));
    assertThat(here.announcements()).isEqualTo(there.announcements());
    assertThat(reader.masterOf(ONE)).contains("http://one");
    assertThat(reader.masterOf(TWO)).isEmpty();
  }

  @Test
  void aMasterStaysKnownWhileItsMemberRestarts() {
    teller.setMaster(ONE, "http://one");
    teller.broadcast();
    news(there).broadcast();

    AddressGossip reader = news(new AddressBook());
    sent.forEach(note -> reader.onNote(ONE, Bytes.of(note)));

    assertThat(reader.masterOf(ONE)).contains("http://one");
  }

  @Test
  void formerMastersMakeRoomForThePresentOnes() {
    teller.setMaster(ONE, "http://one");
    teller.refuseWhile(() -> true);
    teller.broadcast();
    AddressGossip reader = news(new AddressBook());
    reader.setMaster(TWO, "http://two");

    for (int id = 3; id <= 200; id++) {
      reader.onNote(new MemberId(id), Bytes.of(sent.get(0)));
    }

    assertThat(reader.masterOf(new MemberId(200))).contains("http://one");
    assertThat(reader.wouldRefuse(new MemberId(200))).isTrue();
    assertThat(reader.masterOf(TWO)).contains("http://two");
    assertThat(reader.masterOf(new MemberId(3))).isEmpty();
  }

  @Test
  void noteKindsAreNotConfused() throws Exception {
    there.announce(ONE, MemberAddress.read("one:1"));
    teller.broadcast();
    LeadershipTransfer leader =
        new LeadershipTransfer(ONE, () -> List.of(TWO), (to, note) -> sent.add(note), any -> true);
    leader.name(new MemberId(3));
    LeaderAnnouncer announcer =
        new LeaderAnnouncer(
            Duration.ofMillis(50),
            Duration.ofMinutes(1),
            () -> List.of(ONE),
            (to, note) -> sent.add(note));
    Candidate leads = new Candidate("one", "http://one");
    assertThat(sent).hasSize(2);

    LeadershipTransfer standby =
        new LeadershipTransfer(TWO, List::of, (to, note) -> {}, any -> true);
    assertThat(standby.onNote(Bytes.of(sent.get(0)))).isFalse();
    assertThat(standby.shouldYield()).isFalse();
    assertThat(standby.onNote(Bytes.of(sent.get(1)))).isTrue();
    assertThat(standby.shouldYield()).isTrue();
    AddressBook here = new AddressBook();
    news(here).onNote(ONE, Bytes.of(sent.get(1)));
    assertThat(here.all()).isEmpty();

    announcer.onNote(
        ONE,
        Bytes.of(
            new byte[] {
              1, 0, 3, 'o', 'n', 'e', 0, 10, 'h', 't', 't', 'p', ':', '/', '/', 'o', 'n', 'e'
            }));
    assertThat(announcer.leader(Deadline.after(Duration.ofSeconds(1)))).contains(leads);
    sent.forEach(note -> announcer.onNote(ONE, Bytes.of(note)));
    assertThat(announcer.leader(Deadline.after(Duration.ofSeconds(1))))
        .as("they say nothing about who leads")
        .contains(leads);
  }
}
