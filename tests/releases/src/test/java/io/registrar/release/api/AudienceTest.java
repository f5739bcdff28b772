package io.registrar.release.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.api.Listing;
import io.registrar.fixture.checkout.Checkout;
import io.registrar.release.PromisedLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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

  private static final Pattern PUBLIC_TYPE = Pattern.compile("(?m)^public ");
  private static final Pattern LABEL = Pattern.compile("(?m)^/\\*\\*[\\s*]*(\\[[^]]*])");

  @Test
  void everyPublicTypeSaysWhomItIsFor() throws IOException {
    Set<String> promised = new Listing(PromisedLines.read("api")).types();
    List<String> seen = new ArrayList<>();
    List<String> faults = new ArrayList<>();
    for (Path module : libraryModules()) {
      Path root = module.resolve("src/main/java");
      for (Path file : sources(root)) {
        String type = root.relativize(file).toString().replaceAll("\\.java$", "").replace('/', '.');
        String source = Files.readString(file);
        if (!type.contains(".internal.") && PUBLIC_TYPE.matcher(source).find()) {
          seen.add(type);
          List<String> allowed = labelsFor(module, promised.contains(type));
          Matcher label = LABEL.matcher(source);
          if (!label.find() || !allowed.contains(label.group(1))) {
            faults.add(type + ": begin its Javadoc with " + String.join(" or ", allowed));
          }
        }
      }
    }
    assertThat(faults)
        .as("public types without a fitting audience (new plumbing goes to io.registrar.internal)")
        .isEmpty();
    assertThat(seen).containsAll(promised.stream().filter(it -> !it.contains("$")).toList());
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
      return Stream.concat(all, Stream.of(Checkout.file("integrations/shedlock")))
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
