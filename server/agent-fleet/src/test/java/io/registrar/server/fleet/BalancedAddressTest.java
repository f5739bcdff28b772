package io.registrar.server.fleet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A load balancer may show the leader to the fleet's probe, and a standby to its changes. */
class BalancedAddressTest {
  private static final byte[] READY = "{\"epoch\":7}".getBytes(UTF_8);

  private final List<HttpServer> servers = new ArrayList<>();

  @AfterEach
  void stop() {
    servers.forEach(server -> server.stop(0));
  }

  @Test
  void afterARedirectTheLeadersOwnAddressIsPreferredWhileItAnswers() throws Exception {
    URI leader = ready("/");
    URI balancer = ready(leader + "/");
    LeaderSearch search = new LeaderSearch(List.of(balancer), HttpClient.newHttpClient());
    assertThat(search.find().address()).isEqualTo(balancer);

    search.redirectedBy(balancer);
    assertThat(search.find().address()).isEqualTo(leader);

    servers.remove(0).stop(0);
    assertThat(search.find().address()).isEqualTo(balancer);
  }

  private URI ready(String redirect) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getResponseHeaders().set("Location", redirect);
            boolean probe = exchange.getRequestURI().getPath().equals("/health/ready");
            exchange.sendResponseHeaders(probe ? 200 : 307, READY.length);
            exchange.getResponseBody().write(READY);
          }
        });
    server.start();
    servers.add(server);
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }
}
