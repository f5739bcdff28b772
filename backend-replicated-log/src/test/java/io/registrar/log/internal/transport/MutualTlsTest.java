package io.registrar.log.internal.transport;

import static io.registrar.log.internal.transport.TestPeer.awaitBoth;
import static io.registrar.log.internal.transport.TestPeer.awaitDelivery;
import static io.registrar.log.internal.transport.TestPeer.options;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.tls.CertificateAuthority;
import io.registrar.fixture.tls.CertificateAuthority.Issued;
import io.registrar.internal.base.net.TlsMaterial;
import io.registrar.log.LogCapture;
import io.registrar.log.internal.port.ClientRequest;
import io.registrar.log.internal.transport.client.SocketLogClient;
import io.registrar.log.internal.transport.client.SocketResponse;
import io.registrar.log.internal.transport.socket.MemberTrust;
import io.registrar.log.internal.transport.socket.RejectReason;
import io.registrar.log.internal.transport.socket.TlsMismatchException;
import io.registrar.log.net.Security;
import io.registrar.log.paxos.Incarnation;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import io.registrar.tck.fault.Deadline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members that prove who they are, and those that cannot. */
@Tag("slow")
class MutualTlsTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final String TLS_HERE = "TLS: this side does, and the other side does not";
  private static final String TLS_THERE = "TLS: the other side does, and this side does not";

  @TempDir static Path directory;

  private static CertificateAuthority ours;
  private static Security.MutualTls first;
  private static Security.MutualTls second;
  private static Security.MutualTls client;
  private static Security.MutualTls firstOfOthers;
  private static Security.MutualTls secondOfOthers;

  @BeforeAll
  static void issue() throws IOException, GeneralSecurityException {
    ours = new CertificateAuthority(directory.resolve("ours"));
    first = tls(ours.issue("first", "member-1"));
    second = tls(ours.issue("second", "member-2", "host2.example"));
    // A chain speaks only for its first certificate.
    Files.write(
        second.certificate(), Files.readAllBytes(ours.certificate()), StandardOpenOption.APPEND);
    client = tls(ours.issue("client"));
    CertificateAuthority other = new CertificateAuthority(directory.resolve("other"));
    firstOfOthers = tls(other.issue("first", "member-1"));
    secondOfOthers = tls(other.issue("second", "member-2"));
  }

  private static Security.MutualTls tls(Issued files) {
    return new Security.MutualTls(files.certificate(), files.key(), files.authority());
  }

  private static TestPeer start(int id, Security security) throws IOException {
    return TestPeer.start(options(id, 0).withSecurity(security), Optional.of(TestPeer.OURS));
  }

  @Test
  void membersSignedByTheCaAreAccepted() throws IOException {
    try (TestPeer one = start(1, first);
        TestPeer two = start(2, second)) {
      one.knows(two);
      awaitBoth(one, two);
      awaitDelivery(one, two, "in private");
      awaitDelivery(two, one, "likewise");
    }
  }

  @Test
  void anotherAuthorityIsRefused() throws IOException {
    try (TestPeer one = start(1, first);
        TestPeer stray = start(2, secondOfOthers)) {
      one.knows(stray);
      stray.knows(one);
      Deadline.after(LONG)
          .await("the connection is refused", () -> one.refused(RejectReason.NO_HELLO) > 0);
      assertUnreached(one, 2);
      assertUnreached(stray, 1);
    }
  }

  /** Whichever end finds it wrong, and whichever has dialed. */
  @Test
  void rejectedCertificateIsLoggedByItsOwner() throws Exception {
    Instant longAgo = Instant.now().minus(Duration.ofDays(40));
    Security.MutualTls expired = tls(ours.issue("late", "CN=late", longAgo, "member-2"));
    Security.MutualTls foreign =
        new Security.MutualTls(
            secondOfOthers.certificate(), secondOfOthers.key(), first.authority());
    for (Security.MutualTls wrong : List.of(expired, foreign)) {
      for (boolean dials : new boolean[] {true, false}) {
        try (LogCapture log = new LogCapture("io.registrar.log.net");
            TestPeer one = start(1, first);
            TestPeer two = start(2, wrong)) {
          (dials ? two : one).knows(dials ? one : two);
          Deadline.after(LONG)
              .await(
                  wrong.certificate() + " is named: " + log.lines,
                  () ->
                      log.lines.stream()
                          .anyMatch(
                              line ->
                                  line.contains("rejects this member's certificate")
                                      && line.contains(wrong.certificate().toString())
                                      && line.contains("IT HAS EXPIRED") == (wrong == expired)));
        }
      }
    }
  }

  @Test
  void peerWithoutACertificateIsRefused() throws IOException {
    try (TestPeer one = start(1, first);
        TestPeer plain = start(2, new Security.LoopbackOnly())) {
      one.knows(plain);
      plain.knows(one);
      Deadline.after(LONG)
          .await(
              "both refuse",
              () ->
                  one.refused(RejectReason.NO_HELLO) > 0
                      && plain.refused(RejectReason.NOT_OURS) > 0);
      assertUnreached(one, 2);
      assertUnreached(plain, 1);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void bothSidesSayThatOnlyOneUsesTls(boolean tlsDials) throws IOException {
    try (LogCapture log = new LogCapture("io.registrar.log.net");
        TestPeer secured = start(1, first);
        TestPeer plain = start(2, new Security.Insecure())) {
      TestPeer dialing = tlsDials ? secured : plain;
      TestPeer dialed = tlsDials ? plain : secured;
      dialing.network.addresses().setMembers(List.of(dialing.id, dialed.id));
      dialing.knows(dialed);
      Deadline deadline = Deadline.after(LONG);
      for (String side : List.of(TLS_HERE, TLS_THERE)) {
        deadline.await(
            "the log says: " + side,
            () ->
                log.lines.stream().anyMatch(line -> line.contains(side + "; give --log_tls_cert")));
      }
      deadline.await(
          "the dialer keeps the cause",
          () -> failure(dialing, dialed.id.value()).contains(tlsDials ? TLS_HERE : TLS_THERE));
      assertThat(log.lines)
          .noneMatch(line -> line.contains("a packet of") || line.contains("rejects this"));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anotherServiceAtTheAddressOfARemovedMemberCausesNoWarning(boolean tlsDials)
      throws IOException {
    try (LogCapture log = new LogCapture("io.registrar.log.net");
        TestPeer secured = start(1, first);
        TestPeer plain = start(2, new Security.Insecure())) {
      TestPeer dialing = tlsDials ? secured : plain;
      TestPeer service = tlsDials ? plain : secured;
      MemberId removed = new MemberId(7);
      dialing.network.addresses().setMembers(List.of(dialing.id));
      dialing.network.addresses().put(removed, service.address());
      Deadline.after(LONG)
          .await(
              "the dial has failed",
              () -> TlsMismatchException.isNamedIn(failure(dialing, removed.value())));
      assertThat(log.lines).noneMatch(line -> line.startsWith("No connection with " + removed));
    }
  }

  @Test
  void aClientIsToldThatOnlyOneSideUsesTls() throws IOException {
    try (TestPeer secured = start(1, first);
        TestPeer plain = start(2, new Security.Insecure())) {
      assertThat(ask(new Security.Insecure(), secured.network)).contains(TLS_THERE, "--log_tls_ca");
      assertThat(ask(client, plain.network)).contains(TLS_HERE, "--log_tls_ca");
      assertThat(ask(secondOfOthers, secured.network)).doesNotContain("only one side");
    }
  }

  @Test
  void aCertificateSpeaksOnlyForTheMemberThatItNames() throws IOException {
    // Shown by a program that is not ours, since ours would not start with it.
    try (TestPeer one = start(1, first)) {
      RogueDialer impostor = RogueDialer.with(second);
      assertThat(impostor.connectAs(3, one.address())).contains("NOT_CERTIFIED");
      assertThat(one.refused(RejectReason.NOT_CERTIFIED)).isEqualTo(1);
      assertThat(one.network.counters().peers()).doesNotContainKey(new MemberId(3));
    }
    try (TestPeer one = start(1, first)) {
      RogueDialer impostor = RogueDialer.with(client);
      assertThat(impostor.connectAs(2, one.address())).contains("NOT_CERTIFIED");
    }
  }

  @Test
  void respondingPeerMustBeTheDialedMember() throws IOException {
    try (TestPeer one = start(1, first);
        TestPeer two = start(2, second)) {
      one.network.addresses().put(new MemberId(3), two.address());
      Deadline.after(LONG)
          .await(
              "the certificate of another member is refused",
              () -> failure(one, 3).contains("not for member-3"));
    }
  }

  @Test
  void aClientNeedsACertificateOfTheAuthority() throws IOException {
    Member member = new Member(new MemberId(1), new Incarnation(1));
    SocketPeerNetwork one =
        new SocketPeerNetwork(
            options(1, 0).withSecurity(first),
            ClusterIdentity.NONE,
            () -> new PeerIdentity(member, Optional.empty()));
    one.serve((request, answer) -> answer.send(TestPeer.bytes("fine")));
    try (one) {
      one.start((from, frame) -> {});
      assertThat(ask(client, one)).isEqualTo("fine");
      assertThat(ask(secondOfOthers, one)).contains("no answer from");
      assertThat(ask(new Security.LoopbackOnly(), one)).contains("no answer from");
    }
  }

  @Test
  void aClientThatPlaysAMemberIsNotTrusted() throws IOException {
    TlsMaterial own =
        TlsMaterial.read(client.certificate(), client.key(), Optional.of(client.authority()));
    X509Certificate[] shown = own.chain().toArray(new X509Certificate[0]);
    assertThatThrownBy(
            () ->
                new MemberTrust(own.trust(), Optional.empty()).checkServerTrusted(shown, "UNKNOWN"))
        .isInstanceOf(CertificateException.class)
        .hasMessageContaining("not a member's");
  }

  private static String ask(Security security, SocketPeerNetwork member) throws IOException {
    try (SocketLogClient asking = SocketLogClient.open(security);
        SocketResponse answer = asking.ask(member.listening(), new ClientRequest.Status())) {
      return new String(
          answer.next(Deadline.scaled(LONG)).orElseThrow().toArray(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    }
  }

  @Test
  void aMemberDoesNotStartWithACertificateThatDoesNotNameIt() {
    assertThatThrownBy(() -> start(3, second))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("second.pem")
        .hasMessageContaining("needs the DNS name member-3");
    Security.MutualTls mixed =
        new Security.MutualTls(first.certificate(), second.key(), first.authority());
    assertThatThrownBy(() -> start(1, mixed))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("second.key is not that of the certificate");
    Security.MutualTls none =
        new Security.MutualTls(first.certificate(), first.certificate(), first.authority());
    assertThatThrownBy(() -> start(1, none))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("PKCS #8");
  }

  @Test
  void certificatesAreExchangedWithoutARestart() throws IOException {
    Path files = Files.createDirectory(directory.resolve("exchanged"));
    Security.MutualTls renewed =
        new Security.MutualTls(
            files.resolve("certificate"), files.resolve("key"), files.resolve("authority"));
    exchange(first, renewed);
    try (TestPeer one = start(1, renewed)) {
      try (TestPeer two = start(2, second)) {
        two.knows(one);
        awaitBoth(one, two);
      }
      exchange(firstOfOthers, renewed);
      try (TestPeer two = start(2, secondOfOthers)) {
        two.knows(one);
        awaitBoth(one, two);
        awaitDelivery(one, two, "under the next authority");
      }
    }
  }

  @Test
  void aConnectedMemberIsLockedOutWithItsAuthority() throws IOException {
    for (boolean dials : new boolean[] {true, false}) {
      Path authority = Files.copy(first.authority(), directory.resolve("authority-" + dials));
      try (TestPeer one =
              start(1, new Security.MutualTls(first.certificate(), first.key(), authority));
          TestPeer two = start(2, second)) {
        (dials ? one : two).knows(dials ? two : one);
        awaitBoth(one, two);
        Files.copy(firstOfOthers.authority(), authority, StandardCopyOption.REPLACE_EXISTING);
        Deadline.after(LONG)
            .await(
                "the connection is closed",
                () ->
                    one.network.counters().peers().get(new MemberId(2)).reach()
                        == PeerState.Reach.NONE);
      }
    }
  }

  @Test
  void aClientLeavesAMemberWhoseAuthorityItNoLongerTrusts() throws IOException {
    Path authority = Files.copy(client.authority(), directory.resolve("authority-of-client"));
    Member member = new Member(new MemberId(1), new Incarnation(1));
    try (SocketPeerNetwork one =
            new SocketPeerNetwork(
                options(1, 0).withSecurity(first),
                ClusterIdentity.NONE,
                () -> new PeerIdentity(member, Optional.empty()));
        SocketLogClient asking =
            SocketLogClient.open(
                new Security.MutualTls(client.certificate(), client.key(), authority))) {
      one.serve(
          (request, answer) -> {
            answer.send(TestPeer.bytes("more follows"));
            new CountDownLatch(1).await();
          });
      one.start((from, frame) -> {});
      SocketResponse answer = asking.ask(one.listening(), new ClientRequest.Status());
      assertThat(answer.next(LONG)).isPresent();

      Files.copy(firstOfOthers.authority(), authority, StandardCopyOption.REPLACE_EXISTING);

      assertThatIOException()
          .isThrownBy(() -> answer.next(LONG))
          .withMessageContaining("no answer from");
    }
  }

  private static void exchange(Security.MutualTls by, Security.MutualTls at) throws IOException {
    Files.copy(by.certificate(), at.certificate(), StandardCopyOption.REPLACE_EXISTING);
    Files.copy(by.key(), at.key(), StandardCopyOption.REPLACE_EXISTING);
    Files.copy(by.authority(), at.authority(), StandardCopyOption.REPLACE_EXISTING);
  }

  private static void assertUnreached(TestPeer from, int id) {
    assertThat(from.network.counters().peers().get(new MemberId(id)).reach())
        .isEqualTo(PeerState.Reach.NONE);
  }

  private static String failure(TestPeer from, int id) {
    return from.network.counters().peers().get(new MemberId(id)).failure().orElse("");
  }
}
