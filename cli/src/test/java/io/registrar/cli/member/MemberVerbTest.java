package io.registrar.cli.member;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import io.registrar.cli.CannotRunException;
import io.registrar.cli.ExitStatus;
import io.registrar.cli.SingleVerb;
import io.registrar.cli.StubServers;
import io.registrar.internal.tools.login.MasterAccess;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verb against a server that answers as a master does. */
class MemberVerbTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private final List<String> asked = Collections.synchronizedList(new ArrayList<>());
  private final List<String> logins = Collections.synchronizedList(new ArrayList<>());
  private volatile String members = "{\"id\":3,\"role\":\"voter\",\"address\":\"h3:3\"}";
  @AutoClose private final StubServers servers = new StubServers();
  private String leader;
  private String standby;

  @BeforeEach
  void start() throws IOException {
    leader = servers.start("/members", this::answer);
    servers.addPath(leader, "/silent", MemberVerbTest::beginToAnswer);
    standby =
        servers.start(
            "/",
            exchange -> {
              exchange.getResponseHeaders().set("Location", leader + exchange.getRequestURI());
              send(exchange, 307, "{\"error\":\"elsewhere\"}");
            });
  }

  private void answer(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    String request = exchange.getRequestMethod() + " " + exchange.getRequestURI() + body;
    asked.add(request);
    logins.add(
        String.valueOf(
            exchange.getRequestHeaders().getOrDefault("Authorization", List.of("none")).get(0)));
    if (request.startsWith("GET") && members.isEmpty()) {
      send(exchange, 401, "{\"error\":\"reads need a login\"}");
    } else if (request.startsWith("GET")) {
      send(exchange, 200, "{\"members\":[" + members + "]}");
    } else if (request.startsWith("PUT /members/6")) {
      send(exchange, 409, "{\"error\":\"member 6 is already a voter; remove it first\"}");
    } else if (request.startsWith("PUT /members/3")) {
      send(exchange, 503, "{\"error\":\"nobody leads\"}");
    } else if (request.startsWith("DELETE /members/6")) {
      send(exchange, 200, "{\"done\":true}\n");
    } else if (request.startsWith("PUT")) {
      send(exchange, 200, "{\"flags\":\"--log_replica_id=4\"}");
    } else if (request.startsWith("POST /members/5")) {
      exchange.close(); // without a word
    } else if (request.startsWith("POST")) {
      send(exchange, 200, "{\"waiting\":\"it is 9 behind\"}\n{\"done\":true}\n");
    } else if (request.startsWith("DELETE /members/1")) {
      send(exchange, 200, "{\"waiting\":\"nothing\"}\n");
    } else if (request.startsWith("DELETE /members/2")) {
      send(exchange, 200, "{\"error\":\"too few would stay\"}\n");
    } else {
      send(exchange, 404, "{\"error\":\"there are no members here\"}");
    }
  }

  /** As a master that is cut off while it waits: the headers and a line have come, and no end. */
  private static void beginToAnswer(HttpExchange exchange) throws IOException {
    exchange.sendResponseHeaders(200, 0);
    exchange.getResponseBody().write("{\"waiting\":\"it is 9 behind\"}\n".getBytes(UTF_8));
    exchange.getResponseBody().flush();
  }

  private static void send(HttpExchange exchange, int status, String body) throws IOException {
    byte[] bytes = body.getBytes(UTF_8);
    exchange.sendResponseHeaders(status, bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }

  @Test
  void listsWhatTheMasterKnows() {
    assertThat(run(leader, "list")).isEqualTo(ExitStatus.OK.status());
    assertThat(out.toString()).containsPattern("(?m)^3 +voter +h3:3 +-$");
  }

  @Test
  void exitStatusShowsWhetherAllVotersAreHealthy() {
    String healthy =
        "{\"id\":1,\"role\":\"coordinator\",\"address\":\"h1:1\",\"position\":7,\"state\":\"healthy\","
            + "\"lag\":0,\"lastHeardMillis\":0,\"master\":\"http://h1\"}";
    String silent = ",{\"id\":2,\"role\":\"voter\",\"position\":7,\"state\":\"silent\",\"lag\":0}";
    String learner = ",{\"id\":3,\"role\":\"learner\",\"state\":\"behind\",\"lag\":7}";
    members = healthy + learner;
    assertThat(run(leader, "list", "--check")).isEqualTo(ExitStatus.OK.status());
    assertThat(out.toString())
        .containsPattern("(?m)^1 +coordinator +h1:1 +7 +0 +0.0s ago +healthy");
    members = healthy + silent + learner;
    assertThat(run(leader, "list")).as("as ever").isEqualTo(ExitStatus.OK.status());
    assertThat(run(leader, "list", "--check")).isEqualTo(ExitStatus.NOT_KEPT.status());
    assertThat(out.toString()).containsPattern("(?m)^2 +voter +- +7 +0 +never +silent$");
    assertThat(run(leader, "list", "--output=JSON")).isEqualTo(ExitStatus.OK.status());
    assertThat(out.toString()).contains("\n" + healthy + "\n");
  }

  @Test
  void aMasterWithAnEmptyDiskThatKnowsNoVoterFailsTheCheck() {
    members = "{\"id\":1,\"role\":\"learner\",\"address\":\"h1:1\"}";
    assertThat(run(leader, "list", "--check")).isEqualTo(ExitStatus.NOT_KEPT.status());
  }

  @Test
  void moveAnnouncesTheNewAddress() {
    assertThat(run(standby, "move", "4@h9:4")).isEqualTo(ExitStatus.OK.status());
    assertThat(asked).containsExactly("PUT /members/4/address{\"address\":\"h9:4\"}");
    assertThat(out.toString()).contains("member 4 now has the address h9:4", "--log_replica_id=4");
  }

  @Test
  void standbyRedirectsToTheLeader() {
    assertThat(run(standby, "add", "4@h4:4")).isEqualTo(ExitStatus.OK.status());
    assertThat(asked).containsExactly("PUT /members/4{\"address\":\"h4:4\"}");
    assertThat(out.toString()).contains("--log_replica_id=4", "registrar member promote 4");
  }

  @ParameterizedTest
  @CsvSource({"voter, h6:6, h6:6", "coordinator, h6:6, H6:6", "voter, [::1]:6, ::1:6"})
  void addingAVoterAtItsOwnAddressSucceeds(String role, String listed, String given) {
    members = six(role, listed);
    assertThat(run(standby, "add", "6@" + given)).isEqualTo(ExitStatus.OK.status());
    assertThat(out.toString().lines())
        .containsExactly("member 6 is already a voter at " + given + "; nothing had to be done");
    assertThat(err.toString()).isEmpty();
  }

  @Test
  void addingAVoterAtAnotherOrAnUnknownAddressIsRefused() {
    for (String listed : List.of(six("voter", "h6:7"), six("voter", "h7:6"), members, "")) {
      members = listed;
      assertThat(run(leader, "add", "6@h6:6")).isEqualTo(ExitStatus.CANNOT_RUN.status());
    }
    assertThat(err.toString()).contains("already a voter").doesNotContain("login");
    assertThat(out.toString()).isEmpty();
  }

  @Test
  void aListThatMayBeStaleHidesNoOtherRefusal() {
    assertThat(run(leader, "add", "3@h3:3")).isEqualTo(ExitStatus.CANNOT_RUN.status());
    assertThat(err.toString()).contains("nobody leads");
  }

  @Test
  void aRemovalSaysWhetherThereWasAVoter() {
    for (String listed : List.of(members, six("learner", "h6:6"), six("voter", "h6:6"), "")) {
      members = listed;
      assertThat(run(standby, "remove", "6")).isEqualTo(ExitStatus.OK.status());
    }
    assertThat(out.toString().lines())
        .containsExactly(
            "there is no member 6; nothing had to be done",
            "member 6 is a learner, so nothing had to be done; it can be stopped",
            "member 6 is no longer a voter; it can be stopped",
            "member 6 is no longer a voter; it can be stopped");
  }

  private static String six(String role, String address) {
    return "{\"id\":6,\"role\":\"" + role + "\",\"address\":\"" + address + "\"}";
  }

  @Test
  void aChangeShowsWhatItWaitsFor() {
    assertThat(run(leader, "promote", "4", "--seconds=7")).isEqualTo(ExitStatus.OK.status());
    assertThat(asked).containsExactly("POST /members/4/promote?seconds=7");
    assertThat(out.toString()).contains("it is 9 behind", "4 is now a voter");
  }

  @Test
  void refusalShowsTheMastersMessage() {
    assertThat(run(leader, "remove", "2")).isEqualTo(ExitStatus.CANNOT_RUN.status());
    assertThat(err.toString()).contains("too few would stay");
    assertThat(run(leader, "remove", "3")).isEqualTo(ExitStatus.CANNOT_RUN.status());
    assertThat(err.toString()).contains("there are no members here");
  }

  @Test
  void truncatedResponseIsNotASuccess() {
    assertThat(run(leader, "remove", "1")).isEqualTo(ExitStatus.CANNOT_RUN.status());
    assertThat(err.toString()).contains("was interrupted", "registrar member list");
    assertThat(out.toString()).doesNotContain("no longer a voter");
  }

  @Test
  void aMasterThatIsKilledBeforeItAnswersMayHaveDoneIt() {
    assertThat(run(leader, "promote", "5")).isEqualTo(ExitStatus.CANNOT_RUN.status());
    assertThat(err.toString()).contains("the outcome is unknown", "registrar member list");
  }

  @Tag("slow")
  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void stalledResponseTimesOut() throws IOException {
    MasterClient client =
        new MasterClient(
            List.of(URI.create(leader)),
            MasterAccess.open(List.of(), MasterAccess.Files.NONE, Map.of()),
            "status",
            Duration.ofSeconds(4));
    List<String> heard = new ArrayList<>();
    assertThatThrownBy(
            () -> client.askAndFollow("POST", "/silent", Duration.ofSeconds(1), heard::add))
        .isInstanceOf(CannotRunException.class)
        .hasMessageContaining("the outcome is unknown");
    assertThat(heard).containsExactly("it is 9 behind");
    assertThatThrownBy(() -> client.ask("GET", "/silent", BodyPublishers.noBody()))
        .isInstanceOf(CannotRunException.class);
  }

  @Test
  void aSecretIsShownOnlyAtAddressesThatWereGiven(@TempDir Path directory) throws IOException {
    Path credential = Files.writeString(directory.resolve("credential"), "alice a-secret\n");
    String[] add = {"add", "4@h4:4", "--credential=" + credential};
    assertThat(run(standby, add)).isEqualTo(ExitStatus.OK.status());
    assertThat(logins).containsExactly("none");
    String[] both = {"add", "4@h4:4", "--credential=" + credential, "--master=" + standby};
    assertThat(run(leader, both)).isEqualTo(ExitStatus.OK.status());
    assertThat(logins).containsExactly("none", "Basic YWxpY2U6YS1zZWNyZXQ=");
  }

  @Test
  void aMasterThatIsNotThereIsNamed() {
    servers.stop(leader);
    assertThat(run(leader, "list")).isEqualTo(ExitStatus.CANNOT_RUN.status());
    assertThat(err.toString()).contains("cannot be reached", "--master=URL");
  }

  @Test
  void firstReachableMasterIsUsed() {
    servers.stop(standby);
    assertThat(run(leader, "promote", "4", "--master=" + standby))
        .isEqualTo(ExitStatus.OK.status());
    assertThat(asked).containsExactly("POST /members/4/promote?seconds=120");
    servers.stop(leader);
    assertThat(run(leader, "list", "--master=" + standby))
        .isEqualTo(ExitStatus.CANNOT_RUN.status());
    assertThat(err.toString()).contains(standby + " or " + leader + " cannot be reached");
  }

  @Test
  void malformedArgumentsAreReported() {
    assertThat(run(leader, "add", "h4:4")).isEqualTo(ExitStatus.USAGE.status());
    assertThat(run(leader, "add", "x@h4:4")).isEqualTo(ExitStatus.USAGE.status());
    assertThat(run(leader, "move", "h4:4")).isEqualTo(ExitStatus.USAGE.status());
    assertThat(run(leader, "promote", "0")).isEqualTo(ExitStatus.USAGE.status());
    assertThat(run(leader, "promote", "1", "--seconds=0")).isEqualTo(ExitStatus.USAGE.status());
    assertThat(run(leader)).isEqualTo(ExitStatus.USAGE.status());
    assertThat(asked).isEmpty();
  }

  private int run(String master, String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add("--master=" + master);
    return SingleVerb.of(new MemberVerb(), out, err).execute(all.toArray(String[]::new));
  }
}
