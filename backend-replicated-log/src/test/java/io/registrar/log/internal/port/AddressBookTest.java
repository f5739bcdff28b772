package io.registrar.log.internal.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.paxos.MemberId;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which source of a member's address takes precedence. */
class AddressBookTest {
  private static final MemberId ONE = new MemberId(1);
  private static final MemberId TWO = new MemberId(2);
  private static final InetSocketAddress HERE = InetSocketAddress.createUnresolved("here", 1);
  private static final InetSocketAddress THERE = InetSocketAddress.createUnresolved("there", 1);

  private final AddressBook book = new AddressBook();

  @Test
  void membersOwnAddressReplacesTheKnownOne() {
    book.put(ONE, HERE);
    book.learn(ONE, Map.of(ONE, THERE));
    assertThat(book.find(ONE)).contains(THERE);
  }

  @Test
  void gossipedAddressesOnlyFillGaps() {
    book.put(ONE, HERE);
    book.learn(TWO, Map.of(ONE, THERE, new MemberId(3), THERE));
    assertThat(book.find(ONE)).contains(HERE);
    assertThat(book.find(new MemberId(3))).contains(THERE);
  }

  @Test
  void newerAddressWinsFromAnySource() {
    book.announce(ONE, HERE);
    AddressBook.DatedAddress first = book.announcements().get(ONE);
    book.learn(ONE, Map.of(ONE, THERE));
    assertThat(book.find(ONE)).as("what has no time is older").contains(HERE);
    book.merge(ONE, new AddressBook.DatedAddress(THERE, first.since()));
    assertThat(book.find(ONE)).as("no later").contains(HERE);
    book.merge(ONE, new AddressBook.DatedAddress(THERE, first.since() + 1));
    assertThat(book.find(ONE)).contains(THERE);
    book.announce(ONE, HERE);
    assertThat(book.announcements().get(ONE).since()).isGreaterThan(first.since() + 1);
  }

  /** A clock that was ahead does not keep an operator from moving a member. */
  @Test
  void announcedAddressIsNewerThanTheKnownOne() {
    long ahead = System.currentTimeMillis() + 1_000_000_000;
    book.merge(ONE, new AddressBook.DatedAddress(HERE, ahead));
    book.announce(ONE, THERE);
    assertThat(book.announcements().get(ONE))
        .isEqualTo(new AddressBook.DatedAddress(THERE, ahead + 1));
  }

  @Test
  void wildcardAddressIsIgnored() {
    InetSocketAddress everywhere = InetSocketAddress.createUnresolved("0.0.0.0", 1);
    book.put(ONE, HERE);
    book.learn(ONE, Map.of(ONE, everywhere));
    book.merge(ONE, new AddressBook.DatedAddress(everywhere, 9));
    assertThat(book.find(ONE)).contains(HERE);
  }

  @Test
  void watchersAreNotifiedOnlyOfChanges() {
    AtomicInteger told = new AtomicInteger();
    book.watch(told::incrementAndGet);
    book.put(ONE, new InetSocketAddress("127.0.0.1", 5));
    book.put(ONE, new InetSocketAddress("127.0.0.1", 5));
    book.learn(ONE, Map.of(ONE, InetSocketAddress.createUnresolved("127.0.0.1", 5)));
    assertThat(told).hasValue(1);
    book.learn(TWO, Map.of(TWO, HERE));
    assertThat(told).hasValue(2);
  }

  @Test
  void aFullBookTakesThoseThatArePresentAndSendsThemFirst() {
    hearOfMany();
    List<MemberId> present = Stream.of(903, 901, 902, 904).map(MemberId::new).toList();
    book.setMembers(present.subList(0, 3));
    book.setConnected(Set.of(present.get(3)));

    present.forEach(it -> book.merge(it, new AddressBook.DatedAddress(THERE, 1)));
    for (int id = 1_000; id < 1_200; id++) {
      book.announce(new MemberId(id), HERE);
    }

    assertThat(book.all()).hasSize(AddressBook.MAX_LEARNED).containsKey(new MemberId(1_199));
    assertThat(book.mostNeeded().keySet())
        .hasSize(AddressBook.MAX_LEARNED)
        .startsWith(present.toArray(MemberId[]::new));
    assertThat(book.announcements().keySet()).containsExactlyElementsOf(book.mostNeeded().keySet());
  }

  @Test
  void hearsayDisplacesNothingSoWhatWasDroppedStaysOut() {
    hearOfMany();
    book.learn(new MemberId(900), Map.of(new MemberId(900), THERE));
    Map<MemberId, InetSocketAddress> before = book.all();

    hearOfMany();
    book.learn(TWO, Map.of(ONE, HERE));

    assertThat(book.all()).isEqualTo(before).containsKey(new MemberId(900)).doesNotContainKey(ONE);
  }

  @Test
  void aMemberThatHasJustLeftOutlastsOlderHearsay() {
    book.setMembers(List.of(ONE));
    hearOfMany();
    book.setMembers(List.of());

    book.announce(new MemberId(900), THERE);

    assertThat(book.all()).containsKey(ONE).doesNotContainKey(TWO);
  }

  private void hearOfMany() {
    for (int id = 1; id <= 200; id++) {
      book.merge(new MemberId(id), new AddressBook.DatedAddress(HERE, id));
    }
  }

  @Test
  void peersCannotGrowItWithoutBound() {
    Map<MemberId, InetSocketAddress> many = new HashMap<>();
    for (int i = 1; i <= 1_000; i++) {
      many.put(new MemberId(i), HERE);
    }
    book.learn(ONE, many);
    assertThat(book.all()).hasSize(AddressBook.MAX_LEARNED);
  }
}
