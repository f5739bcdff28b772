package io.registrar.record;

import static com.fasterxml.jackson.annotation.JsonProperty.Access.WRITE_ONLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a put makes of unusual classes whose {@code equals} compares only ids. */
@SuppressWarnings({"NullAway", "UnusedVariable", "FieldCanBeStatic", "UnusedMethod"})
class OddClassesTest {
  static class Entity {
    public String id = "a";

    @Override
    public boolean equals(Object other) {
      return other instanceof Entity it && id.equals(it.id);
    }

    @Override
    public int hashCode() {
      return id.hashCode();
    }
  }

  static final class More extends Entity {
    public String account = "x";
  }

  static final class Hidden extends Entity {
    private final String account = UUID.randomUUID().toString();
  }

  static final class Equipped extends Entity {
    private final Logger log = LoggerFactory.getLogger(Equipped.class);
    private final Object monitor = new Object();
    private final ReentrantLock lock = new ReentrantLock();
  }

  static final class Throttled extends Entity {
    private final Semaphore permits = new Semaphore(3);
  }

  static final class Unwrapping extends Entity {
    @JsonUnwrapped(prefix = "p")
    public Entity part = new More();
  }

  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  @JsonPropertyOrder("id")
  @JsonIgnoreProperties(ignoreUnknown = true)
  static class Row extends Entity {}

  static final class LongerRow extends Row {
    public String account = "x";
  }

  static final class Throwing extends Entity {
    public transient String context;
    public Entity part;

    public int getLength() {
      return context.length();
    }
  }

  static class Open extends Entity {
    @JsonAnyGetter @JsonAnySetter final Map<String, Object> rest = new TreeMap<>();
  }

  static final class Extension extends Open {
    public String account = "x";
  }

  static class Route extends Entity implements Iterable<String> {
    public List<String> stops = List.of("a");

    @Override
    public Iterator<String> iterator() {
      return stops.iterator();
    }
  }

  static final class Express extends Route {
    public String account = "x";
  }

  static final class Secret extends Entity {
    @JsonProperty(access = WRITE_ONLY)
    public String word;
  }

  static final class Filtering extends Entity {
    private final List<String> tags = new ArrayList<>();

    public List<String> getTags() {
      return tags.stream().filter(tag -> !tag.isEmpty()).toList();
    }
  }

  static final class Caching extends Entity {
    private String label;

    String label() {
      label = label == null ? "label of " + id : label;
      return label;
    }

    public long getNow() {
      return System.nanoTime();
    }
  }

  @JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
  static final class Task {
    public int number;
    public Set<Task> peers = new HashSet<>();
  }

  static final class Flow extends Entity {
    public Set<Task> tasks = new HashSet<>();
  }

  static class Shop {
    private String id = "";

    public String getId() {
      return id;
    }
  }

  /** As Hibernate's, it leaves the inherited fields empty. */
  static final class ShopProxy extends Shop {
    @Override
    public String getId() {
      return "a";
    }
  }

  @Test
  void theRefusalOfAProxyNamesItsClass() {
    assertRefused(Shop.class, new ShopProxy(), "ShopProxy", "as Shop");
  }

  @Test
  void aSubclassIsRefusedHoweverItIsWritten() {
    assertRefused(Entity.class, new Hidden(), "Hidden", "@JsonTypeInfo");
    assertRefused(Entity.class, new Equipped(), "Equipped");
    assertRefused(Open.class, new Extension(), "Extension");
    assertRefused(Route.class, new Express(), "Express");
    assertRefused(Unwrapping.class, new Unwrapping(), "'part'", "More");
    assertRefused(Row.class, new LongerRow(), "LongerRow");
    Throwing throwing = with(new Throwing(), it -> it.context = "set");
    throwing.part = new More();
    assertRefused(Throwing.class, throwing, "'part'", "More");
  }

  @Test
  void aFieldThatDoesNotComeBackIsRefusedOnceItHoldsData() {
    assertThat(changes(Secret.class, new Secret(), new Secret())).isFalse();
    assertRefused(Secret.class, with(new Secret(), it -> it.word = "w"), "'word'", "transient");
    assertRefused(Filtering.class, with(new Filtering(), it -> it.tags.add("")), "'tags'");
    assertRefused(Throttled.class, new Throttled(), "'permits'", "closed");
    assertThat(changes(Equipped.class, new Equipped(), new Equipped())).isFalse();
  }

  @Test
  void anUpdateOfAnIterableIsStored() {
    assertThat(changes(Route.class, new Route(), with(new Route(), it -> it.stops = List.of("b"))))
        .isTrue();
  }

  @Test
  void cachesClocksAndCyclesAreStored() {
    Caching caching = with(new Caching(), Caching::label);
    assertThat(changes(Caching.class, caching, with(new Caching(), it -> it.id = "b"))).isTrue();
    Flow flow = flow(40);
    assertThat(changes(Flow.class, flow, flow)).isFalse();
    assertThat(changes(Flow.class, flow, flow(41))).isTrue();
  }

  /** Every task refers to every other, so a walk that visits objects again never ends. */
  private static Flow flow(int size) {
    Flow flow = new Flow();
    for (int i = 0; i < size; i++) {
      Task task = new Task();
      task.number = i;
      flow.tasks.add(task);
    }
    flow.tasks.forEach(task -> task.peers.addAll(flow.tasks));
    return flow;
  }

  private static <V> V with(V value, Consumer<V> change) {
    change.accept(value);
    return value;
  }

  private static <V> void assertRefused(Class<V> of, V value, String... words) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Records.EMPTY.with(RecordType.json("odd", of, any -> "a"), value))
        .withMessageContainingAll(words);
  }

  private static <V> boolean changes(Class<V> of, V first, V second) {
    RecordType<V> type = RecordType.json("odd", of, any -> "a");
    Records before = Records.EMPTY.with(type, first);
    return before.with(type, second) != before;
  }
}
