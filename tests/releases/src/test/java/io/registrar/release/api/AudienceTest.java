package io.registrar.release.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.api.IntegrationTypes;
import io.registrar.fixture.api.LabelledType;
import io.registrar.fixture.api.Listing;
import io.registrar.fixture.checkout.Checkout;
import io.registrar.release.PromisedLines;
import io.registrar.release.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The Javadoc of each public type of the library begins with whom it is for, and that agrees with
 * what is promised. Plain text, unlike a tag, shows in an IDE and in a package's table of types.
 */
class AudienceTest {
  private static final List<String> USERS =
      List.of("[For embedders]", "[For backend authors]", "[For embedders and backend authors]");
  private static final String KEPT = "[Internal, kept for compatibility]";
  private static final String INTERNAL = "[Internal]";

  /** {@code tests/releases/add-release} promises every public type of these. */
  private static final Set<String> WHOLLY_PROMISED = Set.of("registrar-api", "tck-fault");

  /** Only their sources are read, so the build need not include them. */
  private static final List<String> INTEGRATIONS = List.of("shedlock", "spark", "spring-boot");

  private static final Pattern PUBLIC_TYPE = Pattern.compile("(?m)^public ");
  private static final Pattern LABEL = Pattern.compile("(?m)^/\\*\\*[\\s*]*(\\[[^]]*])");

  @Test
  void everyPublicTypeSaysWhomItIsFor() throws IOException {
    Set<String> promised = baseline();
    List<String> seen = new ArrayList<>();
    List<String> faults = new ArrayList<>();
    for (Path module : libraryModules()) {
      for (LabelledType type : LabelledType.in(module)) {
        seen.add(type.name());
        List<String> allowed = labelsFor(module, promised.contains(type.name()));
        if (!allowed.contains(type.label())) {
          faults.add(type.name() + ": begin its Javadoc with " + String.join(" or ", allowed));
        }
      }
    }
    assertThat(faults)
        .as("public types without a fitting audience (new plumbing goes to io.registrar.internal)")
        .isEmpty();
    assertThat(seen).containsAll(promised.stream().filter(it -> !it.contains("$")).toList());
  }

  @Test
  void everyPromisedTypeOfAReleaseIsInTheBaseline() throws IOException {
    Set<String> listed = baseline();
    List<String> missing = new ArrayList<>();
    for (Path module : libraryModules()) {
      LabelledType.in(module).stream()
          .filter(type -> type.isPromised() && !listed.contains(type.name()))
          .filter(type -> type.since().filter(AudienceTest::isAfterTheBaseline).isEmpty())
          .forEach(type -> missing.add(type.name()));
    }
    assertThat(missing)
        .as("promised types that the baseline lacks (a new type names its release in @since)")
        .isEmpty();
  }

  @Test
  void theJavadocShowsNoInternalType() throws IOException {
    Matcher excluded =
        Pattern.compile("(?s)default-cli.*?<excludePackageNames>(.*?)<")
            .matcher(Files.readString(Checkout.file("pom.xml")));
    assertThat(excluded.find()).isTrue();
    String packages = excluded.group(1).replace(".", "/").replace("*", ".*").replace(':', '|');
    List<Path> shown = new ArrayList<>();
    for (Path module : libraryModules()) {
      Path root = module.resolve("src/main/java");
      for (Path file : sources(root)) {
        String source = Files.readString(file);
        Matcher label = LABEL.matcher(source);
        boolean internal =
            PUBLIC_TYPE.matcher(source).find() && label.find() && !USERS.contains(label.group(1));
        if (internal
            && !source.contains("\n * @hidden")
            && !root.relativize(file.getParent()).toString().matches(packages)) {
          shown.add(file);
        }
      }
    }
    assertThat(shown).as("internal types whose Javadoc lacks @hidden").isEmpty();
  }

  private static boolean isAfterTheBaseline(String version) {
    Release[] releases = Release.values();
    String last = releases[releases.length - 1].name().substring(1);
    return Arrays.compare(numbers(version), numbers(last)) > 0;
  }

  private static int[] numbers(String version) {
    return Stream.of(version.split("[._]", -1)).mapToInt(Integer::parseInt).toArray();
  }

  private static Set<String> baseline() throws IOException {
    List<String> lines = new ArrayList<>(PromisedLines.read("api"));
    for (String integration : INTEGRATIONS) {
      if (Files.exists(IntegrationTypes.fileOf(integration))) {
        lines.addAll(Files.readAllLines(IntegrationTypes.fileOf(integration)));
      }
    }
    return new Listing(lines).types();
  }

  private static List<String> labelsFor(Path module, boolean promised) {
    List<String> labels = new ArrayList<>(USERS);
    if (promised) {
      labels.add(KEPT);
    } else if (!WHOLLY_PROMISED.contains(module.getFileName().toString())) {
      labels.add(INTERNAL);
    }
    return labels;
  }

  private static List<Path> libraryModules() throws IOException {
    try (Stream<Path> all = Files.list(Checkout.ROOT)) {
      return Stream.concat(
              all, INTEGRATIONS.stream().map(it -> Checkout.file("integrations/" + it)))
          .filter(it -> Files.isDirectory(it.resolve("src/main/java")))
          .filter(it -> !it.endsWith("benchmarks"))
          .toList();
    }
  }

  private static List<Path> sources(Path root) throws IOException {
    try (Stream<Path> all = Files.walk(root)) {
      return all.filter(it -> it.toString().endsWith(".java")).sorted().toList();
    }
  }
}
