package io.registrar.log.sim.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Only the names in their comments tie the Promela models to the code. Whoever renames or removes
 * what a model names is led here, and from here to the step that may have to change too.
 */
class ModelNamesTest {
  private static final Path MODELS = Path.of("src/model");
  private static final Path SOURCES = Path.of("src/main/java");
  private static final Path MUTANTS = Path.of("src/test/resources/mutants");
  private static final Pattern METHOD = Pattern.compile("\\b([A-Z][a-z]\\w*)\\.([a-z]\\w*)");
  private static final Pattern MUTANT = Pattern.compile("\\b[A-Z]\\d+\\b");

  @Test
  void everyMethodThatAModelNamesExists() throws IOException, ClassNotFoundException {
    List<Path> sources = files(SOURCES);
    List<String> missing = new ArrayList<>();
    for (MatchResult name : named(METHOD)) {
      if (!methodsOf(name.group(1), sources).contains(name.group(2))) {
        missing.add(name.group());
      }
    }
    assertThat(missing).as("methods that %s names and the log lacks", MODELS).isEmpty();
  }

  @Test
  void everyMutantThatAModelNamesExists() throws IOException {
    List<Mutant> mutants = Mutant.readAll(MUTANTS);
    assertThat(named(MUTANT).stream().map(MatchResult::group))
        .filteredOn(number -> mutants.stream().noneMatch(it -> it.name().startsWith(number + "-")))
        .as("mutants that %s names and %s lacks", MODELS, MUTANTS)
        .isEmpty();
  }

  private static List<MatchResult> named(Pattern kind) throws IOException {
    List<MatchResult> names = new ArrayList<>();
    for (Path file : files(MODELS)) {
      // Spin, when run by hand, leaves its own files in the folder.
      if (file.toString().endsWith(".pml") || file.toString().endsWith(".md")) {
        kind.matcher(Files.readString(file)).results().forEach(names::add);
      }
    }
    assertThat(names).as("names like %s in %s", kind, MODELS).isNotEmpty();
    return names;
  }

  private static List<String> methodsOf(String type, List<Path> sources)
      throws ClassNotFoundException {
    List<String> methods = new ArrayList<>();
    for (Path source : sources) {
      if (source.endsWith(type + ".java")) {
        String path = SOURCES.relativize(source.resolveSibling(type)).toString();
        for (Method method :
            Class.forName(path.replace(File.separatorChar, '.')).getDeclaredMethods()) {
          methods.add(method.getName());
        }
      }
    }
    return methods;
  }

  private static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(Files::isRegularFile).toList();
    }
  }
}
