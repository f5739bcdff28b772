package io.registrar.cli.member;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.registrar.cli.ExitStatus;
import io.registrar.cli.SingleVerb;
import io.registrar.fixture.https.HttpsStub;
import io.registrar.internal.base.net.Pem;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class MasterTrustTest {
  private static final String BODY = "{\"members\":[]}";

  @TempDir private Path directory;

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
      Path credential = Files.writeString(directory.resolve("credential"), "alice secret");
      List<String> arguments =
          new ArrayList<>(
              List.of("list", "--master=" + master.address(), "--credential=" + credential));
      if (file != null) {
        arguments.add("--tls_ca=" + file);
      }
      StringWriter said = new StringWriter();

      int status =
          SingleVerb.of(new MemberVerb(), said, said).execute(arguments.toArray(String[]::new));

      assertThat(status)
          .as("%s", said)
          .isEqualTo((trusted ? ExitStatus.OK : ExitStatus.CANNOT_RUN).status());
      assertThat(master.logins()).hasSize(trusted ? 1 : 0);
    }
  }

  @Test
  void theGivenCertificateLogsIn() throws Exception {
    HttpsServer master = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    try (HttpsStub own = new HttpsStub(directory, "IP:127.0.0.1", "");
        HttpsStub client = new HttpsStub(directory, "DNS:alice", "")) {
      SSLContext tls =
          Pem.client(
              Optional.of(client.authority()),
              Optional.of(Pem.identity(own.authority(), own.key())));
      master.setHttpsConfigurator(
          new HttpsConfigurator(tls) {
            @Override
            public void configure(HttpsParameters parameters) {
              SSLParameters demanding = tls.getDefaultSSLParameters();
              demanding.setNeedClientAuth(true);
              parameters.setSSLParameters(demanding);
            }
          });
      master.createContext(
          "/",
          exchange -> {
            try (exchange) {
              exchange.sendResponseHeaders(200, BODY.length());
              exchange.getResponseBody().write(BODY.getBytes(UTF_8));
            }
          });
      master.start();
      StringWriter said = new StringWriter();

      int status =
          SingleVerb.of(new MemberVerb(), said, said)
              .execute(
                  "list",
                  "--master=https://127.0.0.1:" + master.getAddress().getPort(),
                  "--tls_ca=" + own.authority(),
                  "--tls_cert=" + client.authority(),
                  "--tls_key=" + client.key());

      assertThat(status).as("%s", said).isZero();
    } finally {
      master.stop(0);
    }
  }
}
