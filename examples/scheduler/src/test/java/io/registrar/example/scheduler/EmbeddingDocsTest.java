package io.registrar.example.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.checkout.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the pages on embedding show is in the source, but for indentation. */
class EmbeddingDocsTest {
  private static final Path DOCS = Checkout.file("docs");
  private static final List<String> PAGES =
      List.of(
          "embedding.md",
          "records.md",
          "clocks.md",
          "leases.md",
          "operations.md",
          "named-operations.md",
          "reading.md",
          "elector.md",
          "testing-your-program.md");
  private static final Path SOURCE = Path.of("src/main/java");
  private static final Path TESTS = Path.of("src/test/java");
  private static final Path FLAGS = Checkout.file("examples/feature-flags/src");
  private static final Path GUICE = Checkout.file("registrar-api/src/test/java/io/registrar/guice");
  private static final Path TESTING =
      Checkout.file("registrar-api/src/test/java/io/registrar/testing");
  private static final Path GROWING =
      Checkout.file("registrar-api/src/test/java/io/registrar/growing");
  private static final Pattern SNIPPET = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);

  @Test
  void everySnippetIsInTheSource() throws IOException {
    StringBuilder pages = new StringBuilder();
    for (String page : PAGES) {
      pages.append(Files.readString(DOCS.resolve(page)));
    }
    List<String> snippets = SNIPPET.matcher(pages).results().map(EmbeddingDocsTest::lines).toList();
    assertThat(snippets).hasSizeGreaterThan(4);
    String sources =
        sources(SOURCE)
            + sources(TESTS)
            + sources(FLAGS)
            + sources(GUICE)
            + sources(GROWING)
            + sources(TESTING);
    assertThat(snippets)
        .allSatisfy(snippet -> assertThat(sources.contains(snippet)).as(snippet).isTrue());
  }

  private static String lines(MatchResult snippet) {
    return withoutIndentation(snippet.group(1));
  }

  private static String sources(Path folder) throws IOException {
    StringBuilder all = new StringBuilder("\n");
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        all.append(withoutIndentation(Files.readString(file)));
      }
    }
    return all.toString();
  }

  private static String withoutIndentation(String text) {
    return text.lines().map(String::strip).collect(Collectors.joining("\n", "", "\n"));
  }
}
