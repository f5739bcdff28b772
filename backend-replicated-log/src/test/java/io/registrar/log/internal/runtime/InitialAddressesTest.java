package io.registrar.log.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.port.AddressBook;
import io.registrar.log.internal.port.MemberAddress;
import io.registrar.log.internal.runtime.offline.EnsembleFile;
import io.registrar.log.net.Security;
import io.registrar.log.node.LogOptions;
import io.registrar.log.node.Pace;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.Incarnation;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.Position;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where a member looks for the others after a start, and what it tells of itself. */
class InitialAddressesTest {
  private static final MemberId ONE = new MemberId(1);
  private static final MemberId TWO = new MemberId(2);
  private static final String FLAGS = "1@10.0.0.1:51,2@10.0.0.2:51";
  private static final InetSocketAddress BOUND = new InetSocketAddress("127.0.0.1", 51);

  @TempDir private Path directory;
  private EnsembleFile memory;

  @Test
  void flagsThatStayInAUnitFileDoNotUndoAMove() throws Exception {
    AddressBook book = start(FLAGS, "10.0.0.1:51");
    book.announce(ONE, MemberAddress.read("10.9.0.1:51"));
    book.announce(TWO, MemberAddress.read("10.9.0.2:51"));
    end(book);
    AddressBook again = start(FLAGS, "10.0.0.1:51");
    assertThat(told(again, ONE)).isEqualTo("10.9.0.1:51");
    assertThat(told(again, TWO)).isEqualTo("10.9.0.2:51");
    assertThat(again.announcements()).isEqualTo(book.announcements());
  }

  @Test
  void changedFlagsOverrideStoredAddresses() throws Exception {
    AddressBook book = start(FLAGS, "10.0.0.1:51");
    end(book);
    AddressBook again = start("1@10.7.0.1:51,2@10.7.0.2:51", "10.7.0.1:51");
    assertThat(told(again, ONE)).isEqualTo("10.7.0.1:51");
    assertThat(told(again, TWO)).isEqualTo("10.7.0.2:51");
    assertThat(again.announcements().get(ONE).since())
        .isGreaterThan(book.announcements().get(ONE).since());
    assertThat(again.announcements())
        .as("where others are, they say themselves")
        .doesNotContainKey(TWO);
  }

  @Test
  void newListenAddressOverridesAStaleMemberList() throws Exception {
    end(start(FLAGS, "10.0.0.1:51"));
    AddressBook moved = start(FLAGS, "10.7.0.1:51");
    assertThat(told(moved, ONE)).isEqualTo("10.7.0.1:51");
    end(moved);
    assertThat(told(start(FLAGS, "10.7.0.1:51"), ONE)).isEqualTo("10.7.0.1:51");
  }

  /** Its machine has an address of its own in another network, and may get another one there. */
  @Test
  void advertisedAddressIsKeptIfItDiffersFromTheListenAddress() throws Exception {
    end(start(FLAGS, "172.17.0.5:51"));
    assertThat(told(start(FLAGS, "172.17.0.9:51"), ONE)).isEqualTo("10.0.0.1:51");
  }

  @Test
  void wildcardAddressIsNeverAdvertised() throws Exception {
    AddressBook book = start("", "0.0.0.0:51");
    assertThat(book.all()).isEmpty();
    book.announce(ONE, MemberAddress.read("10.0.0.1:51"));
    end(book);
    assertThat(told(start("", "0.0.0.0:51"), ONE)).as("once it was told").isEqualTo("10.0.0.1:51");
  }

  private AddressBook start(String members, String listen) throws IOException {
    LogOptions options =
        new LogOptions(
            directory.resolve("log"),
            directory.resolve("ensemble"),
            ONE,
            Optional.of(MemberAddress.read(listen)),
            members.isEmpty() ? Map.of() : MemberAddress.readMembers(members),
            new Security.Insecure(),
            Pace.DEFAULT,
            LogOptions.Beginning.ALLOWED);
    memory = EnsembleFile.at(options.memory(), options.beginning());
    AddressBook book = new AddressBook();
    InitialAddresses initialAddresses = new InitialAddresses(options, memory, book);
    initialAddresses.recall();
    initialAddresses.listensAt(BOUND);
    return book;
  }

  /** As a replica does all the time. */
  private void end(AddressBook book) throws IOException {
    List<Member> both =
        List.of(new Member(ONE, new Incarnation(1)), new Member(TWO, new Incarnation(2)));
    memory.keep(new EnsembleId(1, 2), Membership.of(Position.ZERO, both), book);
  }

  private static String told(AddressBook book, MemberId member) {
    return MemberAddress.write(book.find(member).orElseThrow());
  }
}
