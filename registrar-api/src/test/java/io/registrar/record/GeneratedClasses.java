package io.registrar.record;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;

/**
 * Draws the source of classes as people write them, nested and with type parameters, and then their
 * values. A value notes whether it has a part that JSON may be unable to hold.
 */
final class GeneratedClasses {
  /** A Java type, and how its values are drawn. */
  record Shape(String type, Callable<Object> values) {}

  private final Random random;
  private final String prefix;
  final StringBuilder source = new StringBuilder();
  private final GeneratedCollections collections;
  private int classes;
  ClassLoader loader = getClass().getClassLoader();

  /** Whether a part may be one that is refused, and whether one has been drawn. */
  boolean mayLose;

  boolean lossy;

  /** How many values of the top class are worth a put. */
  int puts = 8;

  GeneratedClasses(long seed, Set<Object> unordered) {
    random = new Random(new SplittableRandom(seed).nextLong());
    prefix = "Seed" + seed + "_";
    collections = new GeneratedCollections(this, unordered);
  }

  int below(int bound) {
    return random.nextInt(bound);
  }

  <T> T pick(List<T> choices) {
    return choices.get(below(choices.size()));
  }

  /** Decides for a part that may be refused. */
  boolean risks() {
    return risks(6);
  }

  private boolean risks(int oneIn) {
    boolean risks = mayLose && below(oneIn) == 0;
    lossy |= risks;
    return risks;
  }

  Shape top() {
    return below(2) == 0 ? record(3) : bean(3);
  }

  /** A record of nothing but the container, so that no other loss hides one in it. */
  Shape topAround(GeneratedContainer container) {
    String name = prefix + classes++;
    Shape part = contained(container);
    puts = 40; // they are small, and the size of a container decides how it is compared
    declare("record %s(%s part) {}", name, part.type);
    return new Shape(name, () -> construct(name, part.values.call()));
  }

  Shape any(int depth) {
    return switch (depth <= 0 ? 0 : below(10)) {
      case 1 -> record(depth);
      case 2 -> bean(depth);
      case 3 -> generic(depth);
      case 4 -> family(depth);
      case 5, 6, 7 -> collections.of(any(depth - 1));
      case 8 -> collections.json();
      case 9 -> contained(pick(List.of(GeneratedContainer.values())));
      default -> JdkValues.draw(this);
    };
  }

  private String equality(String name) {
    return below(2) == 0
        ? ""
        : ("public boolean equals(Object o) { return o instanceof "
                + name
                + " it && id == it.id; }")
            + " public int hashCode() { return id; }";
  }

  private Shape record(int depth) {
    String name = prefix + classes++;
    Shape one = any(depth - 1);
    Shape other = any(depth - 1);
    declare(
        "record %s(int id, %s one, %s other) { %s }", name, one.type, other.type, equality(name));
    return new Shape(
        name,
        () ->
            construct(
                name, below(3), one.values.call(), below(5) == 0 ? null : other.values.call()));
  }

  private Shape bean(int depth) {
    String name = prefix + classes++;
    Shape part = any(depth - 1);
    declare(
        """
        class %1$s {
          private int id; public int getId() { return id; } public void setId(int to) { id = to; }
          private %2$s part; public %2$s getPart() { return part; } public void setPart(%2$s to) { part = to; }
          private boolean locked; public boolean isLocked() { return locked; }
          private Integer limit = 100; public Integer getLimit() { return limit; }
          private List<String> tags = new ArrayList<>(); public List<String> getTags() { return tags; }
          public void setTags(List<String> to) { tags = to; }
          private int attempts; public int attempts() { return attempts; }
          private String worker; public String worker() { return worker; }
          @JsonProperty(access = JsonProperty.Access.WRITE_ONLY) private String secret;
          public String getSecret() { return secret; }
          private transient String label; public String label() { return label == null ? label = "n" + id : label; }
          %3$s }""",
        name, part.type, equality(name));
    return new Shape(
        name,
        () -> {
          Object bean = construct(name);
          set(bean, "id", below(3));
          set(bean, "part", part.values.call());
          set(bean, "locked", below(2) == 0);
          set(bean, "limit", pick(Arrays.asList(100, 7, null)));
          set(bean, "tags", pick(Arrays.asList(List.of(), List.of("t"), null)));
          bean.getClass().getMethod("label").invoke(bean);
          if (risks()) {
            String field = pick(List.of("attempts", "worker", "secret"));
            set(bean, field, field.equals("attempts") ? (Object) 1 : "secret");
          }
          return bean;
        });
  }

  /**
   * Holds a class that can be sorted and be a key, and whose {@code equals} overlooks the field
   * that JSON loses.
   */
  private Shape contained(GeneratedContainer container) {
    String name = prefix + classes++;
    declare(
        """
        class %1$s implements Comparable<%1$s> {
          private int id; public int getId() { return id; }
          private int attempts; public int attempts() { return attempts; }
          public boolean equals(Object o) { return o instanceof %1$s it && id == it.id; }
          public int hashCode() { return id; }
          public int compareTo(%1$s o) { return id - o.id; }
          @JsonKey public String toString() { return "" + id; }
          public static %1$s valueOf(String key) { var it = new %1$s(); it.id = Integer.parseInt(key); return it; } }""",
        name);
    return new Shape(
        container.typeAround(name),
        () -> {
          List<Object> some = new ArrayList<>();
          for (int id : random.ints(1 + below(5), 0, 40).distinct().toArray()) {
            some.add(set(construct(name), "id", id));
          }
          if (risks(2)) {
            set(pick(some), "attempts", 1);
          }
          Object all = container.around(some);
          return container.hasOrder() ? all : collections.hashed(all);
        });
  }

  private Shape generic(int depth) {
    String name = prefix + classes++;
    Shape part = any(depth - 1);
    if (below(2) == 0) {
      declare("record %s<T>(T first, List<T> rest) {}", name);
      return new Shape(
          name + "<" + part.type + ">",
          () -> construct(name, part.values.call(), List.of(part.values.call())));
    }
    declare("class %sBase<T> { private T first; public T getFirst() { return first; } }", name);
    declare("class %1$s extends %1$sBase<%2$s> {}", name, part.type);
    return new Shape(name, () -> set(construct(name), "first", part.values.call()));
  }

  /** A base class with two subclasses, which it may or may not list. */
  private Shape family(int depth) {
    String name = prefix + classes++;
    Shape part = any(depth - 1);
    boolean listed = below(2) == 0;
    String marks =
        "@JsonTypeInfo(use = JsonTypeInfo.Id.NAME) @JsonSubTypes({@JsonSubTypes.Type(%1$sA.class), @JsonSubTypes.Type(%1$sB.class)})";
    declare(
        (listed ? marks : "")
            + " class %1$s { public int id; public int getId() { return id; } %2$s }",
        name,
        equality(name));
    declare("class %1$sA extends %1$s {}", name);
    declare(
        "class %1$sB extends %1$s { private %2$s part; public %2$s getPart() { return part; } }",
        name, part.type);
    return new Shape(
        name,
        () -> {
          String variant = listed || risks() ? pick(List.of("", "A", "B")) : "";
          Object bean = set(construct(name + variant), "id", below(3));
          return variant.equals("B") ? set(bean, "part", part.values.call()) : bean;
        });
  }

  private void declare(String form, Object... parts) {
    source.append("public static ").append(String.format(Locale.ROOT, form, parts)).append('\n');
  }

  Class<?> load(String name) throws ClassNotFoundException {
    return loader.loadClass("Generated$" + name);
  }

  private Object construct(String name, Object... parts) throws ReflectiveOperationException {
    return load(name).getConstructors()[0].newInstance(parts);
  }

  private static Object set(Object bean, String name, Object value) throws IllegalAccessException {
    for (Class<?> type = bean.getClass(); type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (field.getName().equals(name) && field.trySetAccessible()) {
          field.set(bean, value);
        }
      }
    }
    return bean;
  }
}
