package io.registrar.admin.internal.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.admin.internal.access.AccessRules;
import io.registrar.admin.internal.access.Authenticator;
import io.registrar.admin.internal.access.Authorizer;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.config.EmbedderOptions;
import io.registrar.admin.internal.config.ListenFlags;
import io.registrar.spi.OptionSpelling;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.LocalConnector;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.security.crypto.bcrypt.BCrypt;

/**
 * The guards that ask where a request comes from. No socket is open, so any address can be tried.
 */
class RequestSourceTest {
  private static final String OWN = "192.0.2.1";

  @ParameterizedTest
  @CsvSource({
    "127.0.0.1, Accept: */*, 200",
    "::1, Accept: */*, 200",
    OWN + ", Accept: */*, 200",
    "192.0.2.10, Accept: */*, 403",
    "10.0.0.1, Accept: */*, 403",
    "2001:db8::1, Accept: */*, 403",
    "127.0.0.1, Forwarded: for=127.0.0.1, 403",
    "127.0.0.1, X-Forwarded-For: 127.0.0.1, 403",
    OWN + ", X-Forwarded-For: 192.0.2.10, 403"
  })
  void onlyThisMachineAdministersWithoutALogin(String remote, String header, int status)
      throws Exception {
    assertThat(ask(remote, "POST", header)).startsWith("HTTP/1.1 " + status);
  }

  @ParameterizedTest
  @CsvSource({
    "Origin: http://master:5050, 200",
    "Origin: https://OPS.example:8443, 200",
    "Origin: https://ops.example|Sec-Fetch-Site: cross-site, 200",
    "Origin: http://master:5051, 403",
    "Origin: http://master:50501, 403",
    "Origin: http://localhost:5050, 403",
    "Origin: http://app.localhost:5050, 403",
    "Origin: http://app.localhost:5050|Sec-Fetch-Site: same-site, 403",
    "Origin: https://ops.example.other.example, 403",
    "Origin: https://devops.example, 403",
    "Origin: http://master:5050|Sec-Fetch-Site: cross-site, 403"
  })
  void onlyOwnAndListedPagesChangeAnything(String headers, int status) throws Exception {
    for (String method : List.of("POST", "PUT", "DELETE")) {
      assertThat(ask(OWN, method, headers.replace("|", "\r\n")))
          .as(method)
          .startsWith("HTTP/1.1 " + status);
    }
  }

  @Test
  void guessesCountAgainstTheAddressThatTheyComeFrom(@TempDir Path work) throws Exception {
    String line = "ann administrator " + BCrypt.hashpw("right", BCrypt.gensalt(4));
    var options = Map.of("credentials", Files.writeString(work.resolve("logins"), line).toString());
    AccessRules rules = EmbedderOptions.read(options, OptionSpelling.KEYS, List.of()).access();
    var logins = new Authenticator(rules);
    String guess =
        "Authorization: Basic " + Base64.getEncoder().encodeToString("ann:guess".getBytes(UTF_8));

    // The header is the caller's own word, and so buys no more guesses.
    String answer = "";
    for (int n = 0; n < 100 && !answer.startsWith("HTTP/1.1 429"); n++) {
      answer = ask(rules, logins, "192.0.2.10", "POST", guess + "\r\nX-Forwarded-For: 10.0.0." + n);
    }

    assertThat(answer).startsWith("HTTP/1.1 429");
    assertThat(ask(rules, logins, "192.0.2.11", "POST", guess)).startsWith("HTTP/1.1 401");
  }

  private static String ask(String remote, String method, String headers) throws Exception {
    Map<String, String> options =
        Map.of("local_administration", "true", "http_hosts", "ops.example");
    AccessRules rules = EmbedderOptions.read(options, OptionSpelling.KEYS, List.of()).access();
    return ask(rules, new Authenticator(rules), remote, method, headers);
  }

  private static String ask(
      AccessRules rules, Authenticator logins, String remote, String method, String headers)
      throws Exception {
    var authorizer = new Authorizer(rules);
    var access = new AccessFilter(logins, authorizer, rules);
    ListenFlags listen = EmbedderOptions.read(Map.of(), OptionSpelling.KEYS, List.of()).listen();
    var origins = new CrossOriginFilter(rules, listen, authorizer);
    origins.setHandler(
        new Handler.Abstract() {
          @Override
          public boolean handle(Request request, Response response, Callback callback) {
            try {
              access.admit(request, Permission.ADMINISTER, () -> "");
            } catch (RequestException refused) {
              response.setStatus(refused.status());
            }
            callback.succeeded();
            return true;
          }
        });
    var server = new Server();
    var connector = new LocalConnector(server);
    connector
        .getConnectionFactory(HttpConnectionFactory.class)
        .getHttpConfiguration()
        .addCustomizer((request, answer) -> from(remote, request));
    server.addConnector(connector);
    server.setHandler(origins);
    server.start();
    try {
      return connector.getResponse(
          method + " / HTTP/1.0\r\nHost: master:5050\r\n" + headers + "\r\n\r\n");
    } finally {
      server.stop();
    }
  }

  private static Request from(String remote, Request request) {
    var connection =
        new ConnectionMetaData.Wrapper(request.getConnectionMetaData()) {
          @Override
          public SocketAddress getRemoteSocketAddress() {
            return new InetSocketAddress(remote, 40_000);
          }

          @Override
          public SocketAddress getLocalSocketAddress() {
            return new InetSocketAddress(OWN, 5050);
          }
        };
    return new Request.Wrapper(request) {
      @Override
      public ConnectionMetaData getConnectionMetaData() {
        return connection;
      }
    };
  }
}
