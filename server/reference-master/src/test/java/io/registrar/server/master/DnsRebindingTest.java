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

/** A name that a stranger has pointed at this machine opens nothing. */
class DnsRebindingTest {
  @AutoClose private static RunningMaster listed;
  @AutoClose private static RunningMaster plain;

  @BeforeAll
  static void start() throws Exception {
    StorageCatalog catalog = StorageCatalog.discover();
    listed = RunningMaster.start(catalog, "--registry=in_memory", "--http_hosts=ops.example");
    plain = RunningMaster.start(catalog, "--registry=in_memory", "--hostname=m1.example");
  }

  @ParameterizedTest
  @CsvSource({
    "evil.example:80,421,421",
    "127.0.0.1.evil.example,421,421",
    "ops.example,200,421",
    "OPS.example:443,200,421",
    "M1.example:5050,421,200",
    "localhost:5050,200,200",
    "localhost.:5050,200,200",
    "Registrar.localhost,200,200",
    "a.b.localhost.,200,200",
    "notlocalhost,421,421",
    "localhost.evil.example,421,421",
    "127.0.0.1:5050,200,200",
    "[::1]:5050,200,200",
  })
  void aMasterAnswersToItsOwnNames(String host, int withList, int without) throws IOException {
    assertThat(ask(listed, host)).startsWith("HTTP/1.1 " + withList + " ");
    assertThat(ask(plain, host)).startsWith("HTTP/1.1 " + without + " ");
  }

  private static String ask(RunningMaster master, String host) throws IOException {
    String request = "GET /agents HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
    try (Socket socket = new Socket(master.address().getHost(), master.address().getPort())) {
      socket.setSoTimeout(30_000);
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
