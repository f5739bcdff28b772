package io.registrar.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.leader.LeaderElector;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An embedder's loopback port behind a proxy that passes its own host name on. */
class ProxiedPortTest {
  @ParameterizedTest
  @CsvSource({"true, true, 200", "false, true, 421", "true, false, 421"})
  void onlyAnOpenPortRefusesThatName(String reads, String changes, int status, @TempDir Path work)
      throws Exception {
    Path logins = Files.writeString(work.resolve("credentials"), "a reader certificate\n");
    Map<String, String> options =
        Map.of(
            "port",
            "0",
            "credentials",
            logins.toString(),
            "authenticate_http_readonly",
            reads,
            "authenticate_http_readwrite",
            changes);
    try (LeaderElector elector = LeaderElector.on("in_memory", work, Map.of()).start()) {
      URI port = AdminServer.start(elector, options).address();
      try (Socket proxy = new Socket(port.getHost(), port.getPort())) {
        String request =
            "GET /health/live HTTP/1.1\r\nHost: ops.example\r\nConnection: close\r\n\r\n";
        proxy.setSoTimeout(30_000);
        proxy.getOutputStream().write(request.getBytes(UTF_8));
        assertThat(new String(proxy.getInputStream().readAllBytes(), UTF_8))
            .startsWith("HTTP/1.1 " + status);
      }
    }
  }
}
