package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.StorageCatalog;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A name that a stranger has point at this machine opens nothing, where the master knows its own.
 */
class DnsRebindingTest {
  @AutoClose private static RunningMaster master;

  @BeforeAll
  static void start() throws Exception {
    master =
        RunningMaster.start(
            StorageCatalog.discover(),
            "--registry=in_memory",
            "--http_hosts=ops.example,localhost");
  }

  @ParameterizedTest
  @CsvSource({
    "evil.example:80,421",
    "127.0.0.1.evil.example,421",
    "ops.example,200",
    "OPS.example:443,200",
    "localhost:5050,200",
    "127.0.0.1:5050,200",
    "[::1]:5050,200",
  })
  void aMasterAnswersToItsOwnNames(String host, int status) throws IOException {
    String request = "GET /agents HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
    try (Socket socket = new Socket(master.address().getHost(), master.address().getPort())) {
      socket.setSoTimeout(30_000);
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(answer).startsWith("HTTP/1.1 " + status + " ");
    }
  }
}
