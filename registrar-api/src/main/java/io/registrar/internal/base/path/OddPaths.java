package io.registrar.internal.base.path;

import io.registrar.internal.base.value.ShownText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps an empty registry from being created beside the real one, when a file of variables or
 * properties has passed on a blank, a quote or a comment with the path.
 */
public final class OddPaths {
  /** Blanks, invisible characters such as a byte-order mark, and quotes. */
  private static final String AT_AN_END = "[\\p{Z}\\p{Cf}\"'`\\p{Pi}\\p{Pf}\u201E]";

  private static final Pattern ODD =
      Pattern.compile("\\p{Cc}|(?<=\\p{Z})#|^" + AT_AN_END + "|" + AT_AN_END + "\\z");

  private OddPaths() {}

  /** As {@link #check(Path)}, with a refusal that names the setting. */
  public static void check(Path path, String setting) {
    try {
      check(path);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(setting + ": " + e.getMessage(), e);
    }
  }

  /**
   * @throws IllegalArgumentException if a part of the path is odd, and does not exist yet
   */
  public static void check(Path path) {
    for (Path part = path; part != null && Files.notExists(part); part = part.getParent()) {
      Matcher odd = ODD.matcher(String.valueOf(part.getFileName()));
      if (odd.find()) {
        int character = odd.group().codePointAt(0);
        throw new IllegalArgumentException(
            String.format(
                Locale.ROOT,
                "the path [%s] has U+%04X (%s) in a part that does not exist. Remove blanks, quotes"
                    + " and comments where the path is set; if you mean this name, create the"
                    + " directory first",
                ShownText.of(path.toString()),
                character,
                Character.getName(character)));
      }
    }
  }
}
