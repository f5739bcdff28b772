package io.registrar.log.internal.runtime;

import static java.net.InetAddress.getByName;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.tls.CertificateAuthority;
import io.registrar.log.LogCapture;
import io.registrar.log.internal.port.MemberAddress;
import io.registrar.log.internal.runtime.monitor.MajorityMonitor;
import io.registrar.log.net.Security;
import io.registrar.log.node.LogOptions;
import io.registrar.log.node.Pace;
import io.registrar.log.paxos.MemberId;
import io.registrar.tck.fault.Deadline;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The warnings and the gauge of members with real connections. */
@Timeout(180)
class ConnectionMonitorTest {
  private static final Shown QUIET = new Shown(List.of(), 0);

  @TempDir private Path directory;
  private final Map<MemberId, InetSocketAddress> members = new TreeMap<>();
  private final List<LogNode> opened = new ArrayList<>();

  ConnectionMonitorTest() {
    for (int id = 1; id <= 3; id++) {
      members.put(new MemberId(id), free());
    }
  }

  @AfterEach
  void close() {
    opened.forEach(LogNode::close);
  }

  @Test
  @Tag("slow")
  void twoVotersThatNobodyCanDialMissOnlyEachOther() throws Exception {
    Deadline deadline = Deadline.after(Duration.ofMinutes(2));
    LogNode one = open(1, listed(1));
    InetSocketAddress hidden = free();
    LogNode founder = open(2, hidden);
    LogNode three = open(3, free());
    // All must meet once to create the log.
    three.addresses().announce(new MemberId(2), hidden);
    deadline.await("all vote", () -> opened.stream().allMatch(it -> it.loop().status().votes()));
    founder.close();
    LogNode two = open(2, free());

    deadline.await("the second misses one", () -> aMinuteLater(two).gauge() == 1);
    deadline.await(
        "the third names it",
        () -> aMinuteLater(three).warnings().toString().contains("with member 2 at"));
    deadline.await("one direction is enough", () -> aMinuteLater(one).equals(QUIET));
    three.close();
    deadline.await("a closed member is quiet", () -> Shown.by(three).equals(QUIET));
  }

  @Test
  void aMemberWithoutALogSaysWhomItSeeksButIsNoVoter() throws Exception {
    try (LogCapture log = new LogCapture(MajorityMonitor.class.getName())) {
      LogNode one = open(1, listed(1));
      assertThat(aMinuteLater(one)).isEqualTo(QUIET);
      assertThat(log.lines)
          .filteredOn(line -> line.contains(MemberAddress.write(listed(2))))
          .first()
          .asString()
          .contains("member 1 reaches too few members", "3 of 3 are needed; reachable: 1.")
          .contains("member 2 at " + MemberAddress.write(listed(2)))
          .contains("member 3 at " + MemberAddress.write(listed(3)));
    }
  }

  @Test
  @Tag("slow")
  void membersWarnForAsLongAsOnlyOneUsesTls() throws Exception {
    Deadline deadline = Deadline.after(Duration.ofMinutes(1));
    CertificateAuthority.Issued files =
        new CertificateAuthority(directory.resolve("ca")).issue("second", "member-2");
    LogNode plain = open(1, listed(1));
    LogNode secured =
        open(
            2,
            listed(2),
            new Security.MutualTls(files.certificate(), files.key(), files.authority()));

    Map.of(
            plain,
            "member 1 does not use TLS for the log, unlike member 2, so",
            secured,
            "member 2 uses TLS for the log, unlike member 1, so")
        .forEach(
            (node, text) -> deadline.await(text, () -> node.warnings().toString().contains(text)));
    try (LogCapture log = new LogCapture(MajorityMonitor.class.getName())) {
      aMinuteLater(secured);
      assertThat(log.lines)
          .anyMatch(line -> line.contains("member 2 uses TLS") && !line.contains("firewall"));
    }
    secured.close();
    open(2, listed(2));
    deadline.await("the warning ends", () -> Shown.by(plain).equals(QUIET));
  }

  @Test
  void aMemberWithoutALogNamesAnHttpPortInItsList() throws Exception {
    LogNode one = open(1, listed(1));
    try (ServerSocket http = new ServerSocket(listed(2).getPort(), 5, getByName("127.0.0.1"))) {
      http.setSoTimeout(60_000);
      Deadline deadline = Deadline.after(Duration.ofMinutes(1));
      while (!one.warnings().toString().contains("is an HTTP port")) {
        assertThat(deadline.hasPassed()).as("the warning is overdue").isFalse();
        try (Socket dialed = http.accept()) {
          dialed.getOutputStream().write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(US_ASCII));
          dialed.getInputStream().readAllBytes();
        }
      }
    }
  }

  private record Shown(List<String> warnings, long gauge) {
    static Shown by(LogNode node) {
      return new Shown(
          node.warnings().stream().filter(it -> !it.contains(" slow")).toList(),
          LogGauges.read(node).get("log_unconnected_voters"));
    }
  }

  /** Checks on the member's periodic thread, the only one that may. */
  private static Shown aMinuteLater(LogNode node) {
    CompletableFuture<Shown> shown = new CompletableFuture<>();
    node.eachSecond(
        () -> {
          node.connections().orElseThrow().check(System.nanoTime() + SECONDS.toNanos(60));
          shown.complete(Shown.by(node));
        });
    return shown.orTimeout(60, SECONDS).join();
  }

  private LogNode open(int id, InetSocketAddress listen) throws IOException {
    return open(id, listen, new Security.LoopbackOnly());
  }

  private LogNode open(int id, InetSocketAddress listen, Security security) throws IOException {
    LogOptions options =
        new LogOptions(
            directory.resolve("log" + id),
            directory.resolve("ensemble" + id),
            new MemberId(id),
            Optional.of(listen),
            members,
            security,
            Pace.DEFAULT,
            LogOptions.Beginning.ALLOWED);
    LogNode node = LogNode.open(options, new NoOpListener());
    opened.add(node);
    return node;
  }

  private InetSocketAddress listed(int id) {
    return members.get(new MemberId(id));
  }

  private static InetSocketAddress free() {
    return InetSocketAddress.createUnresolved("127.0.0.1", FreePorts.next());
  }
}
