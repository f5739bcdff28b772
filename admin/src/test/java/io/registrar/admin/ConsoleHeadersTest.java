package io.registrar.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.leader.LeaderElector;
import java.net.http.HttpHeaders;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConsoleHeadersTest {
  @Test
  void aBrowserIsToldToRunOnlyTheConsolesOwnFiles(@TempDir Path work) throws Exception {
    try (var master = new EmbeddedMaster(LeaderElector.on("in_memory", work, Map.of()), Map.of())) {
      for (String path : List.of("/", "/console/style.css")) {
        HttpHeaders headers = master.get(path).headers();

        assertThat(headers.firstValue("Content-Security-Policy").orElseThrow().split("; "))
            .containsExactlyInAnyOrder(
                "default-src 'none'",
                "script-src 'self'",
                "style-src 'self'",
                "img-src 'self'",
                "connect-src 'self'",
                "base-uri 'none'",
                "form-action 'none'",
                "frame-ancestors 'none'",
                "require-trusted-types-for 'script'",
                "trusted-types 'none'");
        assertThat(headers.firstValue("X-Content-Type-Options")).contains("nosniff");
        assertThat(headers.firstValue("Referrer-Policy")).contains("no-referrer");
      }
    }
  }
}
