package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the console is made of, without a browser. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsoleFilesTest {
  private static final Pattern NAMED =
      Pattern.compile("(?:src=|href=|from |import )\"(?:console/|[.]/)([a-z-]+[.][a-z]+)\"");

  /** The name of a language, which nobody fetches. */
  private static final String DRAWINGS = "http://www.w3.org/2000/svg";

  @AutoClose private final RunningMaster master = RunningMaster.inMemory();

  @Test
  void allAssetsAreServedByTheMaster() {
    Map<String, String> files = new TreeMap<>();
    Deque<String> next = new ArrayDeque<>();
    next.add("/");
    while (!next.isEmpty()) {
      String path = next.remove();
      HttpResponse<String> file = master.text(path);
      assertThat(file.statusCode()).as(path).isEqualTo(200);
      assertThat(file.headers().firstValue("Content-Security-Policy").orElse(""))
          .as(path)
          .contains("default-src 'none'", "script-src 'self'", "frame-ancestors 'none'")
          .doesNotContain("unsafe");
      files.put(path, file.body());
      NAMED
          .matcher(file.body())
          .results()
          .map(match -> "/console/" + match.group(1))
          .filter(named -> !files.containsKey(named) && !next.contains(named))
          .forEach(next::add);
    }
    assertThat(files).hasSizeGreaterThan(20).containsKeys("/console/style.css", "/console/http.js");
    files.forEach(
        (path, text) ->
            assertThat(text.replace(DRAWINGS, "")).as(path).doesNotContain("://", "innerHTML"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"index.html", "..%2Fopenapi.json", "%2e%2e%2flogback.xml", "none.js", "x.txt"})
  void otherPathsAreNotFound(String name) {
    assertThat(master.get("/console/" + name).status()).isEqualTo(404);
  }
}
