package io.registrar.server.master;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.registrar.admin.internal.access.AccessRules;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.config.EmbedderOptions;
import io.registrar.fixture.tls.CertificateAuthority;
import io.registrar.internal.base.net.Pem;
import io.registrar.internal.base.net.PemReader;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.StorageCatalog;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.security.crypto.bcrypt.BCrypt;

/** Every way to log in over TLS, and every pair of a header and a certificate, in every role. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LoginMatrixTest {
  private static final Shown NOTHING = new Shown("", "anybody", "nobody");
  private final List<Shown> headers = new ArrayList<>();
  private final List<Shown> certificates = new ArrayList<>();
  private final Map<Shown, HttpClient> clients = new HashMap<>();

  @TempDir private static Path directory;
  private CertificateAuthority authority;
  private CertificateAuthority.Issued own;
  @AutoClose private RunningMaster master;

  /** A header's value or a certificate's subject, and the name and role that it should give. */
  private record Shown(String text, String name, String role) {}

  @BeforeAll
  void start() throws Exception {
    authority = new CertificateAuthority(directory);
    own = authority.issue("master", "127.0.0.1");
    Keys keys = Keys.ofEachRole(directory.resolve("credentials"));
    for (String role : List.of("agent", "reader", "operator", "administrator")) {
      String person = "person-" + role;
      String holder = "holder-" + role;
      keys.line(person, person + " " + role + " " + BCrypt.hashpw(role, BCrypt.gensalt(4)));
      keys.line(holder, holder + " " + role + " certificate");
      headers.add(new Shown(keys.header(role).orElseThrow(), role, role));
      headers.add(new Shown(basic(role, keys.secret(role)), role, role));
      headers.add(new Shown(basic(person, role), person, role));
      certificates.add(new Shown("CN=" + holder, holder, role));
    }
    headers.add(
        new Shown(basic("holder-administrator", "certificate"), "holder-administrator", "nobody"));
    for (String name : List.of("unlisted", "administrator", "person-administrator")) {
      certificates.add(new Shown("CN=" + name, name, "agent"));
    }
    certificates.add(new Shown("O=holder-administrator", "holder-administrator", "nobody"));
    for (Shown shown : certificates) {
      clients.put(shown, client(authority.issue("client", shown.text, Instant.now())));
    }
    certificates.add(NOTHING);
    clients.put(NOTHING, client(Optional.empty()));
    master =
        RunningMaster.start(
            StorageCatalog.discover(),
            "--registry=in_memory",
            keys.flag(),
            "--tls_cert=" + own.certificate(),
            "--tls_key=" + own.key(),
            "--tls_ca=" + own.authority(),
            "--allow_repairs=true",
            "--authenticate_agents=true",
            "--authenticate_http_readonly=true",
            "--authenticate_http_readwrite=true");
  }

  /** {@link AccessMatrixTest} shows that the other routes of a rule are guarded alike. */
  @Test
  void atOneRouteOfEachRule() throws Exception {
    Set<JsonNode> seen = new HashSet<>();
    check(
        DescribedRoute.all().stream()
            .filter(route -> !route.letsIn("nobody") && seen.add(route.rules()))
            .toList());
    assertThat(seen).hasSizeGreaterThanOrEqualTo(5);
  }

  @Test
  @Tag("long")
  void atEveryRoute() throws Exception {
    check(DescribedRoute.all());
  }

  @Test
  void aForeignOrExpiredCertificateEndsTheHandshake() throws Exception {
    String name = "holder-administrator";
    // Both authorities have one name, so the client does offer the foreign certificate.
    for (var issued :
        List.of(
            new CertificateAuthority(directory.resolve("foreign")).issue(name),
            authority.issue(name, "CN=" + name, Instant.now().minus(Duration.ofDays(60))))) {
      HttpClient client = client(issued);
      assertThatThrownBy(() -> ask(client, "GET", master.address().resolve("/master"), NOTHING))
          .as("%s", issued)
          .isInstanceOf(IOException.class);
    }
  }

  @Test
  void anAuthorityAloneMakesAnEmbedderDemandLogins() {
    assertThat(embedded("tls_ca", own.authority().toString()).enforced())
        .contains(Permission.READ, Permission.CHANGE, Permission.ADMINISTER);
    assertThatThrownBy(() -> embedded("authenticate_http_readonly", "true"))
        .hasMessageContaining("nobody could log in");
  }

  @Test
  void readingAgainDropsAReplacedAuthorityAtOnce() throws Exception {
    Path file = Files.copy(own.authority(), directory.resolve("replaced.pem"));
    AccessRules rules = embedded("tls_ca", file.toString());
    Path next = new CertificateAuthority(directory.resolve("next")).certificate();

    Files.copy(next, file, StandardCopyOption.REPLACE_EXISTING);
    rules.readAgain();

    assertThat(rules.tls().orElseThrow().current().trust().getAcceptedIssuers())
        .containsExactlyElementsOf(new PemReader(next).certificates());
  }

  private AccessRules embedded(String option, String value) {
    var options =
        Map.of(
            "tls_cert",
            own.certificate().toString(),
            "tls_key",
            own.key().toString(),
            option,
            value);
    return EmbedderOptions.read(options, OptionSpelling.KEYS, List.of()).access();
  }

  private void check(List<DescribedRoute> routes) throws Exception {
    for (Shown certificate : certificates) {
      for (DescribedRoute route : routes) {
        check(route, certificate, NOTHING, certificate.name, certificate.role);
        // The header decides, even a wrong one, and the certificate adds nothing to it.
        for (Shown header : headers) {
          check(route, certificate, header, header.name, header.role);
          if (header.role.equals("agent") && route.letsIn("agent")) {
            check(route, certificate, header, certificate.name, "stranger");
          }
        }
      }
    }
  }

  private void check(
      DescribedRoute route, Shown certificate, Shown header, String agent, String role)
      throws Exception {
    assertThat(ask(clients.get(certificate), route.method(), route.at(master, agent), header))
        .as("%s about %s with %s and %s", route, agent, certificate, header)
        .matches(status -> route.mayAnswer(role, status), "the answer for " + role);
  }

  private static int ask(HttpClient client, String method, URI target, Shown header)
      throws Exception {
    // A stream has no end to wait for.
    var request =
        HttpRequest.newBuilder(target)
            .timeout(Duration.ofMinutes(2))
            .method(target.getPath().equals("/watch") ? "HEAD" : method, BodyPublishers.noBody());
    if (!header.equals(NOTHING)) {
      request.header("Authorization", header.text);
    }
    return client.send(request.build(), BodyHandlers.discarding()).statusCode();
  }

  private HttpClient client(CertificateAuthority.Issued issued) throws IOException {
    return client(Optional.of(Pem.identity(issued.certificate(), issued.key())));
  }

  private HttpClient client(Optional<KeyStore> identity) throws IOException {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .sslContext(Pem.client(Optional.of(own.authority()), identity))
        .build();
  }

  private static String basic(String name, String proof) {
    return "Basic " + Base64.getEncoder().encodeToString((name + ":" + proof).getBytes(UTF_8));
  }
}
