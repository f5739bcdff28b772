package io.registrar.internal.tools.flag;

import io.registrar.internal.base.disk.SavedText;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A {@code name=value} line of a flags file, as both the master and the command read it.
 *
 * @param text the line, without surrounding white space
 * @param origin its number and file, for messages
 */
public record FlagLine(String text, String origin) {
  private static final Pattern QUOTED = Pattern.compile("([\"'])(.*)\\1");

  /** Reads the lines that are neither blank nor comments. Fails as {@link SavedText#read} does. */
  public static List<FlagLine> in(Path file) throws IOException {
    List<String> lines = SavedText.lines(file);
    return IntStream.range(0, lines.size())
        .mapToObj(i -> new FlagLine(lines.get(i).strip(), "line " + (i + 1) + " of " + file))
        .filter(line -> !line.text.isEmpty() && !line.text.startsWith("#"))
        .toList();
  }

  /** The name as it is written, and nothing of what follows it, which may be a secret. */
  public String written() {
    return text.split("[^\\w.-]", 2)[0];
  }

  /** The name with underscores, and without the optional {@code --}. */
  public String name() {
    return written().replaceFirst("^--", "").replace('-', '_');
  }

  /**
   * The value without its quotes.
   *
   * @throws IllegalArgumentException if there is none or a comment follows it; names the line
   */
  public String value() {
    int equals = text.indexOf('=');
    if (equals < 0 || !text.substring(0, equals).strip().equals(written())) {
      throw new IllegalArgumentException(origin + " is not a flag: write name=value");
    }
    String value = text.substring(equals + 1).strip();
    if (new File(value).exists()) {
      return value; // earlier releases took such paths literally
    }
    Matcher quoted = QUOTED.matcher(value);
    if (quoted.matches()) {
      return quoted.group(2);
    }
    if (value.matches(".*\\s#.*")) {
      throw new IllegalArgumentException(
          origin + " has a # after its value; comments must be on lines of their own");
    }
    return value;
  }
}
