package io.registrar.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

/** The lists of what is promised, {@code /promised/*.txt}: one thing a line. */
public final class PromisedLines {
  private PromisedLines() {}

  /** Fails unless all that a list names is there today. */
  public static void check(String list, Collection<String> today) throws IOException {
    assertThat(today).as("what %s.txt promises", list).containsAll(read(list));
  }

  public static List<String> read(String list) throws IOException {
    try (InputStream file = PromisedLines.class.getResourceAsStream("/promised/" + list + ".txt")) {
      byte[] bytes = Objects.requireNonNull(file, list).readAllBytes();
      return new String(bytes, StandardCharsets.UTF_8).lines().toList();
    }
  }
}
