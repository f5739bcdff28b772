package io.registrar.internal.tools.flag;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** [Internal] Refuses a flags file that gives one flag two values. */
public final class RepeatedFlag {
  private RepeatedFlag() {}

  /**
   * @param known gives a flag's own name for any of its names; empty for lines that do not count
   * @throws IllegalArgumentException naming both lines, but no value, which may be secret
   */
  public static void refuse(List<FlagLine> lines, Function<String, Optional<String>> known) {
    Map<String, FlagLine> firsts = new HashMap<>();
    for (FlagLine line : lines) {
      Optional<String> name = known.apply(line.name());
      FlagLine first = name.map(it -> firsts.computeIfAbsent(it, any -> line)).orElse(line);
      if (!first.value().equals(line.value())) {
        throw new IllegalArgumentException(
            "the flag %s has different values on %s and on %s; delete one of these lines"
                .formatted(name.orElseThrow(), first.origin(), line.origin()));
      }
    }
  }
}
