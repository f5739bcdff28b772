package io.registrar.record;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Draws the source of records that are plain, or nearly so. Their constructors and accessors copy,
 * change and refuse values. In the templates, {@code #} is a component's or a record's name.
 */
final class GeneratedRecords {
  private static final String START =
      """
      import com.fasterxml.jackson.annotation.*;
      import java.lang.annotation.*;
      import java.math.*;
      import java.time.*;
      import java.util.*;
      public class Drawn {
      @Retention(RetentionPolicy.RUNTIME) @interface Harmless {}
      @Retention(RetentionPolicy.RUNTIME) @JacksonAnnotationsInside @JsonProperty("bundled") @interface Bundle {}
      enum Usual { A, B, c_d }
      enum Marked { X, @JsonProperty("why") Y, @JsonEnumDefaultValue UNKNOWN }
      enum Bodied { P { int f() { return 1; } }, Q; int f() { return 0; } public String toString() { return "other"; } }
      enum Swapped { @JsonProperty("B") A, @JsonProperty("A") B, @JsonProperty("1") C }
      enum Valued { M, N; @JsonValue String v() { return name().toLowerCase(Locale.ROOT); } }
      @JsonFormat(shape = JsonFormat.Shape.NUMBER) enum Numbered { U, V }
      enum Clashing { @JsonProperty("B") A, B }
      interface Quiet { default int size() { return 1; } }
      interface Loud { default int getSize() { return 1; } }
      @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS) interface Typed {}
      """;
  private static final List<String> NAMES =
      words("id name URL xCoord isOn a_b $x value Value type count at _y größe setting X iPhone");
  private static final List<String> SCALARS =
      words(
          """
          String String String String Integer Long Double Boolean Instant Duration LocalDate UUID
          BigDecimal Usual Marked Bodied Swapped
          """);
  private static final List<String> ODD_TYPES =
      words(
          """
          Valued Numbered Clashing Float Object byte[] ZonedDateTime Map<Usual,String>
          Collection<String> List<Optional<String>> HashMap<String,String>
          """);
  private static final List<String> ODD_MARKS =
      words(
          """
          @JsonIgnore @JsonAlias("old") @Bundle @JsonProperty(index=0) @java.beans.Transient
          @JsonProperty(value="q",required=true) @JsonFormat(shape=JsonFormat.Shape.STRING)
          """);
  private static final List<String> CLASS_MARKS =
      words(
          """
          @JsonPropertyOrder(alphabetic=true) @JsonInclude(JsonInclude.Include.ALWAYS)
          @JsonIgnoreProperties(ignoreUnknown=true) @Harmless
          """);
  private static final List<String> MEMBERS =
      List.of(
          "public String getDerived() { return \"d\"; }",
          "public boolean isBig() { return true; }",
          "public boolean equals(Object o) { return true; } public int hashCode() { return 0; }",
          "public static # valueOf(String s) { return null; }",
          "static final int K = 1; public static int getK() { return K; }",
          "public void setZ(int z) {}",
          "@JsonProperty int more() { return 2; }",
          "public String toString() { return \"r\"; }");

  /** Statements of a compact constructor, each after the type to which it applies. */
  private static final String RULES =
      """
      List # = List.copyOf(#);
      List # = # == null ? List.of() : List.copyOf(#);
      List # = # == null ? List.of() : #;
      List if (# != null) Collections.reverse(#);
      List if (# != null && #.size() > 2) #.remove(0);
      List # = # == null ? null : new LinkedList<>(#);
      List # = # == null ? null : #.stream().distinct().toList();
      Set # = Set.copyOf(#);
      Set # = # == null ? Set.of() : Set.copyOf(#);
      Set # = # == null ? null : new TreeSet<>(#);
      Set # = # == null ? null : new HashSet<>(#);
      Set # = # == null ? null : Collections.unmodifiableSet(#);
      Map # = Map.copyOf(#);
      Map # = # == null ? Map.of() : Map.copyOf(#);
      Map # = # == null ? null : new TreeMap<>(#);
      Map # = # == null ? null : new HashMap<>(#);
      Map # = # == null ? Map.of() : Collections.unmodifiableMap(#);
      Map if (# != null) #.remove("k" + #.size());
      String # = # == null ? "none" : #;
      String # = # == null ? null : #.trim();
      String if (# != null && #.length() == 3) # += "!";
      String if (# != null && (#.length() == 2 || #.length() == 4)) # += #;
      String Objects.requireNonNull(#);
      int # = Math.abs(#);
      int if (# % 3 == 0) # += 3;
      int if (# == 1) throw new IllegalArgumentException("one"); if (# == 0) #++;
      int if (# == 1) throw new AssertionError("one"); if (# == 0) #++;
      double # = -#;
      double # += 0.0;
      BigDecimal # = # == null ? null : #.stripTrailingZeros();
      BigDecimal # = # == null || Math.abs(#.scale()) > 50 ? # : #.setScale(#.scale() + 1);
      Optional # = # == null ? Optional.empty() : #;
      Optional # = # != null && #.isEmpty() ? null : #;
      """;

  /** What an accessor returns, in the same form. */
  private static final String ACCESSORS =
      """
      List # == null ? null : new ArrayList<>(#)
      List # == null ? List.of() : #
      Map # == null ? null : new HashMap<>(#)
      Map # == null ? null : Collections.unmodifiableMap(#)
      String # == null ? "default" : #
      String # == null ? null : #.toUpperCase(Locale.ROOT)
      long # & ~1L
      """;

  private static final Map<String, String> DEFAULTS =
      Map.of("int", "1", "long", "1L", "double", "1.0", "boolean", "true");

  private final Random random;
  private final List<String> declarations = new ArrayList<>();

  GeneratedRecords(Random random, int count) {
    this.random = random;
    while (declarations.size() < count) {
      declarations.add(record("R" + declarations.size()));
    }
  }

  /** That of the class {@code Drawn}, whose members are {@code R0}, {@code R1} and so on. */
  String source() {
    return START + String.join("\n", declarations) + "\n}";
  }

  String declaration(int number) {
    return declarations.get(number);
  }

  private String record(String name) {
    List<String> names = new ArrayList<>(NAMES);
    Collections.shuffle(names, random);
    names.set(0, percent(2) ? "getter" : names.get(0));
    List<String> components = new ArrayList<>();
    List<String> defaults = new ArrayList<>();
    StringBuilder rules = new StringBuilder();
    StringBuilder members = new StringBuilder();
    for (String component : names.subList(0, 1 + random.nextInt(5))) {
      String type = componentType();
      components.add(mark(component, type) + " " + type + " " + component);
      defaults.add(DEFAULTS.getOrDefault(type, "(" + type + ") null"));
      rules.append(percent(55) ? template(RULES, type, component) : "");
      String returned = percent(10) ? template(ACCESSORS, type, component) : "";
      if (!returned.isEmpty()) {
        members.append(" public " + type + " " + component + "() { return " + returned + "; }");
      }
    }
    members.append(percent(14) ? one(MEMBERS).replace("#", name) : "");
    members.append(
        percent(3) ? " public " + name + "() { this(" + String.join(", ", defaults) + "); }" : "");
    return (percent(5) ? one(CLASS_MARKS) + " " : "")
        + one(List.of("private ", "", "public "))
        + ("record " + name + components.stream().collect(joining(",", "(", ")")))
        + (percent(8) ? " implements " + one(words("Quiet java.io.Serializable Loud Typed")) : "")
        + (rules.isEmpty() ? " {" : " { public " + name + " { " + rules + " }")
        + (members + " }");
  }

  private String componentType() {
    if (percent(20)) {
      return one(words("int long double boolean"));
    }
    return percent(15) ? "Optional<" + content(1) + ">" : content(0);
  }

  private String content(int depth) {
    if (percent(1)) {
      return one(ODD_TYPES);
    } else if (depth > 1 || percent(55)) {
      return one(SCALARS);
    } else if (!declarations.isEmpty() && percent(27)) {
      return "R" + random.nextInt(declarations.size());
    }
    return switch (random.nextInt(3)) {
      case 0 -> "List<" + content(depth + 1) + ">";
      case 1 -> "Map<String," + content(depth + 1) + ">";
      default -> "Set<" + (percent(95) ? one(SCALARS) : content(depth + 1)) + ">";
    };
  }

  private String mark(String component, String type) {
    if (percent(10)) {
      String stored = one(List.of("#_stored", "z#", "Z#", "#", one(NAMES)));
      return "@JsonProperty(\"" + stored.replace("#", component) + "\")";
    } else if (type.startsWith("Map<") && percent(15)) {
      return "@JsonInclude(JsonInclude.Include.NON_EMPTY)";
    }
    return percent(4) ? "@Harmless" : percent(2) ? one(ODD_MARKS) : "";
  }

  /** Empty if the table has none for this type. */
  private String template(String table, String type, String component) {
    String start = type.replaceFirst("<.*", "") + " ";
    List<String> fitting = table.lines().filter(line -> line.startsWith(start)).toList();
    return fitting.isEmpty() ? "" : one(fitting).substring(start.length()).replace("#", component);
  }

  private boolean percent(int chance) {
    return random.nextInt(100) < chance;
  }

  private String one(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static List<String> words(String text) {
    return List.of(text.split("\\s+"));
  }
}
