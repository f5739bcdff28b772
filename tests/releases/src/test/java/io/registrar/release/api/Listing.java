package io.registrar.release.api;

import static java.util.stream.Collectors.groupingBy;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The promised signatures of all releases, sorted, one a line. It only grows. */
final class Listing {
  private static final Pattern INTERNAL = Pattern.compile("io\\.registrar\\.(\\w+\\.)*internal\\.");

  private final Set<String> lines;

  Listing(Collection<String> lines) {
    this.lines = new TreeSet<>(lines);
  }

  List<String> lines() {
    return List.copyOf(lines);
  }

  Set<String> types() {
    return byType().keySet();
  }

  /** This listing and the signatures of these types, except those that name an internal type. */
  Listing with(Collection<Class<?>> types) {
    List<String> all = new ArrayList<>(lines);
    types.stream()
        .flatMap(type -> new TypeSignatures(type).promised().stream())
        .map(Signature::toString)
        .filter(line -> !INTERNAL.matcher(line).find())
        .forEach(all::add);
    return new Listing(all);
  }

  /**
   * What a program that was written or compiled against the listing would miss in these classes.
   */
  List<String> breaksIn(ClassLoader classes) {
    List<String> breaks = new ArrayList<>();
    byType()
        .forEach(
            (name, promised) -> {
              try {
                Class<?> type = Class.forName(name, false, classes);
                compare(promised, new TypeSignatures(type).offered(), breaks);
              } catch (ClassNotFoundException e) {
                breaks.add("removed: " + name);
              }
            });
    return breaks;
  }

  private static void compare(List<Signature> promised, List<Signature> now, List<String> breaks) {
    for (Signature promise : promised) {
      if (now.stream().noneMatch(it -> it.keeps(promise))) {
        breaks.add("removed or changed: " + promise);
      }
    }
    if (promised.stream().anyMatch(Signature::isOpenType)) {
      now.stream()
          .filter(it -> it.isAbstractMethod() && promised.stream().noneMatch(it::keeps))
          .forEach(it -> breaks.add("existing implementations lack: " + it));
    }
  }

  private Map<String, List<Signature>> byType() {
    return new TreeMap<>(lines.stream().map(Signature::parse).collect(groupingBy(Signature::type)));
  }
}
