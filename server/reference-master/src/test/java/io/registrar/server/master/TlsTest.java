package io.registrar.server.master;

import static io.registrar.server.master.RunningMaster.AGENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.inject.Guice;
import com.google.inject.Injector;
import io.registrar.admin.internal.AdminPort;
import io.registrar.admin.internal.http.HttpServer;
import io.registrar.admin.internal.route.Extension;
import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.tls.CertificateAuthority;
import io.registrar.fixture.tls.ManualCertificates;
import io.registrar.internal.base.net.Pem;
import io.registrar.server.master.flag.FlagReader;
import io.registrar.server.master.flag.MasterFlags;
import io.registrar.spi.StorageCatalog;
import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** TLS on the HTTP port, with the certificates that the documentation makes. */
@Timeout(240)
@Tag("slow")
class TlsTest {
  @TempDir private static Path directory;
  private static ManualCertificates certificates;

  @TempDir private Path work;

  @BeforeAll
  static void make() throws Exception {
    certificates = ManualCertificates.make(directory);
  }

  @Test
  void anAgentLogsInByItsCertificateAndIsRefusedAtTheLog() throws Exception {
    int port = FreePorts.next();
    try (RunningMaster master =
        RunningMaster.start(
            StorageCatalog.discover(),
            "--work_dir=" + work,
            "--authenticate_agents=true",
            certificates.flag("tls_cert", "master-1.pem"),
            certificates.flag("tls_key", "master-1.key"),
            certificates.flag("tls_ca", "http-authority.pem"),
            "--log_members=1@127.0.0.1:" + port,
            certificates.flag("log_tls_cert", "member-1.pem"),
            certificates.flag("log_tls_key", "member-1.key"),
            certificates.flag("log_tls_ca", "log-authority.pem"))) {
      master.awaitLeads();
      HttpClient agent = client("agent-17");
      assertThat(master.address().getScheme()).isEqualTo("https");
      assertThat(put(agent, master.address() + "/agents/agent-17")).isEqualTo(201);
      assertThat(get(agent, master.address() + "/metrics").body())
          .containsPattern("\nregistrar_storage_certificate_expiry_timestamp_seconds [1-9]");
      assertThat(put(agent, master.address() + "/agents/agent-18")).isEqualTo(403);
      assertThat(put(client(""), master.address() + "/agents/agent-17")).isEqualTo(401);
      assertThatThrownBy(() -> put(agent, plain(master.address()) + "/agents/agent-17"))
          .isInstanceOf(IOException.class);

      assertThatThrownBy(() -> greet(port, "agent-17"))
          .as("an alert, or an end of the connection that was quicker")
          .isInstanceOfAny(SSLException.class, SocketException.class);
      assertThat(greet(port, "member-2")).as("one of the log is let in").isNotNegative();
    }
  }

  @Test
  void tlsAndPlainHttpWorkDuringRolloutAndFilesAreReloaded() throws Exception {
    Path certificate = Files.copy(certificates.file("master-1.pem"), work.resolve("own.pem"));
    Path key = Files.copy(certificates.file("master-1.key"), work.resolve("own.key"));
    try (RunningMaster master =
        RunningMaster.start(
            StorageCatalog.discover(),
            "--registry=in_memory",
            "--tls_cert=" + certificate,
            "--tls_key=" + key,
            "--tls_support_downgrade=true")) {
      assertThat(master.address().getScheme()).isEqualTo("http");
      assertThat(master.put("/agents/plain", AGENT).status()).isEqualTo(201);
      String secured = "https" + master.address().toString().substring("http".length());
      assertThat(put(client(""), secured + "/agents/secured")).isEqualTo(201);
      HttpResponse<String> leader = get(client(""), secured + "/redirect");
      assertThat(leader.headers().firstValue("Location")).hasValue(secured + "/");
      assertThat(master.get("/metrics/snapshot").json().path("http/without_tls").asInt())
          .isEqualTo(2);
      assertThat(master.get("/metrics/snapshot").json().path("http/certificate_days_left").asInt())
          .isBetween(363, 365);

      assertThat(subject(secured)).isEqualTo("CN=master-1");
      Files.copy(certificates.file("master-2.key"), key, StandardCopyOption.REPLACE_EXISTING);
      Files.copy(
          certificates.file("master-2.pem"), certificate, StandardCopyOption.REPLACE_EXISTING);
      await().atMost(Duration.ofSeconds(30)).until(() -> subject(secured).equals("CN=master-2"));
    }
  }

  @Test
  void replacedFilesHoldOnAnOpenConnection() throws Exception {
    Path own = Files.writeString(work.resolve("own.pem"), both("master-1"));
    Path authority = Files.copy(certificates.file("http-authority.pem"), work.resolve("ca.pem"));
    try (RunningMaster master =
        RunningMaster.start(
            StorageCatalog.discover(),
            "--registry=in_memory",
            "--authenticate_agents=true",
            "--tls_cert=" + own,
            "--tls_key=" + own,
            "--tls_ca=" + authority)) {
      HttpClient agent = client("agent-17");
      String record = master.address() + "/agents/agent-17";
      assertThat(put(agent, record)).isEqualTo(201);
      Files.copy(
          certificates.file("log-authority.pem"), authority, StandardCopyOption.REPLACE_EXISTING);
      await().atMost(Duration.ofSeconds(20)).until(() -> put(agent, record) == 401);

      HttpClient kept = client("");
      assertThat(subject(kept, master.address().toString())).isEqualTo("CN=master-1");
      Files.writeString(own, both("master-2"));
      await()
          .atMost(Duration.ofSeconds(20))
          .until(() -> subject(kept, master.address().toString()).equals("CN=master-2"));
    }
  }

  @Test
  void theMostSpecificCommonNameLogsIn() throws Exception {
    CertificateAuthority authority = new CertificateAuthority(directory);
    Path shown =
        authority.issue("alice", "DC=example,CN=Users,CN=alice", Instant.now()).certificate();
    // The names of the rest of her chain are not hers either.
    Files.write(shown, Files.readAllBytes(authority.certificate()), StandardOpenOption.APPEND);
    try (RunningMaster master =
        RunningMaster.start(
            StorageCatalog.discover(),
            "--registry=in_memory",
            "--authenticate_agents=true",
            certificates.flag("tls_cert", "master-1.pem"),
            certificates.flag("tls_key", "master-1.key"),
            "--tls_ca=" + authority.certificate())) {
      assertThat(put(client("alice"), master.address() + "/agents/alice")).isEqualTo(201);
      assertThat(put(client("alice"), master.address() + "/agents/Users")).isEqualTo(403);
    }
  }

  @Test
  void aMasterAdvertisesAndServesItsHostname() throws Exception {
    String[] flags = {
      "--registry=in_memory", "--ip=0.0.0.0", "--hostname=m1.example", "--http_hosts=proxy"
    };
    MasterFlags read =
        new FlagReader(StorageCatalog.discover())
            .read(flags, RunningMaster.NO_LOGINS)
            .orElseThrow();
    assertThat(read.admin().listen().canBeFound()).isTrue();
    assertThat(read.admin().listen().advertised(URI.create("http://0.0.0.0:5050")))
        .hasToString("http://m1.example:5050");
    assertThat(read.admin().access().hosts()).containsOnly("proxy", "m1.example");
  }

  private static String both(String name) throws IOException {
    return Files.readString(certificates.file(name + ".key"))
        + Files.readString(certificates.file(name + ".pem"));
  }

  /** Before it has to lead, a standby plays it, with agents that know no certificates. */
  @Test
  void warmUpMasterAcceptsPlainHttp() throws Exception {
    String[] flags = {
      "--registry=in_memory",
      certificates.flag("tls_cert", "master-1.pem"),
      certificates.flag("tls_key", "master-1.key")
    };
    MasterFlags read =
        new FlagReader(StorageCatalog.discover())
            .read(flags, RunningMaster.NO_LOGINS)
            .orElseThrow();
    Injector injector = Guice.createInjector(new MasterModule(read.forWarmUp()));
    try (HttpServer server =
        injector.getInstance(AdminPort.class).server(injector.getInstance(Extension.class))) {
      URI address = server.start();
      assertThat(address.getScheme()).isEqualTo("http");
      assertThat(get(client(""), address + "/health/live").statusCode()).isEqualTo(200);
    }
  }

  private static String subject(String master) throws Exception {
    return subject(client(""), master);
  }

  private static String subject(HttpClient client, String master) throws Exception {
    X509Certificate shown =
        (X509Certificate)
            get(client, master + "/health/live")
                .sslSession()
                .orElseThrow()
                .getPeerCertificates()[0];
    return shown.getSubjectX500Principal().getName();
  }

  /** Dials the port of the log with a certificate, and waits for a word: none, or a refusal. */
  private static int greet(int port, String who) throws Exception {
    try (SSLSocket socket =
        (SSLSocket)
            Pem.client(
                    Optional.of(certificates.file("log-authority.pem")),
                    Optional.of(
                        Pem.identity(
                            certificates.file(who + ".pem"), certificates.file(who + ".key"))))
                .getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(60_000);
      socket.startHandshake();
      socket.getOutputStream().write(new byte[64]); // no hello: it is refused in words
      return socket.getInputStream().read();
    }
  }

  private static HttpClient client(String who) throws IOException {
    return HttpClient.newBuilder()
        .sslContext(
            Pem.client(
                Optional.of(certificates.file("http-authority.pem")),
                who.isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                        Pem.identity(
                            certificates.file(who + ".pem"), certificates.file(who + ".key")))))
        .build();
  }

  private static int put(HttpClient client, String address)
      throws IOException, InterruptedException {
    return client
        .send(
            HttpRequest.newBuilder(URI.create(address)).PUT(BodyPublishers.ofString(AGENT)).build(),
            BodyHandlers.discarding())
        .statusCode();
  }

  private static HttpResponse<String> get(HttpClient client, String address)
      throws IOException, InterruptedException {
    return client.send(
        HttpRequest.newBuilder(URI.create(address)).build(), BodyHandlers.ofString());
  }

  private static String plain(URI secured) {
    return secured.toString().replaceFirst("https", "http");
  }
}
