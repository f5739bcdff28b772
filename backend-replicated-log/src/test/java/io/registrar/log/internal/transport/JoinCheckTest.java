package io.registrar.log.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.log.internal.port.AddressBook;
import io.registrar.log.internal.port.MemberAddress;
import io.registrar.log.internal.transport.socket.Connection;
import io.registrar.log.internal.transport.socket.ConnectionRejectedException;
import io.registrar.log.internal.transport.socket.ConnectionThreads;
import io.registrar.log.internal.transport.socket.NetworkOptions;
import io.registrar.log.internal.transport.socket.NetworkTiming;
import io.registrar.log.internal.transport.socket.Packet;
import io.registrar.log.internal.transport.socket.RejectReason;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.Incarnation;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.TcpProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member without a log connects only with the cluster that its own options name. */
@Timeout(120)
class JoinCheckTest {
  private static final Optional<EnsembleId> LOG = Optional.of(TestPeer.OURS);
  private static final Optional<EnsembleId> NO_LOG = Optional.empty();

  private final Deadline deadline = Deadline.after(Duration.ofSeconds(60));
  private final List<TestPeer> peers = new ArrayList<>();
  private final CompletableFuture<Boolean> asked = new CompletableFuture<>();
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();

  @AfterEach
  void close() {
    released.complete(true);
    peers.forEach(TestPeer::close);
  }

  /** Member 3 has no log, and member 1 calls. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          all differ           | 1@10.0.1.1:1,2@10.0.1.2:1 | 1@10.0.0.1:1,2@10.0.0.2:1 | false
          only its own agrees  | 1@10.0.1.1:1,3@10.0.0.3:1 | 1@10.0.0.1:1,3@10.0.0.3:1 | false
          only a third is known| 2@10.0.1.2:1              | 2@10.0.0.2:1              | false
          ids are swapped      | 1@10.0.0.2:1,2@10.0.0.1:1 | 1@10.0.0.1:1,2@10.0.0.2:1 | false
          ports differ         | 1@unknown:2               | 1@unknown:1               | false
          names resolve apart  | 1@host-2:1                | 1@host-1:1                | false
          IPv6 differs         | 1@[fd00::2]:1             | 1@[fd00::1]:1             | false
          the caller has moved | 1@10.0.1.1:1,2@10.0.0.2:1 | 1@10.0.0.1:1,2@10.0.0.2:1 | true
          a third is stale     | 1@10.0.0.1:1,2@10.0.1.2:1 | 1@10.0.0.1:1,2@10.0.0.2:1 | true
          no other id is known | 2@10.0.1.2:1,3@10.0.1.3:1 | 1@10.0.0.1:1,3@10.0.0.3:1 | true
          name and address     | 1@host-1:1                | 1@10.0.0.1:1              | true
          address and name     | 1@10.0.0.1:1              | 1@host-1:1                | true
          a second address     | 1@host-1:1                | 1@[fd00:0::1]:1           | true
          equal text, as a pod | 1@Hung:1                  | 1@hung:1                  | true
          a failed look-up     | 1@unknown:1,2@10.0.1.2:1  | 1@10.0.0.1:1,2@10.0.0.2:1 | true
          a wildcard           | 1@10.0.0.1:1              | 1@0.0.0.0:1               | true
          """)
  void aCallerIsRefusedOnlyIfAllAddressesDiffer(
      String why, String ours, String theirs, boolean accepted) {
    assertThat(refusal(ours, theirs, Duration.ofMinutes(1)).isEmpty()).as(why).isEqualTo(accepted);
    assertThat(asked).isNotDone();
  }

  @Test
  void aSlowLookUpRefusesNobody() {
    assertThat(refusal("1@hung:1,2@10.0.1.2:1", "1@10.0.0.1:1,2@10.0.0.2:1", Duration.ofMillis(20)))
        .isEmpty();
  }

  @Test
  void aPeersTextStaysText() {
    assertThat(refusal("1@10.0.0.1:1", "1@a\033[2J\nb:2", Duration.ZERO).orElseThrow())
        .endsWith("1@a?[2J?b:2");
  }

  @Test
  void aHungLookUpDelaysNoOtherCaller() throws Exception {
    Duration hour = Duration.ofHours(1);
    NetworkTiming patient = new NetworkTiming(TestPeer.QUICK.pulse(), hour, hour, hour, hour);
    TestPeer fresh = start(TestPeer.options(3, 0).withTiming(patient), NO_LOG, named(""));
    TestPeer quick = start(2, LOG, "");
    fresh.network.addresses().put(new MemberId(1), TestPeer.loopback(1));
    try (var socket = new Socket(fresh.address().getAddress(), fresh.address().getPort())) {
      byte[] hello = HelloCodec.write(hello(1, "1@hung:1"));
      Connection.over(socket, socket).write(new Packet(Packet.Kind.HELLO, Bytes.of(hello)));
      deadline.await("the look-up hangs", asked::isDone);
      quick.knows(fresh);
      TestPeer.awaitDelivery(quick, fresh, "meanwhile");
      released.complete(true);
    }
  }

  @Test
  void aRefusedCallerLeavesNothingAndJoinsOnceTheListIsRight() throws IOException {
    TestPeer caller = start(1, LOG, "");
    TestPeer fresh = start(3, NO_LOG, "");
    fresh.network.addresses().put(caller.id, TestPeer.loopback(1));
    caller.network.addresses().put(new MemberId(4), TestPeer.loopback(1));
    var before = fresh.network.addresses().all();
    caller.knows(fresh);
    deadline.await("it refuses twice", () -> fresh.refused(RejectReason.OTHER_CLUSTER) > 1);
    assertThat(fresh.network.addresses().all()).isEqualTo(before);
    assertThat(fresh.reach(caller)).isEqualTo(PeerState.Reach.NONE);
    assertThat(fresh.network.warnings().toString())
        .contains(
            "refuses member 1, which calls from 127.0.0.1",
            "correct --log_members of member 3",
            ":" + caller.address().getPort());

    fresh.knows(caller);
    TestPeer.awaitBoth(fresh, caller);
    assertThat(fresh.network.warnings()).isEmpty();
  }

  @Test
  void membersBehindTunnelsConnectAlthoughNoAddressAgrees() throws IOException {
    TestPeer one = start(1, NO_LOG, "jobs");
    TestPeer two = start(2, NO_LOG, "jobs");
    try (TcpProxy toOne = TcpProxy.to(one.address());
        TcpProxy toTwo = TcpProxy.to(two.address())) {
      two.network.addresses().announce(one.id, TestPeer.loopback(1));
      one.network.addresses().announce(two.id, toTwo.address());
      deadline.await("2 refuses", () -> two.refused(RejectReason.OTHER_CLUSTER) > 0);
      two.network.addresses().announce(one.id, toOne.address());
      TestPeer.awaitBoth(one, two);
    }
  }

  /** Every cluster has a member 1, so an id says nothing about who calls. */
  @Test
  void onlyTheVeryProcessThatHasAnsweredIsSpared() throws ConnectionRejectedException {
    InetAddress from = InetAddress.getLoopbackAddress();
    Hello ours = hello(1, "1@10.0.0.1:1");
    Hello namesake =
        new Hello(
            new PeerIdentity(new Member(new MemberId(1), new Incarnation(99)), LOG),
            ours.addresses(),
            Optional.empty());
    ConnectionThreads threads = new ConnectionThreads("look-ups");
    try {
      JoinCheck check = check("1@10.0.1.1:1", threads, Duration.ofMinutes(1));
      check.checkAnswer(ours, from);

      check.checkCaller(ours, from);
      for (Hello stranger : List.of(namesake, hello(2, "1@10.0.0.1:1"))) {
        assertThatThrownBy(() -> check.checkCaller(stranger, from))
            .isInstanceOf(ConnectionRejectedException.class)
            .hasMessageContaining("agree in no address");
      }
    } finally {
      threads.close();
    }
  }

  /** Only the first dials, as behind a firewall. */
  @ParameterizedTest
  @CsvSource({"true,false", "false,true", "false,false"})
  void anotherNameIsRefusedWhoeverDials(boolean callerHasLog, boolean calledHasLog)
      throws IOException {
    TestPeer caller = start(1, callerHasLog ? LOG : NO_LOG, "production");
    TestPeer called = start(2, calledHasLog ? LOG : NO_LOG, "staging");
    caller.knows(called);
    for (TestPeer peer : callerHasLog ? List.of(called) : List.of(caller, called)) {
      deadline.await("it refuses twice", () -> peer.refused(RejectReason.OTHER_CLUSTER) > 1);
      deadline.await("it warns", () -> !peer.network.warnings().isEmpty());
      assertThat(peer.network.warnings().toString())
          .contains("'production'", "'staging'", "at 127.0.0.1", "--registry_name");
    }
    assertThat(called.network.addresses().find(caller.id)).isEmpty();
    assertThat(List.of(caller.reach(called), called.reach(caller)))
        .containsOnly(PeerState.Reach.NONE);
  }

  @ParameterizedTest
  @CsvSource({"jobs,jobs", "jobs,''", "'',jobs"})
  void theSameNameOrNoneIsAcceptedAlsoIfOneSideCannotDial(String first, String second)
      throws IOException {
    TestPeer voter = start(1, LOG, first);
    TestPeer fresh = start(2, NO_LOG, second);
    voter.network.addresses().announce(fresh.id, TestPeer.loopback(1));
    fresh.knows(voter);
    TestPeer.awaitDelivery(voter, fresh, "dialed by the new member");

    TestPeer called = start(3, NO_LOG, second);
    called.network.addresses().announce(voter.id, TestPeer.loopback(1));
    called.network.addresses().announce(fresh.id, TestPeer.loopback(1));
    voter.knows(called);
    TestPeer.awaitDelivery(called, voter, "dialed by the voter");
    assertThat(voter.network.warnings()).isEmpty();
  }

  @Test
  void membersOfOneLogOnlyWarnOfTheirNames() throws IOException {
    TestPeer one = start(1, LOG, "jobs");
    TestPeer two = start(2, LOG, "registry");
    two.network.addresses().announce(one.id, TestPeer.loopback(1));
    one.knows(two);
    TestPeer.awaitDelivery(one, two, "accepted");
    assertThat(one.network.warnings())
        .singleElement()
        .asString()
        .startsWith(
            "member 1 calls the registry 'jobs', but member 2 of the same log calls it 'registry'");
    assertThat(two.network.warnings()).hasSize(1);
    two.close();
    deadline.await("the warning ends", () -> one.network.warnings().isEmpty());
  }

  @Test
  void aMemberThatRemembersItsLogAcceptsThatAndNoOther() throws IOException {
    TestPeer lost =
        start(TestPeer.options(3, 0), NO_LOG, new ClusterIdentity(Optional.of("registry"), LOG));
    TestPeer stranger = start(1, Optional.of(new EnsembleId(2, 2)), "registry");
    TestPeer voter = start(2, LOG, "jobs");
    lost.network.addresses().announce(stranger.id, TestPeer.loopback(1));
    lost.network.addresses().announce(voter.id, TestPeer.loopback(1));
    stranger.knows(lost);
    deadline.await("it refuses", () -> lost.refused(RejectReason.OTHER_CLUSTER) > 0);
    voter.knows(lost);
    TestPeer.awaitDelivery(lost, voter, "accepted");
  }

  @Test
  void aRefusalIsForgottenOnceItsCallerStaysAway() {
    ClusterWarnings warnings = new ClusterWarnings(TestPeer.options(3, 0), Optional.empty());
    long before = System.nanoTime();
    for (int id = 1; id <= 100; id++) {
      assertThat(
              warnings.otherAddresses(
                  hello(id, "1@a:1"), InetAddress.getLoopbackAddress(), Map.of()))
          .isNotNull();
    }
    assertThat(warnings.current(id -> true, before)).hasSize(16);
    assertThat(warnings.current(id -> true, before + Duration.ofHours(1).toNanos())).isEmpty();
  }

  /** Uses no network, so that none of these addresses is dialed. */
  private Optional<String> refusal(String ours, String theirs, Duration patience) {
    ConnectionThreads threads = new ConnectionThreads("look-ups");
    JoinCheck check = check(ours, threads, patience);
    try {
      check.checkCaller(hello(1, theirs), InetAddress.getLoopbackAddress());
      return Optional.empty();
    } catch (ConnectionRejectedException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    } finally {
      threads.close();
    }
  }

  private JoinCheck check(String ours, ConnectionThreads threads, Duration patience) {
    var book = new AddressBook();
    MemberAddress.readMembers(ours).forEach(book::put);
    return new JoinCheck(
        ClusterIdentity.NONE,
        () -> new PeerIdentity(member(3), NO_LOG),
        book,
        new AddressComparison(this::resolve, threads, patience),
        new ClusterWarnings(TestPeer.options(3, 0), Optional.empty()));
  }

  private InetAddress[] resolve(String host) throws UnknownHostException {
    if (host.equals("hung")) {
      asked.complete(true);
      released.join();
    }
    if (host.startsWith("host-")) {
      String n = host.substring("host-".length());
      return new InetAddress[] {
        InetAddress.getByName("10.0.0." + n), InetAddress.getByName("[fd00::" + n + "]")
      };
    }
    if (Character.isLetter(host.charAt(0))) {
      throw new UnknownHostException(host);
    }
    return InetAddress.getAllByName(host);
  }

  private static Hello hello(int id, String addresses) {
    return new Hello(
        new PeerIdentity(member(id), LOG), MemberAddress.readMembers(addresses), Optional.empty());
  }

  private static Member member(int id) {
    return new Member(new MemberId(id), new Incarnation(id));
  }

  private static ClusterIdentity named(String name) {
    return new ClusterIdentity(Optional.of(name).filter(it -> !it.isEmpty()), NO_LOG);
  }

  private TestPeer start(int id, Optional<EnsembleId> log, String name) throws IOException {
    return start(TestPeer.options(id, 0), log, named(name));
  }

  private TestPeer start(
      NetworkOptions options, Optional<EnsembleId> log, ClusterIdentity affiliation)
      throws IOException {
    TestPeer peer = TestPeer.start(options, log, affiliation, this::resolve);
    peers.add(peer);
    return peer;
  }
}
