package io.registrar.internal.tools.flag;

import io.registrar.internal.base.library.MixedReleases;
import io.registrar.internal.base.option.OptionNames;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageOption;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The flags that a program takes.
 *
 * @param own those that belong to no storage
 * @param byName all of them, also under their aliases
 */
public record KnownFlags(List<StorageOption<?>> own, Map<String, StorageOption<?>> byName) {
  /**
   * @param aliases maps another name to a flag's own; it counts only if there is such a flag
   */
  public static KnownFlags of(
      List<StorageOption<?>> own, StorageCatalog catalog, Map<String, String> aliases) {
    Map<String, StorageOption<?>> byName = new LinkedHashMap<>();
    own.forEach(option -> byName.put(option.name(), option));
    catalog
        .providers()
        .forEach(it -> it.options().forEach(option -> byName.put(option.name(), option)));
    aliases.forEach((alias, name) -> byName.computeIfAbsent(alias, absent -> byName.get(name)));
    return new KnownFlags(own, byName);
  }

  /** The flag of this name, which has {@code _} between words. */
  public Optional<StorageOption<?>> named(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  /** Words that refuse a flag, and name the nearest one if any is near. */
  String unknown(String written) {
    return "unknown flag '" + WrongArguments.nameIn(written) + "'; " + advice(written);
  }

  /** What to do about something that is no flag. It repeats nothing of it. */
  String advice(String written) {
    String name = OptionNames.normal(WrongArguments.nameIn(written).replaceFirst("^-+", ""));
    // The admin port of another release does not announce its flags.
    Optional<String> mixed =
        name.startsWith(AdminOptions.PREFIX) ? MixedReleases.advice() : Optional.empty();
    if (mixed.isPresent()) {
      return mixed.get();
    }
    return byName.keySet().stream()
            .filter(
                it ->
                    distance(it, name) <= it.length() / 2
                        || (name.length() > 3 && it.contains(name)))
            .min(Comparator.comparing(it -> distance(it, name)))
            .map(it -> "did you mean --" + it + "? ")
            .orElse("")
        + "--help lists the flags";
  }

  /** Levenshtein's. */
  private static int distance(String one, String other) {
    int[] row = IntStream.rangeClosed(0, other.length()).toArray();
    for (int i = 0; i < one.length(); i++) {
      int diagonal = row[0]++;
      for (int j = 1; j < row.length; j++) {
        int replaced = diagonal + (one.charAt(i) == other.charAt(j - 1) ? 0 : 1);
        diagonal = row[j];
        row[j] = Math.min(replaced, 1 + Math.min(row[j], row[j - 1]));
      }
    }
    return row[other.length()];
  }
}
