package io.registrar.record;

import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** Classes whose {@code equals} is absent, whole, by id or final, and places to hold them. */
@SuppressWarnings({"NullAway", "EqualsHashCode", "ClassCanBeStatic"})
final class EqualsTypes {
  static class Bare {
    public String id = "";
    public int count;
    private boolean locked;

    public boolean isLocked() {
      return locked;
    }

    public void setLocked(boolean locked) {
      this.locked = locked;
    }
  }

  static class Whole extends Bare {
    @Override
    public boolean equals(Object other) {
      return other instanceof Whole it
          && id.equals(it.id)
          && count == it.count
          && isLocked() == it.isLocked();
    }

    @Override
    public int hashCode() {
      return id.hashCode() + count;
    }
  }

  static class ById extends Bare {
    @Override
    public boolean equals(Object other) {
      return other instanceof ById it && id.equals(it.id);
    }

    @Override
    public int hashCode() {
      return id.hashCode();
    }
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  @JsonSubTypes({@JsonSubTypes.Type(TypedMore.class), @JsonSubTypes.Type(TypedSame.class)})
  static class Typed extends ById {}

  static final class BareMore extends Bare {
    public String account;
  }

  static final class WholeMore extends Whole {
    public String account;
  }

  static final class ByIdMore extends ById {
    public String account;
  }

  static final class TypedMore extends Typed {
    public String account;
  }

  static final class BareSame extends Bare {}

  static final class WholeSame extends Whole {}

  static final class ByIdSame extends ById {}

  static final class TypedSame extends Typed {}

  record Generated(String id, int count) {}

  record Open(String id, int count) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Open it && id.equals(it.id);
    }

    @Override
    public int hashCode() {
      return id.hashCode();
    }
  }

  record Closed(String id, int count) {
    @Override
    public final boolean equals(Object other) {
      return other instanceof Closed it && id.equals(it.id);
    }

    @Override
    public int hashCode() {
      return id.hashCode();
    }
  }

  static class Box<T> {
    public T one;
    public List<T> list;
    public Set<T> set;
    public Map<String, T> map;
  }

  /** All are equal, as are those of one id. */
  static class Entity<T> extends Box<T> {
    @Override
    public boolean equals(Object other) {
      return other instanceof Entity;
    }

    @Override
    public int hashCode() {
      return 1;
    }
  }

  static final class BareBox extends Box<Bare> {}

  static final class ByIdBox extends Box<ById> {}

  static final class OpenBox extends Box<Open> {}

  static final class BareEntity extends Entity<Bare> {}

  static final class WholeEntity extends Entity<Whole> {}

  static final class TypedEntity extends Entity<Typed> {}

  static final class GeneratedEntity extends Entity<Generated> {}

  /** A check must not call these methods, as it must not call those of a {@code URL}. */
  static final class Tripwire extends Bare {
    @Override
    public boolean equals(Object other) {
      return CALLS.incrementAndGet() < 0;
    }

    @Override
    public int hashCode() {
      return CALLS.incrementAndGet();
    }
  }

  static final AtomicInteger CALLS = new AtomicInteger();

  static final class Wired extends ById {
    public Tripwire one;
    public List<Tripwire> list;
    public Map<String, Tripwire> map;
  }

  /** Its objects are written once, and come back shared. */
  @JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
  static final class Node extends Bare {
    public ById part;
  }

  static final class Graph extends ById {
    public Node first;
    public List<Node> list;
    public Set<Node> set;
  }

  record WithBeans(
      Optional<Whole> whole, List<ById> byId, Map<String, Typed> typed, ById[] array) {}

  record WithOpen(Open one, Set<Open> set) {}

  record WithClosed(Closed one, List<Closed> list, Set<Closed> set) {}

  record Deep(List<WholeEntity> entities, WithBeans beans) {}

  static final Map<Class<?>, List<Class<?>>> SUBCLASSES =
      Map.of(
          Bare.class, List.of(BareMore.class, BareSame.class),
          Whole.class, List.of(WholeMore.class, WholeSame.class),
          ById.class, List.of(ByIdMore.class, ByIdSame.class),
          Typed.class, List.of(TypedMore.class, TypedSame.class));

  static final List<Class<?>> TOPS =
      List.of(
          Bare.class,
          Whole.class,
          ById.class,
          Typed.class,
          Generated.class,
          Open.class,
          Closed.class,
          BareBox.class,
          ByIdBox.class,
          OpenBox.class,
          BareEntity.class,
          WholeEntity.class,
          TypedEntity.class,
          GeneratedEntity.class,
          WithBeans.class,
          WithOpen.class,
          WithClosed.class,
          Wired.class,
          Graph.class,
          Deep.class);

  private EqualsTypes() {}
}
