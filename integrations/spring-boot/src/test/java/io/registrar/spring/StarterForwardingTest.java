package io.registrar.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.net.Requests;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What passes between a standby and its leader. */
class StarterForwardingTest {
  private static final List<WebInstance> ALL = new ArrayList<>();
  @TempDir static Path work;
  private WebInstance leader;
  private WebInstance standby;

  @BeforeAll
  static void start() {
    String members = WebInstance.members();
    for (int id = 1; id <= 3; id++) {
      ALL.add(WebInstance.start(id, members, work));
    }
  }

  @AfterAll
  static void stop() {
    ALL.forEach(WebInstance::close);
  }

  @BeforeEach
  void findRoles() {
    leader = WebInstance.awaitLeader(ALL);
    standby = ALL.stream().filter(one -> one != leader).findFirst().orElseThrow();
  }

  @Test
  void theLeaderGetsTheRequestAndTheClientItsAnswer() throws Exception {
    var answer =
        standby.post(
            "/echo?a=%2F+b", "text", "Authorization", "Bearer t", "X-Forwarded-For", "unknown");
    assertThat(answer.statusCode()).isEqualTo(202);
    assertThat(answer.headers().allValues("Served-By")).containsExactly(leader.port());
    assertThat(answer.headers().allValues("Set-Cookie")).containsExactly("a=1", "b=2");
    assertThat(answer.body())
        .isEqualTo("127.0.0.1:" + standby.port() + " Bearer t unknown, 127.0.0.1 a=%2F+b text");
  }

  @Test
  void itOutlastsTheServersLimitOfRequestsOnAConnection() throws Exception {
    for (int i = 0; i < 120; i++) {
      assertThat(standby.post("/echo", "n" + i).body()).endsWith("n" + i);
    }
  }

  @Test
  void readsAndExemptPathsStay() throws Exception {
    assertThat(standby.post("/local/echo", "").headers().allValues("Served-By"))
        .containsExactly(standby.port());
    assertThat(Requests.send("GET", standby.at("/echo"), "").headers().allValues("Served-By"))
        .containsExactly(standby.port());
  }

  @Test
  void bothInstancesCheckTheLogin() throws Exception {
    assertThat(standby.post("/echo", "", "Deny-At", standby.port()).statusCode()).isEqualTo(401);
    assertThat(standby.post("/echo", "", "Deny-At", leader.port()).statusCode()).isEqualTo(401);
  }

  @ParameterizedTest
  @CsvSource({"POST, forwarded", "POST, ask", "OPTIONS, forwarded"})
  void theStandbysHeaderReplacesNoLogin(String method, String word) throws Exception {
    String[] headers = {"Registrar-Forward", word, "Deny-At", leader.port()};
    assertThat(Requests.status(method, leader.at("/echo"), headers)).isEqualTo(401);
  }

  @Test
  void aClientCannotHideFromTheLeaderThatItWasForwarded() throws Exception {
    assertThat(standby.post("/mark", "", "Registrar-Forward", "no").body()).isEqualTo("forwarded");
  }

  @Test
  void aLoginByCertificateIsNotPassedOn() throws Exception {
    assertThat(standby.post("/echo", "", "Certificate", "yes").statusCode()).isEqualTo(421);
    assertThat(leader.post("/echo", "", "Certificate", "yes").statusCode()).isEqualTo(202);
  }

  @Test
  void anAnswerMayHaveAsManyHeadersAsTheServerAllows() throws Exception {
    assertThat(standby.post("/headers", "").headers().allValues("Many")).hasSize(150);
  }

  @Test
  void aRequestTakesOneHop() throws Exception {
    assertThat(standby.post("/echo", "", "Registrar-Forward", "forwarded").statusCode())
        .isEqualTo(503);
  }

  @Test
  void aControllerThatNeedsTheRegistrarOfAStandbyAsksToTryAgain() throws Exception {
    var answer = Requests.send("GET", standby.at("/form?a=1"), "");
    assertThat(answer.statusCode()).isEqualTo(503);
    assertThat(answer.headers().allValues("Retry-After")).containsExactly("1");
  }

  @ParameterizedTest
  @CsvSource({"POST, Csrf", "POST, Other", "PUT, Other"})
  void aFormArrivesThoughAFilterHasReadIt(String method, String header) throws Exception {
    var answer =
        Requests.send(
            method,
            standby.at("/form?a=1"),
            "a=2&a=%C3%A9%26",
            header,
            "yes",
            "Content-Type",
            "application/x-www-form-urlencoded");
    assertThat(answer.body()).isEqualTo("[1, 2, é&]");
  }

  @ParameterizedTest
  @CsvSource({"Csrf", "Other"})
  void anUploadArrivesThoughAFilterHasReadIt(String header) throws Exception {
    String parts =
        "--b\r\nContent-Disposition: form-data; name=\"a\"\r\n\r\n1\r\n"
            + "--b\r\nContent-Disposition: form-data; name=\"file\"; filename=\"f.txt\"\r\n\r\ntext\r\n--b--\r\n";
    var answer =
        standby.post(
            "/form", parts, header, "yes", "Content-Type", "multipart/form-data; boundary=b");
    assertThat(answer.body()).isEqualTo("[1]f.txttext");
  }

  @Test
  void aBodyIsStreamedAndHalfOfOneDoesNotPassForAll() throws Exception {
    try (Socket client = new Socket(InetAddress.getLoopbackAddress(), standby.at("/").getPort())) {
      String half =
          "POST /stream HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n4\r\nhalf\r\n";
      client.getOutputStream().write(half.getBytes(UTF_8));
      assertThat(leader.endpoints().entered.await(1, TimeUnit.MINUTES))
          .as("the leader reads")
          .isTrue();
    }
    assertThat(leader.endpoints().released.await(1, TimeUnit.MINUTES))
        .as("its reading fails")
        .isTrue();
  }
}
