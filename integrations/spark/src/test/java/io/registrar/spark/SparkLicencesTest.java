package io.registrar.spark;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.checkout.Checkout;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whoever passes the jar on passes on the licence and the notices of every library in it. */
@Tag("packaged")
class SparkLicencesTest {
  private static final Pattern LIBRARY = Pattern.compile("\\(([^ (:]+):([^ :]+):([^ :]+) - ");

  @Test
  void theJarsLicenceIsOursAndNotALibrarys() throws IOException {
    try (FileSystem jar = FileSystems.newFileSystem(SparkHome.JAR)) {
      assertThat(jar.getPath("META-INF/LICENSE"))
          .hasContent(Files.readString(Checkout.file("LICENSE")));
    }
  }

  @Test
  void everyLibraryHasItsOwnLicenceOrTheTextsThatTheTableNames() throws IOException {
    try (FileSystem jar = FileSystems.newFileSystem(SparkHome.JAR)) {
      Path licences = jar.getPath("/META-INF/licences");
      assertThat(LIBRARY.matcher(Files.readString(licences.resolve("LIBRARIES.txt"))).results())
          .filteredOn(library -> !library.group(1).equals("io.registrar"))
          .isNotEmpty()
          .allSatisfy(
              library -> {
                List<String> texts = textsInTheTable(licences, library.group(1));
                texts.forEach(text -> assertThat(licences.resolve(text).normalize()).exists());
                if (texts.isEmpty()) {
                  assertThat(licences.resolve(library.group(2) + "-" + library.group(3) + "-jar"))
                      .as("see 'Add a library' in CHANGING.md")
                      .isDirectoryRecursivelyContaining("glob:**/LICENSE*");
                }
              });
      assertThat(licences).isDirectoryRecursivelyContaining("glob:**/jackson-core*/**NOTICE");
    }
  }

  private static List<String> textsInTheTable(Path licences, String group) throws IOException {
    return Files.readAllLines(licences.resolve("README.txt")).stream()
        .filter(row -> row.startsWith("| " + group + " "))
        .flatMap(row -> List.of(row.substring(row.lastIndexOf('|') + 2).split(" ")).stream())
        .toList();
  }
}
