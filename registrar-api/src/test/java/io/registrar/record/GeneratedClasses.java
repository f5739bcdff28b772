package io.registrar.record;

import java.lang.reflect.Field;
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
    boolean risks = mayLose && below(6) == 0;
    lossy |= risks;
    return risks;
  }

  Shape top() {
    return below(2) == 0 ? record(3) : bean(3);
  }

  Shape any(int depth) {
    return switch (depth <= 0 ? 0 : below(9)) {
      case 1 -> record(depth);
      case 2 -> bean(depth);
      case 3 -> generic(depth);
      case 4 -> family(depth);
      case 5, 6, 7 -> collections.of(any(depth - 1));
      case 8 -> collections.json();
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
