package io.registrar.record;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import java.beans.ConstructorProperties;
import java.beans.Transient;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The record types that {@link OneValueTest} draws from. The constructors of some pass their
 * components through a {@link ConstructorRule}, which is drawn too.
 */
final class GeneratedTypes {
  enum Colour {
    RED,
    GREEN
  }

  record Loose(Object any) {}

  record Flat(String text, long number, double real, Colour colour, Instant at) {}

  record Exact(BigDecimal amount, BigInteger count, Optional<Flat> flat) {}

  record Zoned(ZonedDateTime at) {}

  record Partly(String text, @JsonIgnore @Nullable String notStored) {}

  record Listed(List<Flat> list, Set<String> set, Map<String, Long> map) {}

  record Copied(List<Object> list, Set<String> set, Map<String, Object> map) {
    Copied {
      list = List.copyOf(list);
      set = Set.copyOf(set);
      map = Map.copyOf(map);
    }
  }

  record Times(
      OffsetDateTime offset,
      Duration span,
      LocalDateTime local,
      Float small,
      Optional<String> note) {}

  record Frozen(List<Times> list, Set<String> set, Map<String, Exact> map) {
    Frozen {
      list = List.copyOf(list);
      set = Set.copyOf(set);
      map = Map.copyOf(map);
    }
  }

  record Nested(Optional<List<Exact>> some, Map<String, Copied> more, Partly partly) {}

  record RuledLoose(Object any) {
    RuledLoose {
      any = ConstructorRule.applyTo(any);
    }
  }

  record RuledMap(Map<String, Long> map) {
    RuledMap {
      map = ConstructorRule.applyTo(map);
    }
  }

  record RuledCollections(String text, List<String> list, Set<String> set) {
    RuledCollections {
      text = ConstructorRule.applyTo(text);
      list = ConstructorRule.applyTo(list);
      set = ConstructorRule.applyTo(set);
    }
  }

  record RuledWithin(List<RuledMap> maps, Optional<RuledCollections> more) {}

  record SecondConstructor(String text, @Nullable String note) {
    SecondConstructor(@JsonProperty("text") String text) {
      this(text, null);
    }
  }

  record BeansConstructor(String text, @Nullable String note) {
    @ConstructorProperties("text")
    BeansConstructor(String text) {
      this(text, null);
    }
  }

  record Factory(String text, @Nullable String note) {
    @JsonCreator
    static Factory of(@JsonProperty("text") String text) {
      return new Factory(text, null);
    }
  }

  record BeansTransient(String text, @Transient @Nullable String note) {}

  enum Bodied {
    PLAIN,
    OTHERWISE {
      @JsonValue
      @Override
      public String toString() {
        return "otherwise";
      }
    }
  }

  record WithBody(Bodied bodied) {}

  record TwiceOptional(Optional<Optional<String>> twice) {}

  record Iterating(List<String> list) implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return list.iterator();
    }
  }

  /** A list that Jackson writes as one text, where a plain list is declared. */
  @SuppressWarnings("serial")
  static final class Joined extends ArrayList<Object> {
    Joined(List<Object> elements) {
      super(elements);
    }

    @JsonValue
    String text() {
      return toString();
    }
  }

  record Binary(String text, byte[] bytes) {}

  record Renamed(@JsonProperty("t") String text, @JsonAlias("former") @Nullable String note) {}

  record NullsLeftOut(
      @JsonInclude(content = JsonInclude.Include.NON_NULL) Map<String, @Nullable Long> sparse) {}

  record Computed(String text, long number, @Nullable String note) {
    public String getShouted() {
      return text + "!";
    }

    public boolean isLarge() {
      return number > 6;
    }

    @JsonProperty
    Loose parts() {
      return new Loose(Map.of(text, List.of(number / 2, number % 2)));
    }
  }

  record ComputedWithin(List<Computed> list, Map<String, Computed> map) {
    public int getCount() {
      return list.size() + map.size();
    }

    public Optional<Computed> getFirst() {
      return list.stream().findFirst();
    }
  }

  static final List<Class<?>> RECORDS =
      List.of(
          Loose.class,
          Flat.class,
          Exact.class,
          Zoned.class,
          Partly.class,
          Listed.class,
          Copied.class,
          Times.class,
          Frozen.class,
          Nested.class,
          RuledLoose.class,
          RuledMap.class,
          RuledCollections.class,
          RuledWithin.class,
          SecondConstructor.class,
          BeansConstructor.class,
          Factory.class,
          BeansTransient.class,
          Renamed.class,
          Binary.class,
          WithBody.class,
          TwiceOptional.class,
          Iterating.class,
          NullsLeftOut.class,
          Computed.class,
          ComputedWithin.class);

  private GeneratedTypes() {}
}
