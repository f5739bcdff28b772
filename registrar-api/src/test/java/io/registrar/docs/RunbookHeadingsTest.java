package io.registrar.docs;

import static io.registrar.fixture.checkout.Checkout.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The manual has every section to which a message sends an operator, on the page that it names. */
class RunbookHeadingsTest {
  /**
   * Its masters look for these "in the runbook", and run beside a newer manual during an upgrade.
   */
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

  // LossAdvice chooses its heading apart from the page, hence "follow".
  private static final Pattern NAMED =
      Pattern.compile(
          "[\"']([A-Z][\\w ]+)\\\\?[\"'] in (?:the (runbook)|docs/([\\w-]+)\\.md)"
              + "|follow \\\\\"([A-Z][\\w ]+)\\\\\"(?=[^;]*? in docs/([\\w-]+)\\.md)");

  private record Section(String page, String heading) {}

  @Test
  void hasThoseThatMessagesName() throws IOException {
    Set<Section> named = new HashSet<>();
    collect(ROOT, named);
    assertThat(named)
        .contains(
            new Section("runbook", "A full disk"),
            new Section("planned-changes", "Members with different names"),
            new Section("disasters", "Another directory"),
            new Section("disasters", "Every voter is lost"));
    for (Section section : named) {
      assertThat(headings(section.page())).as(section.page()).contains(section.heading());
    }
  }

  @Test
  void theRunbookLinksToThoseThatAReleaseNames() throws IOException {
    assertThat(procedures()).containsAll(NAMED_BY_THE_LAST_RELEASE);
  }

  /** The texts of the runbook's links to the pages of procedures. */
  private static List<String> procedures() throws IOException {
    return Pattern.compile("\\[([^]]+)]\\((?:disasters|planned-changes)\\.md#")
        .matcher(Files.readString(ROOT.resolve("docs/runbook.md")))
        .results()
        .map(link -> link.group(1))
        .toList();
  }

  private static List<String> headings(String page) throws IOException {
    return Files.readAllLines(ROOT.resolve("docs/" + page + ".md")).stream()
        .filter(line -> line.matches("##+ .*"))
        .map(line -> line.replaceFirst("#+ ", ""))
        .toList();
  }

  private static Section section(MatchResult found) {
    if (found.group(1) == null) {
      return new Section(found.group(5), found.group(4));
    }
    return new Section(found.group(found.group(2) == null ? 3 : 2), found.group(1));
  }

  /** Never enters build output, which other modules change while this test runs. */
  private static void collect(Path directory, Set<Section> named) throws IOException {
    try (DirectoryStream<Path> children = Files.newDirectoryStream(directory, "[!.]*")) {
      for (Path child : children) {
        if (child.toString().endsWith(".java")) {
          NAMED
              .matcher(SEAM.matcher(Files.readString(child)).replaceAll(""))
              .results()
              .forEach(it -> named.add(section(it)));
        } else if (Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS)
            && !child.endsWith("target")
            && !child.endsWith("src/test")) {
          collect(child, named);
        }
      }
    }
  }
}
