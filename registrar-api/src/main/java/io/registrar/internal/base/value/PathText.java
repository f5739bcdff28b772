package io.registrar.internal.base.value;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses paths from command lines and configuration files that no shell has expanded: {@code
 * ~/data}, {@code $HOME/data}, {@code "/var/data"}, {@code file:///var/data}.
 */
public final class PathText {
  private static final Pattern AT_HOME = Pattern.compile("(?:~|\\$HOME|\\$\\{HOME\\})(?:/+(.*))?");
  private static final Pattern QUOTED = Pattern.compile("([\"'])(.+)\\1");
  private static final Pattern URL = Pattern.compile("file:(?://)?(/.*)");

  private PathText() {}

  /**
   * Parses a path. If the literal text names an existing path, that path is used, because earlier
   * releases created a directory called {@code ~}.
   *
   * @throws IllegalArgumentException if the text is not a path, or both the literal and the
   *     expanded path exist; the message says what to write
   */
  public static Path parse(String text) {
    String home = System.getenv("HOME");
    boolean known = home != null && !home.isBlank();
    return parse(text, known ? home : System.getProperty("user.home"), Path.of(""));
  }

  /** Parses a path with the given home directory and working directory. */
  static Path parse(String text, String home, Path here) {
    if (text.isBlank()) {
      throw new IllegalArgumentException("a path is needed; got an empty text");
    }
    Path literal = path(text);
    if (text.contains("://")
        && !text.contains("file:")
        && ShownText.hasSecret(text)
        && !Files.exists(here.resolve(literal))) {
      // Later messages would repeat it as a path, in which no login is recognised.
      throw new IllegalArgumentException(
          "a path is needed; got the URL '" + ShownText.of(text) + "'");
    }
    Optional<Path> expanded = expand(text, home);
    if (expanded.isEmpty() || !Files.exists(here.resolve(literal))) {
      return expanded.orElse(literal);
    }
    if (Files.exists(here.resolve(expanded.get()))) {
      throw new IllegalArgumentException(
          "'"
              + text
              + "' may be "
              + expanded.get()
              + " or "
              + here.resolve(literal).toAbsolutePath()
              + ", and both exist; write the one that you mean");
    }
    return literal;
  }

  /** The expanded path; empty if there is nothing to expand. */
  private static Optional<Path> expand(String text, String homeText) {
    Matcher quoted = QUOTED.matcher(text.strip());
    String bare = quoted.matches() ? quoted.group(2) : text;
    Matcher atHome = AT_HOME.matcher(bare);
    if (atHome.matches()) {
      Path home = path(homeText);
      return Optional.of(atHome.group(1) == null ? home : home.resolve(path(atHome.group(1))));
    }
    Matcher url = URL.matcher(bare);
    if (url.matches()) {
      return Optional.of(path(url.group(1)));
    }
    return quoted.matches() ? Optional.of(path(bare)) : Optional.empty();
  }

  private static Path path(String text) {
    try {
      return Path.of(text);
    } catch (InvalidPathException e) {
      String encoding = System.getProperty("sun.jnu.encoding", "");
      boolean plain = text.chars().allMatch(c -> c < 128);
      throw new IllegalArgumentException(
          plain || encoding.toUpperCase(Locale.ROOT).startsWith("UTF")
              ? "'" + text + "' is not a path: " + e.getReason()
              : "'"
                  + text
                  + "' has characters that the locale's file name encoding cannot represent ("
                  + encoding
                  + "); set LC_ALL=C.UTF-8",
          e);
    }
  }
}
