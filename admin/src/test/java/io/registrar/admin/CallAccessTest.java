package io.registrar.admin;

import static io.registrar.admin.CallingMasters.LONG;
import static io.registrar.admin.CallingMasters.line;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.registrar.UnreachableException;
import io.registrar.fixture.https.HttpsStub;
import io.registrar.internal.base.net.TlsMaterial;
import io.registrar.internal.tools.login.DrawnSecret;
import io.registrar.leader.LeaderElector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.security.crypto.bcrypt.BCrypt;

/** Whom {@code /calls} admits, and whom a standby trusts. */
class CallAccessTest {
  private static final String TYPE = "Content-Type";
  private static final String JSON = "application/json";

  private final String secret = DrawnSecret.draw();
  private final String other = DrawnSecret.draw();
  private final String own = line("instances agent", secret);
  @TempDir private Path work;
  private CallingMasters masters;

  @BeforeEach
  void open() {
    masters = new CallingMasters(work);
  }

  @AfterEach
  void close() {
    masters.close();
  }

  private static String basic(String name, String secret) {
    return "Basic " + Base64.getEncoder().encodeToString((name + ":" + secret).getBytes(UTF_8));
  }

  private static int post(EmbeddedMaster to, String header, String value) throws Exception {
    return to.send("POST", "/calls", "[]", TYPE, JSON, header, value).statusCode();
  }

  @Test
  void onlyAPortWithOperationsHasTheRoute() throws Exception {
    EmbeddedMaster with = masters.start(Map.of());
    EmbeddedMaster without = new EmbeddedMaster(masters.elector(), Map.of());

    assertThat(post(with, "Accept", JSON)).isEqualTo(200);
    assertThat(post(without, "Accept", JSON)).isEqualTo(404);
    assertThat(with.json("/openapi.json").get("paths").has("/calls")).isTrue();
    assertThat(with.json("/openapi.json").get("paths").has("/status")).isTrue();
    assertThat(without.json("/openapi.json").get("paths").has("/calls")).isFalse();
  }

  @Test
  void anOpenPortRefusesBrowsersProxiesAndMalformedBodies() throws Exception {
    EmbeddedMaster leader = masters.start(Map.of("http_hosts", "console.example"));

    assertThat(post(leader, "Origin", "http://console.example")).isEqualTo(403);
    assertThat(post(leader, "Sec-Fetch-Site", "same-origin")).isEqualTo(403);
    assertThat(post(leader, "X-Forwarded-For", "192.0.2.1")).isEqualTo(403);
    assertThat(leader.send("POST", "/calls", "[]", TYPE, "text/plain").statusCode()).isEqualTo(415);
    for (String body :
        List.of(
            "", "null", "[null]", "[{}]", "{}", "[{\"request\":{}}]", "[{\"verb\":\"hush\"}]")) {
      HttpResponse<String> answer = leader.send("POST", "/calls", body, TYPE, JSON);
      assertThat(answer.statusCode()).as(body).isEqualTo(400);
      assertThat(answer.body()).doesNotContain("hush");
    }
  }

  @Test
  void onlyTheInstancesSecretIsAdmittedAndItMayDoNothingElse() throws Exception {
    String agent = DrawnSecret.draw();
    String password = "instances agent " + BCrypt.hashpw("word", BCrypt.gensalt(4));
    Map<String, String> options =
        new HashMap<>(
            masters.login(
                secret, own, password, line("root administrator", other), line("a agent", agent)));
    options.put("private_kinds", "secret");
    EmbeddedMaster leader = masters.start(options);

    assertThat(post(leader, "Accept", JSON)).isEqualTo(403);
    assertThat(post(leader, "Authorization", basic("root", other))).isEqualTo(403);
    assertThat(post(leader, "Authorization", basic("a", agent))).isEqualTo(403);
    assertThat(post(leader, "Authorization", basic("instances", "word"))).isEqualTo(403);
    for (int i = 0; i < 15; i++) { // more than the throttle allows
      assertThat(post(leader, "Authorization", basic("instances", "old" + i))).isEqualTo(403);
    }
    assertThat(masters.call(masters.start(options).elector, "x", LONG)).isEqualTo("x");
    for (var path : leader.json("/openapi.json").get("paths").properties()) {
      for (var route : path.getValue().properties()) {
        if (route.getValue().has("security") && !path.getKey().matches("/calls|/login")) {
          String method = route.getKey().toUpperCase(Locale.ROOT);
          String at = path.getKey().replaceAll("\\{.*}", "instances");
          assertThat(leader.status(method, at, "Authorization", basic("instances", secret)))
              .as(method + " " + at)
              .isIn(403, 404, 405);
        }
      }
    }
  }

  @Test
  void anAdministratorCannotServeAsTheInstancesLogin() throws Exception {
    EmbeddedMaster leader =
        masters.start(masters.login(secret, line("instances administrator", secret)));

    assertThat(post(leader, "Authorization", basic("instances", secret))).isEqualTo(403);
  }

  @Test
  @Tag("slow")
  void withLoginsButWithoutTheOptionAStandbyWarnsUntilItsPortCloses() throws Exception {
    var options = Map.of("credentials", masters.login(secret, own).get("credentials"));
    masters.start(options);
    EmbeddedMaster standby = masters.start(options);

    await().atMost(LONG).until(() -> !standby.elector.warnings().isEmpty());
    assertThat(standby.elector.warnings().toString())
        .contains("this master cannot call the leader", "403", "the same instance_credential=FILE");
    standby.awaitStatus("/health/in-order", 200);
    assertThatThrownBy(() -> masters.call(standby.elector, "x", Duration.ofSeconds(1)))
        .isInstanceOf(UnreachableException.class);
    standby.admin.close();
    assertThat(standby.elector.warnings()).isEmpty();
  }

  @Test
  @Tag("slow")
  void theSecretIsChangedWithoutARefusal() throws Exception {
    String next = line("instances agent", other);
    Map<String, String> atLeader = masters.login(secret, own, next);
    Map<String, String> atStandby = masters.login(secret, own, next);
    EmbeddedMaster leader = masters.start(atLeader);
    LeaderElector standby = masters.start(atStandby).elector;
    assertThat(masters.call(standby, "old", LONG)).isEqualTo("old");
    assertThat(post(leader, "Authorization", basic("instances", other))).isEqualTo(200);

    Files.writeString(Path.of(atStandby.get("instance_credential")), "instances " + other);
    Files.writeString(Path.of(atLeader.get("credentials")), next);

    await().atMost(LONG).until(() -> post(leader, "Authorization", "Bearer " + secret) == 403);
    assertThat(masters.call(standby, "new", LONG)).isEqualTo("new");
  }

  @Test
  void anUnusableFileIsRefusedAtTheStart() throws Exception {
    Map<String, String> options = masters.login(secret, own);
    Path file = Path.of(options.get("instance_credential"));
    LeaderElector elector = masters.elector(masters.put);

    assertThatThrownBy(() -> new EmbeddedMaster(elector, Map.of("instance_credential", "" + file)))
        .hasMessageContaining("instance_credential needs credentials=FILE");
    Files.writeString(file, secret);
    assertThatThrownBy(() -> new EmbeddedMaster(elector, options))
        .hasMessageContainingAll("instance_credential=" + file, "must be a name and a secret")
        .hasMessageNotContaining(secret);
    Files.delete(file);
    assertThatThrownBy(() -> new EmbeddedMaster(elector, options))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("instance_credential=" + file + " cannot be used");
  }

  /** A new certificate that is its own authority, and has the name of the instances' login. */
  private Map<String, String> tls(String host) throws Exception {
    Map<String, String> options = new HashMap<>(masters.login(secret, line("stub agent", secret)));
    Files.writeString(Path.of(options.get("instance_credential")), "stub " + secret);
    try (HttpsStub stub = new HttpsStub(work, host, "")) {
      options.put("tls_cert", stub.authority().toString());
      options.put("tls_key", stub.key().toString());
      options.put("tls_ca", stub.authority().toString());
    }
    return options;
  }

  private void assertWarns(Map<String, String> options, String of) throws Exception {
    LeaderElector standby = masters.start(options).elector;
    await().atMost(LONG).until(() -> standby.warnings().toString().contains(of));
  }

  @Test
  @Tag("slow")
  void aStandbyTrustsItsAuthorityAndACertificateIsNoLogin() throws Exception {
    Map<String, String> options = tls("IP:127.0.0.1");
    EmbeddedMaster leader = masters.start(options);

    assertThat(masters.call(masters.start(options).elector, "x", LONG)).isEqualTo("x");
    Path certificate = Path.of(options.get("tls_cert"));
    TlsMaterial material =
        TlsMaterial.read(certificate, Path.of(options.get("tls_key")), Optional.of(certificate));
    char[] password = "stub".toCharArray();
    KeyStore store = KeyStore.getInstance(certificate.resolveSibling("store").toFile(), password);
    var keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, password);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), new TrustManager[] {material.trust()}, null);
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(leader.admin.address() + "/calls"))
            .header(TYPE, JSON)
            .POST(HttpRequest.BodyPublishers.ofString("[]"))
            .build();
    HttpClient client = HttpClient.newBuilder().sslContext(tls).build();
    assertThat(client.send(request, HttpResponse.BodyHandlers.ofString()).statusCode())
        .isEqualTo(403);
    assertWarns(tls("IP:127.0.0.1"), "its certificate must name that host");
  }

  @Test
  @Tag("slow")
  void aStandbyChecksTheHostName() throws Exception {
    var options = tls("DNS:other.example");
    masters.start(options);

    assertWarns(options, "its certificate must name that host");
  }

  @Test
  @Tag("slow")
  void aPortThatDemandsTlsSendsNothingInTheClear() throws Exception {
    masters.start(masters.login(secret, own));
    var options = tls("IP:127.0.0.1");
    LeaderElector standby = masters.start(options).elector;

    await()
        .atMost(LONG)
        .untilAsserted(
            () ->
                assertThatThrownBy(() -> masters.call(standby, "x", Duration.ofSeconds(2)))
                    .isInstanceOf(UnreachableException.class)
                    .hasMessageContaining("https://127.0.0.1"));
    assertThat(masters.runs).hasValue(0);
  }
}
