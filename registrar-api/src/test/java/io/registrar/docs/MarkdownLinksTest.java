package io.registrar.docs;

import static io.registrar.fixture.checkout.Checkout.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Relative links in Markdown resolve in a checkout, and those for operators in the archive too. */
class MarkdownLinksTest {
  private static final Path DOCS = ROOT.resolve("docs");
  private static final Path INDEX = DOCS.resolve("README.md");
  private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");

  // Matches both [text](target) and the definition of a reference, [label]: target.
  private static final Pattern LINK =
      Pattern.compile("(?m)(?:\\]\\(|^\\[[^\\]]+\\]: +)(?![a-z]+:)([^)#\\s]*)#?([^)\\s]*)");

  private record Link(Path page, Path target, String anchor) {}

  @Test
  void everyRelativeLinkAndAnchorResolves() throws IOException {
    List<Path> pages = pages(ROOT);
    assertThat(pages).contains(INDEX, ROOT.resolve("README.md"));
    List<Link> broken = new ArrayList<>();
    for (Path page : pages) {
      for (Link link : links(page, prose(page))) {
        if (!resolves(link)) {
          broken.add(link);
        }
      }
    }
    assertThat(broken).isEmpty();
  }

  @Test
  void theIndexListsEveryPage() throws IOException {
    List<Path> unlisted = pages(DOCS);
    unlisted.remove(INDEX);
    links(INDEX, prose(INDEX)).forEach(link -> unlisted.remove(link.target()));
    assertThat(unlisted).as("pages missing from docs/README.md").isEmpty();
  }

  @Test
  void pagesForOperatorsLinkOnlyToFilesInTheArchive() throws IOException {
    List<Path> shipped = pages(DOCS);
    shipped.addAll(List.of(ROOT.resolve("CHANGELOG.md"), ROOT.resolve("LICENSE")));
    String index = prose(INDEX);
    String section =
        index.substring(index.indexOf("### Operate it"), index.indexOf("## Reference"))
            + index.substring(index.indexOf("### Programs"), index.indexOf("## Explanation"))
            + "[](losing-records.md) [](crash-detection.md)";
    List<Link> links = new ArrayList<>();
    for (Link entry : links(INDEX, section)) {
      links.addAll(links(entry.target(), prose(entry.target())));
    }
    assertThat(links).isNotEmpty().filteredOn(link -> !shipped.contains(link.target())).isEmpty();
  }

  private static boolean resolves(Link link) throws IOException {
    return Files.exists(link.target())
        && (link.anchor().isEmpty() || anchors(link.target()).contains(link.anchor()));
  }

  private static List<Link> links(Path page, String text) {
    return LINK.matcher(text.replaceAll("`[^`]*`", "code"))
        .results()
        .map(link -> new Link(page, resolve(page, link.group(1)), link.group(2)))
        .toList();
  }

  private static Path resolve(Path page, String target) {
    return target.isEmpty() ? page : page.resolveSibling(target).normalize();
  }

  /**
   * Explicit anchors, and those that GitHub derives from headings, which it numbers if repeated.
   */
  private static Set<String> anchors(Path page) throws IOException {
    Set<String> anchors = new HashSet<>();
    for (String heading : prose(page).lines().filter(line -> line.matches("#+ .*")).toList()) {
      String slug =
          heading
              .replaceFirst("#+ ", "")
              .toLowerCase(Locale.ROOT)
              .replaceAll("[^\\p{L}\\p{N} _-]", "")
              .replace(' ', '-');
      String anchor = slug;
      for (int repeat = 1; !anchors.add(anchor); repeat++) {
        anchor = slug + "-" + repeat;
      }
    }
    return anchors;
  }

  private static String prose(Path page) throws IOException {
    return CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
  }

  /** Never enters build output, which other modules change while this test runs. */
  static List<Path> pages(Path directory) throws IOException {
    List<Path> pages = new ArrayList<>();
    try (DirectoryStream<Path> children = Files.newDirectoryStream(directory)) {
      for (Path child : children) {
        String name = child.getFileName().toString();
        if (name.endsWith(".md")) {
          pages.add(child);
        } else if (Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS)
            && !name.equals("target")
            && !name.startsWith(".")) {
          pages.addAll(pages(child));
        }
      }
    }
    return pages;
  }
}
