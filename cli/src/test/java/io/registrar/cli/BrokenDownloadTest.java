package io.registrar.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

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
  private static final byte[] ERROR = "{\"error\":\"the registry is damaged\"}".getBytes(UTF_8);

  /** Masters up to 1.4.0 do not cut the connection. */
  @ParameterizedTest
  @CsvSource({"503, 10, false", "200, 200000, false", "200, 200000, true"})
  void theReasonIsShownAndNothingIsSaved(int status, int sent, boolean cut, @TempDir Path directory)
      throws IOException {
    byte[] gzip = oneLongLine();
    try (StubServers servers = new StubServers()) {
      String url =
          servers.start(
              "/snapshot",
              exchange -> {
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody().write(gzip, 0, sent);
                exchange.getResponseBody().write(ERROR);
                exchange.getResponseBody().flush();
                if (cut) {
                  throw new IOException("makes the server cut the connection");
                }
                exchange.close();
              });
      String file = directory.resolve("saved").toString();
      assertThat(
              new Terminal()
                  .fail(ExitStatus.CANNOT_RUN, "snapshot", "save", file, "--master=" + url))
          .contains("the registry is damaged", url);
      assertThat(directory).isEmptyDirectory();
    }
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
