package io.registrar.record;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * Draws the source of two versions of a type, which differ by the changes that the manual calls
 * safe, and then values of the newer one. Every record has a counter as its first component.
 */
final class GeneratedVersions {
  /** Draws a value from few choices, so that elements often differ in one part only. */
  interface Values {
    Object draw(ClassLoader loader) throws ReflectiveOperationException;
  }

  /** A Java type, which has the same name in both versions. */
  record Shape(String type, Values values) {}

  final StringBuilder older = new StringBuilder();
  final StringBuilder newer = new StringBuilder();
  private final Random random;
  private final String prefix;
  private int classes;

  GeneratedVersions(long seed) {
    random = new Random(new SplittableRandom(seed).nextLong());
    prefix = "Seed" + seed + "_";
  }

  Shape top() {
    return record(3);
  }

  private Shape any(int depth) {
    return switch (depth <= 0 ? 0 : random.nextInt(6)) {
      case 0 -> constants();
      case 1 -> record(depth - 1);
      default -> collection(random.nextInt(3) == 0 ? any(depth - 1) : record(depth - 1));
    };
  }

  /** Two constants are added, and one is removed. */
  private Shape constants() {
    String name = prefix + classes++;
    declare(older, "enum %s { GONE, KEPT, @JsonEnumDefaultValue UNKNOWN }", name);
    declare(newer, "enum %s { ADDED, KEPT, @JsonEnumDefaultValue UNKNOWN, X }", name);
    return new Shape(
        name, loader -> loader.loadClass("Newer$" + name).getEnumConstants()[random.nextInt(4)]);
  }

  /** A component is added, removed or renamed, or only its type changes. */
  private Shape record(int depth) {
    String name = prefix + classes++;
    Shape one = any(depth);
    Shape other = any(depth - 1);
    String plain = ", " + other.type + " other";
    String renamed = ", @JsonProperty(\"other\") " + other.type + " renamed";
    int change = random.nextInt(4);
    String form = "record %s(int counter, %s one%s) {}";
    declare(older, form, name, one.type, change == 0 ? "" : plain);
    declare(newer, form, name, one.type, change == 1 ? "" : change == 2 ? renamed : plain);
    return new Shape(
        name,
        loader -> {
          List<Object> parts = new ArrayList<>(List.of(random.nextInt(2), one.values.draw(loader)));
          if (change != 1) {
            parts.add(other.values.draw(loader));
          }
          return loader
              .loadClass("Newer$" + name)
              .getConstructors()[0]
              .newInstance(parts.toArray());
        });
  }

  private Shape collection(Shape of) {
    int kind = random.nextInt(4);
    return new Shape(
        List.of("List<", "Map<String, ", "Set<", "Set<").get(kind) + of.type + ">",
        loader -> {
          List<Object> list = new ArrayList<>();
          Map<String, Object> map = new HashMap<>();
          for (int left = random.nextInt(4); left > 0; left--) {
            Object element = of.values.draw(loader);
            list.add(element);
            map.put("k" + left, element);
          }
          return List.of(list, map, new HashSet<>(list), new LinkedHashSet<>(list)).get(kind);
        });
  }

  private static void declare(StringBuilder source, String form, Object... parts) {
    source.append("public ").append(String.format(Locale.ROOT, form, parts)).append('\n');
  }
}
