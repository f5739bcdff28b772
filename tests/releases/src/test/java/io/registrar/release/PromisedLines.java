package io.registrar.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/** The lists of what is promised, {@code promised/*.txt}: one thing a line. */
public final class PromisedLines {
  private PromisedLines() {}

  /** Fails unless all that a list names is there today. */
  public static void check(String list, Collection<String> today) throws IOException {
    assertThat(today).as("what %s.txt promises", list).containsAll(read(list));
    promise(list, new TreeSet<>(today));
  }

  public static List<String> read(String list) throws IOException {
    return Files.readAllLines(file(list));
  }

  /**
   * Replaces a list if {@code tests/releases/add-release} asks for that. The caller has checked
   * that the new lines keep the old promises.
   */
  static void promise(String list, Collection<String> today) throws IOException {
    if (Boolean.getBoolean("registrar.promise")) {
      Files.write(file(list), today);
    }
  }

  private static Path file(String list) {
    return Path.of("src/test/resources/promised", list + ".txt");
  }
}
