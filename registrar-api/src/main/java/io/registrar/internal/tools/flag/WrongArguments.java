package io.registrar.internal.tools.flag;

import io.registrar.internal.base.value.ShownText;
import java.util.List;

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
