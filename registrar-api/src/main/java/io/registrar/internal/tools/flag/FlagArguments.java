package io.registrar.internal.tools.flag;

import io.registrar.spi.StorageOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;

/** Reads {@code --name=value} and {@code --name value}. A switch without a value is true. */
public final class FlagArguments {
  /** The placeholder of a flag of unknown type, which may be a switch. */
  public static final String ANY_VALUE = "VALUE";

  public static final Set<String> HELP = Set.of("--help", "-h");

  private FlagArguments() {}

  static void read(List<String> arguments, FlagTexts into) {
    Deque<String> left = new ArrayDeque<>(arguments);
    while (!left.isEmpty()) {
      String written = left.remove();
      String[] parts = LocationFlags.underscored(written).split("=", 2);
      if (!parts[0].matches("--[\\w.]+")) {
        throw new IllegalArgumentException(
            "argument "
                + (arguments.size() - left.size())
                + " is not a flag: write --name=value; "
                + into.known.advice(written));
      }
      StorageOption<?> option =
          into.known
              .named(parts[0].substring(2))
              .orElseThrow(() -> new IllegalArgumentException(into.known.unknown(written)));
      if (into.isSet(option)) {
        throw new IllegalArgumentException(option + " may be given only once");
      }
      if (parts.length == 2) {
        into.add(option, parts[1], "");
      } else if (!left.isEmpty() && isValue(left.element(), option)) {
        into.add(option, left.remove(), "");
      } else if (isSwitch(option) || option.placeholder().equals(ANY_VALUE)) {
        into.addBare(option);
      } else {
        throw needsValue(option);
      }
    }
  }

  /** Anything else after a switch is a stray argument, which no message may repeat. */
  private static boolean isValue(String next, StorageOption<?> option) {
    return isSwitch(option) ? next.strip().matches("(?i)true|false") : !next.startsWith("--");
  }

  private static boolean isSwitch(StorageOption<?> option) {
    return option.placeholder().equals("true|false");
  }

  /** The refusal of a flag that was given without a value. */
  public static IllegalArgumentException needsValue(StorageOption<?> option) {
    return new IllegalArgumentException(
        option + " needs a value, as in " + option + "=" + option.placeholder());
  }
}
