package io.registrar.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.checkout.Checkout;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whoever passes the archive on passes on the licence and the notices of every jar in it. */
class LicencesTest {
  @TempDir private static Path unpacked;
  private static Path root;
  private static Path licences;

  private record Library(Path jar, String group, String artifact) {
    boolean isOurs() {
      return group.equals("io.registrar");
    }
  }

  @BeforeAll
  static void unpack() throws Exception {
    root = ProcessResult.unpack(unpacked);
    licences = root.resolve("licences");
  }

  @Test
  void theArchiveAndEachOfOurJarsHaveOurLicence() throws IOException {
    String ours = Files.readString(Checkout.file("LICENSE"));
    assertThat(root.resolve("LICENSE")).hasContent(ours);
    assertThat(libraries())
        .filteredOn(Library::isOurs)
        .isNotEmpty()
        .allSatisfy(
            library -> {
              try (FileSystem jar = FileSystems.newFileSystem(library.jar())) {
                assertThat(jar.getPath("META-INF/LICENSE")).hasContent(ours);
              }
            });
  }

  @Test
  void everyLibraryHasItsOwnLicenceOrARowInTheTable() throws IOException {
    String readme = Files.readString(licences.resolve("README.txt"));
    assertThat(libraries())
        .filteredOn(library -> !library.isOurs() && !readme.contains("| " + library.group() + " "))
        .isNotEmpty()
        .allSatisfy(
            library ->
                assertThat(licences.resolve(library.artifact()))
                    .as("the licence of %s; see 'Add a library' in CHANGING.md", library)
                    .isDirectoryRecursivelyContaining("glob:**/LICENSE*"));
  }

  @Test
  void everyTextThatTheTableNamesIsThere() throws IOException {
    assertThat(
            Files.readAllLines(licences.resolve("README.txt")).stream()
                .filter(line -> line.startsWith("| ") && !line.endsWith("(public domain)"))
                .flatMap(row -> Stream.of(row.substring(row.lastIndexOf('|') + 2).split(" "))))
        .isNotEmpty()
        .allSatisfy(text -> assertThat(licences.resolve(text)).exists());
  }

  @Test
  void theLgplDriverHasItsLicenceAndTheAddressOfItsSource() {
    assertThat(licences.resolve("mariadb-java-client/LICENSE")).content().contains("LESSER");
    assertThat(licences.resolve("README.txt")).content().contains("/mariadb-connector-j");
  }

  private static List<Library> libraries() throws IOException {
    String listed = Files.readString(licences.resolve("LIBRARIES.txt"));
    try (Stream<Path> files = Files.walk(root.resolve("app"))) {
      return files.filter(Files::isRegularFile).map(jar -> library(jar, listed)).toList();
    }
  }

  private static Library library(Path jar, String listed) {
    String artifact = jar.getFileName().toString().replaceFirst("-[0-9].*", "");
    Matcher line = Pattern.compile("\\(([^ (:]+):" + Pattern.quote(artifact) + ":").matcher(listed);
    assertThat(line.find()).as("LIBRARIES.txt names %s", artifact).isTrue();
    return new Library(jar, line.group(1), artifact);
  }
}
