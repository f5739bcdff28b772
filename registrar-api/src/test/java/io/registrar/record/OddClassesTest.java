package io.registrar.record;

import static com.fasterxml.jackson.annotation.JsonProperty.Access.WRITE_ONLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import io.registrar.CapturedLog;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the checks of puts make of unusual classes whose {@code equals} compares only ids. */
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
    RecordType<Shop> type = RecordType.json("shop", Shop.class, Shop::getId);

    assertThatThrownBy(() -> Records.EMPTY.with(type, new ShopProxy()))
        .hasMessageContainingAll("'id'", "it is a ShopProxy", "put a plain Shop");
  }

  @Test
  void aSubclassWithDataIsRefusedHoweverItIsWritten() {
    assertThat(puts(Entity.class, new Hidden())).containsExactly("refused");
    assertThat(puts(Unwrapping.class, new Unwrapping())).containsExactly("refused");
    assertThat(puts(Row.class, new LongerRow())).containsExactly("refused");
    Throwing throwing = with(new Throwing(), it -> it.context = "set");
    throwing.part = new More();
    assertThat(puts(Throwing.class, throwing)).containsExactly("refused");
  }

  @Test
  void aSubclassThatLosesNoDataOrWasAlwaysStoredGetsAWarning() {
    assertThat(puts(Entity.class, new Equipped())).containsExactly("stored", "subclass");
    assertThat(puts(Open.class, new Extension())).containsExactly("stored", "subclass");
    assertThat(puts(Route.class, new Express())).containsExactly("stored", "subclass");
  }

  @Test
  void aFieldThatDoesNotComeBackIsNamed() {
    assertThat(puts(Secret.class, new Secret())).containsExactly("stored");
    assertThat(puts(Secret.class, with(new Secret(), it -> it.word = "w")))
        .containsExactly("stored", "field");
    assertThat(puts(Filtering.class, with(new Filtering(), it -> it.tags.add(""))))
        .containsExactly("stored", "field");
  }

  @Test
  void aDroppedUpdateOfAnIterableIsNamed() {
    assertThat(puts(Route.class, new Route(), with(new Route(), it -> it.stops = List.of("b"))))
        .containsExactly("stored", "unchanged", "dropped");
  }

  @Test
  void cachesClocksAndCyclesGetNoWarning() {
    Caching caching = with(new Caching(), Caching::label);
    assertThat(puts(Caching.class, caching, caching)).containsExactly("stored", "unchanged");
    assertThat(puts(Flow.class, flow(40), flow(40))).containsExactly("stored", "unchanged");
    assertThat(puts(Flow.class, flow(40), flow(41))).endsWith("unchanged", "dropped");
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

  @Test
  void aSpentBudgetEndsTheWarningsButNotTheRefusal() {
    RecordType<Entity> type = type(Entity.class);
    try (CapturedLog log = new CapturedLog("io.registrar.record")) {
      Entity large = with(new Entity(), it -> it.id = "x".repeat(15_000_000));
      assertThat(outcome(type, Records.EMPTY, large)).isEqualTo("stored");
      assertThat(outcome(type, Records.EMPTY, new Equipped())).isEqualTo("stored");
      assertThat(outcome(type, Records.EMPTY, new More())).isEqualTo("refused");
      assertThat(log.lines()).noneMatch(line -> line.contains(type.kind()));
    }
  }

  private static <V> V with(V value, Consumer<V> change) {
    change.accept(value);
    return value;
  }

  private static <V> RecordType<V> type(Class<V> of) {
    return RecordType.json("k" + UUID.randomUUID().toString().substring(0, 8), of, any -> "a");
  }

  private static <V> String outcome(RecordType<V> type, Records before, V value) {
    try {
      return before.with(type, value) == before ? "unchanged" : "stored";
    } catch (IllegalArgumentException e) {
      assertThat(e).hasMessageContaining("without 'account'");
      return "refused";
    }
  }

  private static <V> List<String> puts(Class<V> of, V value) {
    return puts(of, value, null);
  }

  /** The outcome of each put, and then each warning. */
  private static <V> List<String> puts(Class<V> of, V first, V second) {
    RecordType<V> type = type(of);
    try (CapturedLog log = new CapturedLog("io.registrar.record")) {
      List<String> seen = new ArrayList<>(List.of(outcome(type, Records.EMPTY, first)));
      if (second != null) {
        seen.add(outcome(type, Records.EMPTY.with(type, first), second));
      }
      for (String line : log.lines()) {
        assertThat(line).startsWith("WARN").contains(type.kind());
        seen.add(
            line.contains("dropped") ? "dropped" : line.contains("back as") ? "subclass" : "field");
      }
      return seen;
    }
  }
}
