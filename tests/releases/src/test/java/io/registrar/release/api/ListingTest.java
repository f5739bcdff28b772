package io.registrar.release.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.api.Listing;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The listing notices each kind of incompatible change, and lets compatible ones pass. */
class ListingTest {
  @TempDir private Path directory;

  @Test
  @Tag("slow")
  void tellsChangesThatBreakFromThoseThatFit() throws Exception {
    List<String> changes =
        Files.readAllLines(Path.of(ListingTest.class.getResource("/api-changes.txt").toURI()))
            .stream()
            .filter(line -> !line.startsWith("#"))
            .toList();
    SoftAssertions all = new SoftAssertions();
    try (URLClassLoader before = compile("fixture", "before", column(changes, 1));
        URLClassLoader after = compile("fixture", "after", column(changes, 2))) {
      for (int i = 0; i < changes.size(); i++) {
        Listing listing = listingOf(before.loadClass("fixture.Case" + i));
        all.assertThat(listing.breaksIn(before)).as("unchanged: %s", changes.get(i)).isEmpty();
        List<String> breaks = listing.breaksIn(after);
        all.assertThat(changes.get(i))
            .as(breaks.toString())
            .startsWith(breaks.isEmpty() ? "fits" : "breaks");
      }
    }
    all.assertAll();
  }

  @Test
  void internalTypesAreNotListed() throws Exception {
    try (URLClassLoader classes = compile("io.registrar.internal", "only", List.of(""))) {
      assertThat(listingOf(classes.loadClass("io.registrar.internal.Case0")).lines()).isEmpty();
    }
  }

  private static Listing listingOf(Class<?> outer) {
    return new Listing(List.of()).with(List.of(outer)).with(List.of(outer.getDeclaredClasses()));
  }

  private static List<String> column(List<String> changes, int column) {
    return changes.stream().map(change -> change.split("\\|", -1)[column]).toList();
  }

  private URLClassLoader compile(String packageName, String version, List<String> bodies)
      throws IOException {
    Path classes = Files.createDirectory(directory.resolve(version));
    List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", classes.toString()));
    for (int i = 0; i < bodies.size(); i++) {
      String source =
          "package " + packageName + "; public class Case" + i + "{" + bodies.get(i) + "}";
      arguments.add(Files.writeString(classes.resolve("Case" + i + ".java"), source).toString());
    }
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, arguments.toArray(String[]::new)))
        .isZero();
    return new URLClassLoader(new URL[] {classes.toUri().toURL()});
  }
}
