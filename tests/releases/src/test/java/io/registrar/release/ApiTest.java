package io.registrar.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.registrar.fixture.checkout.Checkout;
import io.registrar.fixture.checkout.ReleaseCheckout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program that follows the last release's manual still compiles and links. */
@Tag("long")
class ApiTest {
  private static final List<String> LIBRARIES =
      List.of(
          "registrar-api",
          "backend-jdbc",
          "backend-leveldb",
          "backend-replicated-log",
          "backend-zookeeper",
          "tck",
          "tck-fault",
          "admin",
          "integrations/shedlock");

  @Test
  void theDocumentedTypesBreakOnlyAsIntended(@TempDir Path directory) throws Exception {
    List<Path> today = jars(Checkout.ROOT);
    assumeTrue(today.stream().allMatch(Files::exists), "a jar is not built; run .ci/run api");
    Path release =
        ReleaseCheckout.built(
            Checkout.ROOT,
            Release.last().commit(),
            directory,
            "-Pintegrations,unchecked",
            "-pl",
            String.join(",", LIBRARIES),
            "-am");

    Map<String, List<String>> breaks = ApiBreaks.between(jars(release), today);

    List<String> documented = listed("documented");
    assertThat(documented).as("api/documented.txt").allMatch(breaks::containsKey, "is a type");
    assertThat(documented.stream().flatMap(type -> breaks.get(type).stream()))
        .as("undo each unexpected break, or add it to api/breaks.txt and the changelog")
        .containsExactlyInAnyOrderElementsOf(listed("breaks"));
  }

  @Test
  void theChangelogNamesEachIntendedBreak() throws IOException {
    String steps =
        Files.readString(Checkout.file("CHANGELOG.md"))
            .split("### When you upgrade")[1]
            .split("\n###? ")[0];
    for (String intended : listed("breaks")) {
      String name = intended.split("[( ]")[0].replaceFirst("#new$", "").replaceFirst(".*[.#]", "");
      assertThat(steps)
          .as("the upgrade step for %s", intended)
          .containsPattern("[`.]" + name + "[`(]");
    }
  }

  private static List<Path> jars(Path checkout) throws IOException {
    String version = element(checkout.resolve("pom.xml"), "<revision>");
    List<Path> jars = new ArrayList<>();
    for (String library : LIBRARIES) {
      Path module = checkout.resolve(library);
      String artifact = element(module.resolve("pom.xml"), "\n  <artifactId>");
      jars.add(module.resolve("target/" + artifact + "-" + version + ".jar"));
    }
    return jars;
  }

  private static String element(Path pom, String tag) throws IOException {
    return Files.readString(pom).split(tag)[1].split("<")[0];
  }

  private static List<String> listed(String name) throws IOException {
    Path file = Checkout.file("tests/releases/src/test/resources/api/" + name + ".txt");
    return Files.readAllLines(file).stream().filter(line -> !line.startsWith("#")).toList();
  }
}
