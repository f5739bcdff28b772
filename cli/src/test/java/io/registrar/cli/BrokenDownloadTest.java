package io.registrar.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpHandler;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command names the reason of a master that fails within a snapshot. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BrokenDownloadTest {
  private static final String ERROR = "{\"error\":\"the registry is damaged\"}";

  @ParameterizedTest
  @CsvSource({"503, 0, false", "200, 200000, false", "200, 200000, true"})
  void theReasonIsShownAndNothingIsSaved(int status, int sent, boolean cut, @TempDir Path directory)
      throws IOException {
    try (StubServers servers = new StubServers()) {
      String url = servers.start("/snapshot", answer(status, sent, ERROR, cut));
      String file = directory.resolve("saved").toString();
      assertThat(
              new Terminal()
                  .fail(ExitStatus.CANNOT_RUN, "snapshot", "save", file, "--master=" + url))
          .contains("the registry is damaged", url);
      assertThat(directory).isEmptyDirectory();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "503, 0, false, the registry is damaged, NOT_KEPT",
    "200, 200000, false, the registry is damaged, NOT_KEPT",
    "200, 200000, true, the registry is damaged, NOT_KEPT",
    "503, 0, false, the database is away, CANNOT_RUN",
    "200, 200000, true, the database is away, CANNOT_RUN",
    "200, 200000, true, '', CANNOT_RUN"
  })
  void verifyTellsDamageFromAFailureToRead(
      int status, int sent, boolean cut, String reason, ExitStatus expected) throws IOException {
    String tail =
        reason.isEmpty() ? "" : "{\"error\":\"cannot take a snapshot now: " + reason + "\"}";
    try (StubServers servers = new StubServers()) {
      String url = servers.start("/snapshot", answer(status, sent, tail, cut));
      Terminal terminal = new Terminal();
      assertThat(terminal.fail(expected, "verify", "--master=" + url) + terminal.out())
          .contains(reason);
    }
  }

  private static HttpHandler answer(int status, int sent, String tail, boolean cut) {
    return exchange -> {
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(oneLongLine(), 0, sent);
      exchange.getResponseBody().write(tail.getBytes(UTF_8));
      exchange.getResponseBody().flush();
      if (cut) {
        throw new IOException("makes the server cut the connection");
      }
      exchange.close();
    };
  }

  private static byte[] oneLongLine() throws IOException {
    byte[] noise = new byte[250_000];
    new Random(1).nextBytes(noise);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
      out.write(HexFormat.of().formatHex(noise).getBytes(UTF_8));
    }
    return bytes.toByteArray();
  }
}
