package io.registrar.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command uses Java's proxy, and its errors then say so. */
@Isolated
class ProxiedCommandTest {
  private final ProxySelector original = ProxySelector.getDefault();
  private final Terminal terminal = new Terminal();
  @AutoClose private final StubServers servers = new StubServers();
  private String master;

  @BeforeEach
  void start() throws IOException {
    master = servers.start("/", answer(404, "reached directly"));
  }

  @AfterEach
  void restore() {
    ProxySelector.setDefault(original);
  }

  @ParameterizedTest
  @CsvSource({
    "status, 403, denied",
    "status, 200, {}",
    "member list, 200, <html>",
    "member list, 403, {\"error\":\"denied\"}",
    "verify, 403, denied",
    "verify, 200, <html>"
  })
  void aProxyThatAnswersIsNamed(String verb, int status, String body) throws IOException {
    assertNamed(servers.start("/", answer(status, body)), verb);
  }

  @ParameterizedTest
  @ValueSource(strings = {"member list", "verify"})
  void aProxyThatHangsUpIsNamed(String verb) throws IOException {
    assertNamed(servers.start("/", exchange -> exchange.close()), verb);
  }

  @Test
  void aDirectRequestNamesNoProxy() {
    assertThat(failure("member list")).contains("404").doesNotContainIgnoringCase("proxy");
  }

  private void assertNamed(String proxy, String verb) {
    URI url = URI.create(proxy);
    ProxySelector.setDefault(ProxySelector.of(new InetSocketAddress(url.getHost(), url.getPort())));
    assertThat(failure(verb))
        .contains("the proxy " + url.getAuthority(), "http.nonProxyHosts")
        .doesNotContain("answers 404");
  }

  private String failure(String verb) {
    return terminal.fail(ExitStatus.CANNOT_RUN, (verb + " --master=" + master).split(" "));
  }

  private static HttpHandler answer(int status, String body) {
    return exchange -> {
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(body.getBytes(UTF_8));
      exchange.close();
    };
  }
}
