package io.registrar.simulation.launch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A deliberate mistake in the product, from {@code mistakes.txt}. All are compiled together, and a
 * system property says which one is made.
 *
 * @param wrong replaces {@code right}; the word WRONG in it is true while this mistake is made
 */
record Mistake(String name, boolean onLog, String file, String right, String wrong) {
  static final String PROPERTY = "mistake";

  static List<Mistake> all(Path checkout) throws IOException {
    return Files.readAllLines(checkout.resolve("tests/simulation/mistakes.txt")).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(line -> line.split(" \\| ", 5))
        .map(it -> new Mistake(it[0], it[1].equals("log"), it[2], it[3], it[4]))
        .toList();
  }

  /**
   * The sources with all mistakes in them, by the files' names.
   *
   * @throws IllegalStateException if the product no longer has exactly one place for one
   */
  static Map<String, String> sources(Path checkout) throws IOException {
    Map<String, String> changed = new HashMap<>();
    for (Mistake it : all(checkout)) {
      String text = changed.get(it.file);
      text = text == null ? Files.readString(it.find(checkout)) : text;
      if (!text.contains(it.right) || text.indexOf(it.right) != text.lastIndexOf(it.right)) {
        throw new IllegalStateException(
            "for the mistake " + it.name + ", " + it.file + " must have this once: " + it.right);
      }
      String test = "\"" + it.name + "\".equals(System.getProperty(\"" + PROPERTY + "\"))";
      changed.put(it.file, text.replace(it.right, it.wrong.replace("WRONG", test)));
    }
    return changed;
  }

  private Path find(Path checkout) throws IOException {
    for (String module : List.of("registrar-api", "backend-replicated-log", "admin")) {
      try (Stream<Path> files = Files.walk(checkout.resolve(module).resolve("src/main/java"))) {
        List<Path> found = files.filter(it -> it.endsWith(file)).toList();
        if (found.size() == 1) {
          return found.get(0);
        }
      }
    }
    throw new IllegalStateException("for the mistake " + name + ", no module has one " + file);
  }
}
