package io.registrar.internal.tools.flag;

import io.registrar.internal.base.value.ShownText;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Words about a wrong command line. They repeat no value that has no place: it may be a secret. */
public final class WrongArguments {
  private WrongArguments() {}

  /** The name with which a flag begins, and nothing of what follows it. */
  public static String nameIn(String written) {
    return written.split("[^\\w.-]", 2)[0];
  }

  /** Names an argument that has no place: a flag by its name, anything else by its position. */
  public static String unplaced(String argument, List<String> all) {
    if (argument.matches("(?s)--\\w.*")) {
      return "unknown flag '" + nameIn(argument) + "'";
    }
    int position = all.indexOf(argument) + 1;
    boolean isClear = position > 0 && all.lastIndexOf(argument) < position;
    return (isClear ? "argument " + position : "an argument") + " is not expected";
  }

  /**
   * Words about a flag that would take the next flag for its value, as in {@code --work_dir $UNSET
   * --key=SECRET}. Ask before parsing: later messages would repeat that value. An id may begin with
   * dashes, so only a name with a value counts as a flag.
   */
  public static Optional<String> lackingValue(List<String> all, Predicate<String> needsValue) {
    for (int i = 0; i + 1 < all.size() && !all.get(i).equals("--"); i++) {
      String flag = all.get(i);
      String next = all.get(i + 1);
      if (needsValue.test(flag) && next.matches("(?s)--?[A-Za-z][\\w.-]*=[^=].*")) {
        return Optional.of(
            "%s needs a value, but found '%s'; write %1$s=VALUE".formatted(flag, nameIn(next)));
      }
    }
    return Optional.empty();
  }

  /** A parser's message without the logins in these arguments, and without whole flags' values. */
  public static String hiddenIn(String message, List<String> arguments) {
    String safe = message;
    for (String argument : arguments) {
      String value = argument;
      if (argument.startsWith("--") && argument.contains("=")) {
        safe = safe.replace("'" + argument + "'", "'" + nameIn(argument) + "'");
        value = argument.substring(argument.indexOf('=') + 1);
      }
      safe = ShownText.in(safe, value);
    }
    return safe;
  }
}
