package io.registrar.server.fleet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIOException;

import io.registrar.fixture.https.HttpsStub;
import io.registrar.internal.tools.login.Login;
import io.registrar.internal.tools.login.MasterAccess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

@Tag("slow")
class MasterTrustTest {
  private static final String BODY = "{\"epoch\":1}";

  private final Population population = new Population(1);
  @TempDir private Path directory;

  /** The fleet gives a connection five seconds, which a busy JVM's first one can exceed. */
  @BeforeAll
  static void connectOnce(@TempDir Path directory) throws Exception {
    try (HttpsStub master = new HttpsStub(directory, "IP:127.0.0.1", BODY)) {
      var files = new MasterAccess.Files(null, master.authority(), null, null);
      MasterAccess access = MasterAccess.open(List.of(master.address()), files, Map.of());
      HttpClient.newBuilder()
          .sslContext(access.tls())
          .build()
          .send(HttpRequest.newBuilder(master.address()).build(), BodyHandlers.discarding());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "IP:127.0.0.1, own, true",
    "IP:127.0.0.1, other, false",
    "IP:127.0.0.1, none, false",
    "DNS:elsewhere.invalid, own, false"
  })
  void theSecretGoesOnlyToAMasterThatTheAuthorityVouchesFor(
      String name, String authority, boolean trusted) throws Exception {
    try (HttpsStub master = new HttpsStub(directory, name, BODY);
        HttpsStub other = new HttpsStub(directory, name, BODY)) {
      Path file = Map.of("own", master.authority(), "other", other.authority()).get(authority);
      String secrets = "reader one\n" + population.id(0) + " two";
      List<URI> given = List.of(master.address());
      MasterAccess access =
          MasterAccess.open(
              given,
              new MasterAccess.Files(null, file, null, null),
              Map.of(Login.VARIABLE, secrets));

      try (AgentClient client = new AgentClient(given, access, population, Runnable::run)) {
        assertThat(client.ask(0, AgentStatus.NEVER_SEEN).get())
            .isEqualTo(
                trusted
                    ? new AgentClient.Answer.Status(200, BODY)
                    : new AgentClient.Answer.NeverSent());
        IOException refusal = catchIOException(client::registry);
        assertThat(refusal == null).as("%s", refusal).isEqualTo(trusted);
      }

      assertThat(master.logins())
          .isEqualTo(
              trusted ? List.of(basic(population.id(0) + ":two"), basic("reader:one")) : List.of());
    }
  }

  @Test
  void theFlagsNameTheSecretAndTheAuthority() throws Exception {
    Path credential = Files.writeString(directory.resolve("credential"), "reader one");
    Path journal = directory.resolve("journal");
    FleetJournal.append(journal, 1, new ExpectedStates()).close();
    try (HttpsStub master = new HttpsStub(directory, "IP:127.0.0.1", BODY)) {
      new CommandLine(Main.class)
          .execute(
              "--check",
              "--master=" + master.address(),
              "--file=" + journal,
              "--credential=" + credential,
              "--tls-ca=" + master.authority());

      assertThat(master.logins()).containsExactly(basic("reader:one"));
    }
  }

  private static String basic(String login) {
    return "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
  }
}
