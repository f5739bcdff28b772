package io.registrar.leader.internal.flag;

import io.registrar.internal.LocationFlags;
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
      StorageOption<?> option =
          into.known
              .named(parts[0].startsWith("--") ? parts[0].substring(2) : "")
              .orElseThrow(() -> new IllegalArgumentException(into.known.unknown(written)));
      if (into.isSet(option)) {
        throw new IllegalArgumentException(option + " may be given only once");
      }
      into.add(option, parts.length == 2 ? parts[1] : next(left, option), "");
    }
  }

  private static String next(Deque<String> left, StorageOption<?> option) {
    if (!left.isEmpty() && !left.element().startsWith("--")) {
      return left.remove();
    }
    if (option.placeholder().equals("true|false") || option.placeholder().equals(ANY_VALUE)) {
      return "true";
    }
    throw new IllegalArgumentException(
        option + " needs a value, as in " + option + "=" + option.placeholder());
  }
}
