package io.registrar.cli.member;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.cli.ExitStatus;
import io.registrar.cli.SingleVerb;
import io.registrar.fixture.net.FreePorts;
import io.registrar.leader.LeaderElector;
import java.io.IOException;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** What the command says if the URL's scheme is not that of the port. */
@Tag("slow")
@Timeout(120)
class WrongSchemeTest {
  private static final String BAD_REQUEST = "HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\n";

  /** Alert 10 is a line feed, for which the JDK has another exception. */
  @ParameterizedTest
  @ValueSource(chars = {10, 70, 80})
  void anAlertShowsThatThePortHasTls(char alert) throws Exception {
    assertThat(said("http", "\025\003\003\000\002\002" + alert))
        .contains("expects TLS: use https://127.0.0.1:", "the log's port")
        .doesNotContain("outcome is unknown");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", BAD_REQUEST + "The plain HTTP request was sent to HTTPS port"})
  void withoutAnAlertHttpsIsOnlySuggested(String answer) throws Exception {
    assertThat(said("http", answer)).contains("if that port has TLS, use https://");
  }

  @Test
  void aPlainPortIsNotBlamedOnItsCertificate() throws Exception {
    assertThat(said("https", BAD_REQUEST))
        .contains("answers without TLS", "use http://127.0.0.1:", "the log's port")
        .doesNotContain("--tls_ca");
  }

  @Test
  void theLogsPortIsKnownByItsRefusal(@TempDir Path work) throws Exception {
    String at = "127.0.0.1:" + FreePorts.next();
    StringWriter said = new StringWriter();
    try (LeaderElector elector =
        LeaderElector.on("replicated_log", work, Map.of("log_listen", at))
            .address("rpc://one")
            .listener(registrar -> {})
            .start()) {
      elector.awaitLead(Duration.ofMinutes(1));
      SingleVerb.of(new MemberVerb(), said, said).execute("list", "--master=http://" + at);
    }
    assertThat(said.toString())
        .contains(at + " is the log's port", "HTTP port")
        .doesNotContain("https", "outcome is unknown");
  }

  @Test
  void otherBytesAreNeitherPrintedNorTakenForTls() throws Exception {
    for (int seed = 0; seed < 10; seed++) {
      byte[] answer = new byte[60];
      new Random(seed).nextBytes(answer);
      assertThat(said("http", new String(answer, ISO_8859_1))).contains("outcome is unknown");
    }
  }

  private static String said(String scheme, String answer) throws Exception {
    StringWriter said = new StringWriter();
    // The connections stay open to the end, so that no reset overtakes an answer.
    List<Socket> clients = new ArrayList<>();
    Thread server;
    try (ServerSocket port = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"))) {
      server = new Thread(() -> serve(port, answer, clients), "wrong-scheme");
      server.start();
      String master = "--master=" + scheme + "://127.0.0.1:" + port.getLocalPort();
      assertThat(SingleVerb.of(new MemberVerb(), said, said).execute("list", master))
          .isEqualTo(ExitStatus.CANNOT_RUN.status());
    }
    server.join();
    for (Socket client : clients) {
      client.close();
    }
    assertThat(said.toString().strip()).doesNotContainPattern("\\p{Cc}");
    return said.toString();
  }

  private static void serve(ServerSocket port, String answer, List<Socket> clients) {
    while (!port.isClosed()) {
      try {
        Socket client = port.accept();
        clients.add(client);
        client.getInputStream().readNBytes(1);
        client.getOutputStream().write(answer.getBytes(ISO_8859_1));
        client.shutdownOutput();
      } catch (IOException e) {
        LoggerFactory.getLogger(WrongSchemeTest.class).debug("the client or the test has left", e);
      }
    }
  }
}
