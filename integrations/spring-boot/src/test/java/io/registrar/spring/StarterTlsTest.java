package io.registrar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.fixture.tls.CertificateAuthority;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.ssl.SslBundles;

/** Forwarding between web servers with TLS. */
class StarterTlsTest {
  @TempDir Path work;

  @Test
  void itGoesOnlyToALeaderWithTlsThatItTrusts() throws Exception {
    var web = new CertificateAuthority(work.resolve("tls")).issue("web", "127.0.0.1");
    List<String> bundle = new ArrayList<>();
    bundle.add("--spring.ssl.bundle.pem.web.keystore.certificate=file:" + web.certificate());
    bundle.add("--spring.ssl.bundle.pem.web.keystore.private-key=file:" + web.key());
    bundle.add("--spring.ssl.bundle.pem.web.truststore.certificate=file:" + web.authority());
    bundle.add("--server.ssl.bundle=web");
    bundle.add("--registrar.forward.ssl-bundle=web");
    String members = WebInstance.members();
    try (var plain = WebInstance.start(1, members, work, "--registrar.forward.hold=1s");
        var one = WebInstance.start(2, members, work, bundle.toArray(String[]::new));
        var other = WebInstance.start(3, members, work, bundle.toArray(String[]::new))) {
      List<WebInstance> all = List.of(plain, one, other);
      handOverUntil(leader -> leader == plain, all);
      assertThat(postOverTls(one).statusCode()).isEqualTo(502);

      WebInstance leader = handOverUntil(next -> next != plain, all);
      assertThat(postOverTls(leader == one ? other : one).headers().allValues("Served-By"))
          .containsExactly(leader.port());
      HttpResponse<String> refused = plain.post("/echo", "");
      assertThat(refused.statusCode()).as("without the trust store").isEqualTo(503);
      assertThat(refused.body()).contains("https://127.0.0.1:" + leader.port());
      assertThat(plain.elector().warnings())
          .anySatisfy(it -> assertThat(it).contains("forwarded", leader.port(), "SSLHandshake"));
      await().atMost(WebInstance.PATIENCE).until(() -> plain.elector().health().isInOrder());
    }
  }

  private static WebInstance handOverUntil(Predicate<WebInstance> wanted, List<WebInstance> all) {
    for (int tries = 0; tries < 30; tries++) {
      WebInstance leader =
          await()
              .atMost(WebInstance.PATIENCE)
              .until(
                  () -> all.stream().filter(one -> one.elector().registrar().isPresent()).findAny(),
                  Optional::isPresent)
              .orElseThrow();
      if (wanted.test(leader)) {
        String port = ":" + leader.port();
        for (WebInstance each : all) {
          await()
              .atMost(WebInstance.PATIENCE)
              .until(
                  () ->
                      each.elector()
                          .leader()
                          .filter(it -> it.address().endsWith(port))
                          .isPresent());
        }
        return leader;
      }
      leader.elector().handOver();
    }
    throw new AssertionError("the wanted instance never led");
  }

  private static HttpResponse<String> postOverTls(WebInstance to) throws Exception {
    SSLContext tls = to.context().getBean(SslBundles.class).getBundle("web").createSslContext();
    var request =
        HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + to.port() + "/echo"))
            .timeout(WebInstance.PATIENCE)
            .POST(HttpRequest.BodyPublishers.ofString("text"))
            .build();
    return HttpClient.newBuilder()
        .sslContext(tls)
        .build()
        .send(request, HttpResponse.BodyHandlers.ofString());
  }
}
