package io.registrar.internal.elector.definition;

import com.fasterxml.jackson.databind.Module;
import io.registrar.Refusal;
import java.util.Optional;
import java.util.Set;

/** How the inputs or the results of an operation travel. */
public interface Values<V> {
  /**
   * @throws IllegalArgumentException if no value of the class could be read back
   */
  static <V> Values<V> of(Class<V> type) {
    return JsonValues.of(type);
  }

  static <V> Values<Optional<V>> optional(Values<V> present) {
    return new OrAbsent<>(present);
  }

  /** Never empty. {@code what} names the value in a refusal. */
  String write(String what, V value) throws Refusal;

  /** Its exception may quote the value. */
  V read(String json);

  /** False if reading the value has dropped a field or an enum's constant. */
  boolean isWhole(V value, String json);

  /** A hash of the names and types of the fields. Releases must agree on it. */
  int form();

  /** The program's own classes that are declared within a value, including the value's. */
  Set<Class<?>> classes();

  Values<V> withModules(Module... more);

  /** No value that is present is written as JSON's null, because it would not read back. */
  record OrAbsent<V>(Values<V> present) implements Values<Optional<V>> {
    private static final String ABSENT = "null";

    @Override
    public String write(String what, Optional<V> value) throws Refusal {
      return value.isPresent() ? present.write(what, value.get()) : ABSENT;
    }

    @Override
    public Optional<V> read(String json) {
      return json.equals(ABSENT) ? Optional.empty() : Optional.of(present.read(json));
    }

    @Override
    public boolean isWhole(Optional<V> value, String json) {
      return value.isEmpty() || present.isWhole(value.get(), json);
    }

    @Override
    public int form() {
      return ~present.form();
    }

    @Override
    public Set<Class<?>> classes() {
      return present.classes();
    }

    @Override
    public Values<Optional<V>> withModules(Module... more) {
      return new OrAbsent<>(present.withModules(more));
    }
  }
}
