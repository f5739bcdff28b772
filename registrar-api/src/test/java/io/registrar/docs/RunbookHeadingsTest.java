package io.registrar.docs;

import static io.registrar.fixture.checkout.Checkout.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The runbook has every section to which a message sends an operator. */
class RunbookHeadingsTest {
  /** Its masters name these, and run beside a newer manual during an upgrade. */
  private static final List<String> NAMED_BY_THE_LAST_RELEASE =
      List.of(
          "A cloned machine",
          "A lock that was taken",
          "A lost majority",
          "Add TLS to the log",
          "Another directory",
          "Deleted files",
          "Every log is lost",
          "Every voter is lost",
          "Members with different names",
          "Move to a log of three",
          "Records changed by hand",
          "Two logs");

  /** Where a literal goes on in the next one, or a text block in its next line. */
  private static final Pattern SEAM = Pattern.compile("(?<!\\\\)\"\\s*\\+\\s*\"|\\\\\\R\\s*");

  // LossAdvice chooses its heading apart from the words "in the runbook", hence "follow".
  private static final Pattern NAMED =
      Pattern.compile(
          "[\"']([A-Z][\\w ]+)\\\\?[\"'] in the runbook|follow \\\\\"([A-Z][\\w ]+)\\\\\"");

  @Test
  void hasThoseThatMessagesName() throws IOException {
    Set<String> named = new TreeSet<>();
    collect(ROOT, named);
    assertThat(named).contains("Two logs", "Another directory", "Every voter is lost");
    assertThat(headings()).containsAll(named);
  }

  @Test
  void keepsThoseThatAReleaseNames() throws IOException {
    assertThat(headings()).containsAll(NAMED_BY_THE_LAST_RELEASE);
  }

  private static List<String> headings() throws IOException {
    return Files.readAllLines(ROOT.resolve("docs/runbook.md")).stream()
        .filter(line -> line.matches("##+ .*"))
        .map(line -> line.replaceFirst("#+ ", ""))
        .toList();
  }

  /** Never enters build output, which other modules change while this test runs. */
  private static void collect(Path directory, Set<String> named) throws IOException {
    try (DirectoryStream<Path> children = Files.newDirectoryStream(directory, "[!.]*")) {
      for (Path child : children) {
        if (child.toString().endsWith(".java")) {
          NAMED
              .matcher(SEAM.matcher(Files.readString(child)).replaceAll(""))
              .results()
              .forEach(it -> named.add(it.group(it.group(1) == null ? 2 : 1)));
        } else if (Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS)
            && !child.endsWith("target")
            && !child.endsWith("src/test")) {
          collect(child, named);
        }
      }
    }
  }
}
