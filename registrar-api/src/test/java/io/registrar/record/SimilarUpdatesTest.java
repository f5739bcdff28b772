package io.registrar.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.registrar.CapturedLog;
import io.registrar.record.OddClassesTest.Entity;
import java.util.AbstractCollection;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An update that {@code equals} overlooks is stored or named, however alike the bytes are. */
@SuppressWarnings("NullAway")
class SimilarUpdatesTest {
  @JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class)
  static final class Service extends Entity {
    public JsonNode settings;
    public Locale locale;
    public ArrayDeque<String> turns;
    public LinkedBlockingQueue<String> waiting;
    public PriorityQueue<String> urgent;
    public Set<Step> steps = new LinkedHashSet<>();

    @JsonDeserialize(as = LinkedHashSet.class)
    public Set<String> tags = new LinkedHashSet<>(List.of("x", "y"));

    @JsonDeserialize(as = LinkedHashSet.class)
    public Set<Locale> languages;

    public Multiset votes;
    public Route route;
  }

  static class Route extends AbstractCollection<String> {
    private final List<String> all = new ArrayList<>();

    @Override
    public boolean add(String one) {
      return all.add(one);
    }

    @Override
    public Iterator<String> iterator() {
      return all.iterator();
    }

    @Override
    public int size() {
      return all.size();
    }
  }

  /** As Guava's, it is neither a list nor a set. */
  static final class Multiset extends Route {}

  static final class Step extends Entity {
    public Service service;
    public boolean done;
  }

  static final class Tabled extends Entity {
    private final List<Integer> table = IntStream.range(0, 5_000).boxed().toList();
    public int count;

    List<Integer> table() {
      return table;
    }
  }

  /** As Protobuf's maps, it is no class of the JDK, so the checks do not look into it. */
  @SuppressWarnings("serial")
  static final class Labels extends LinkedHashMap<String, String> {}

  static final class Message extends Entity {
    final Labels labels = new Labels();

    Message(String keys) {
      keys.chars().forEach(key -> labels.put(Character.toString(key), ""));
    }
  }

  record Fixed(String id, Service service) {
    @Override
    public final boolean equals(Object other) {
      return other instanceof Fixed it && id.equals(it.id);
    }

    @Override
    public final int hashCode() {
      return id.hashCode();
    }
  }

  /** Fills the stored value with 1 and 2, and its update with 2 and 1. */
  interface Swap extends BiConsumer<Service, List<String>> {}

  private static final Swap NUMBER =
      (to, two) -> to.settings = node().put("n", Integer.parseInt(String.join("", two)));
  private static final Swap TAGS = (to, two) -> to.tags = new LinkedHashSet<>(two);
  private static final Swap ARRAY = (to, two) -> two.forEach(node(to).putArray("all")::add);
  private static final Swap LOCALES =
      (to, two) -> {
        to.languages = new LinkedHashSet<>();
        two.forEach(one -> to.languages.add(Locale.forLanguageTag("en-00" + one)));
      };

  static Stream<Named<Swap>> updates() {
    return Stream.of(
        Named.of("a number in a JsonNode", NUMBER),
        Named.of("an array in a JsonNode", ARRAY),
        Named.of("flags", (to, two) -> node(to).put(two.get(0), true).put(two.get(1), false)),
        Named.of(
            "a Locale",
            (to, two) -> to.locale = Locale.forLanguageTag("en-0" + String.join("", two))),
        Named.of("a Deque", (to, two) -> to.turns = new ArrayDeque<>(two)),
        Named.of("a Queue", (to, two) -> to.waiting = new LinkedBlockingQueue<>(two)),
        Named.of("a collection of its own", (to, two) -> to.route = filled(new Route(), two)),
        Named.of("a JsonNode beside a set of locales", (to, two) -> both(NUMBER, LOCALES, to, two)),
        Named.of("a JsonNode beside another order", (to, two) -> both(NUMBER, TAGS, to, two)),
        Named.of("steps that refer to their owner", (to, two) -> steps(to, two.get(0))),
        Named.of(
            "a JsonNode beside a shared object",
            (to, two) -> both(NUMBER, (same, any) -> steps(same, "1"), to, two)));
  }

  @ParameterizedTest
  @MethodSource("updates")
  void anUpdateIsStoredOrNamed(Swap swap) {
    assertThat(inEntity(swap)).isEqualTo("dropped");
    assertThat(underFinalEquals(swap)).isEqualTo("stored");
  }

  @Test
  void anOrderThatMeansNothingIsNoUpdate() {
    Swap heap = (to, two) -> to.urgent = new PriorityQueue<>(List.of("0", two.get(0), two.get(1)));

    assertThat(inEntity(TAGS)).isEqualTo("unchanged");
    assertThat(underFinalEquals(TAGS)).isEqualTo("unchanged");
    assertThat(inEntity(heap)).isEqualTo("unchanged");
    assertThat(inEntity((to, two) -> two.forEach(node(to)::putNull))).isEqualTo("unchanged");
  }

  @Test
  void aSetOfUnreadPartsMayHaveAnyOrder() {
    assertThat(inEntity(LOCALES)).isEqualTo("unchanged");
  }

  @Test
  void aMultisetMayHaveAnyOrder() {
    assertThat(inEntity((to, two) -> to.votes = filled(new Multiset(), two)))
        .isEqualTo("unchanged");
  }

  @Test
  void anOwnCodecMayWriteAMapInAnyOrder() {
    Codec<Message> codec =
        new Codec<>() {
          @Override
          public Message decode(byte[] bytes) {
            return new Message(new String(bytes, UTF_8));
          }

          @Override
          public byte[] encode(Message value, byte @Nullable [] previous) {
            return String.join("", value.labels.keySet()).getBytes(UTF_8);
          }
        };

    assertThat(update(codec, new Message("ab"), new Message("ba"))).isEqualTo("unchanged");
    assertThat(update(codec, new Message("ab"), new Message("ac"))).isEqualTo("dropped");
  }

  @Test
  void aFinalEqualsStoresWhatAnOrderMayHide() {
    assertThat(underFinalEquals((to, two) -> both(ARRAY, TAGS, to, two))).isEqualTo("stored");
  }

  @Test
  void aLargeFieldThatTheConstructorFillsHidesNoUpdate() {
    Tabled counted = new Tabled();
    counted.count = 1;

    assertThat(update(Tabled.class, new Tabled(), new Tabled())).isEqualTo("unchanged");
    assertThat(update(Tabled.class, new Tabled(), counted)).isEqualTo("dropped");
  }

  private static <C extends Route> C filled(C empty, List<String> two) {
    empty.addAll(two);
    return empty;
  }

  private static ObjectNode node() {
    return JsonNodeFactory.instance.objectNode();
  }

  private static ObjectNode node(Service owner) {
    ObjectNode node = node();
    owner.settings = node;
    return node;
  }

  private static void both(Swap one, Swap other, Service to, List<String> two) {
    one.accept(to, two);
    other.accept(to, two);
  }

  private static void steps(Service owner, String done) {
    for (String id : List.of("1", "2")) {
      Step step = new Step();
      step.id = id;
      step.service = owner;
      step.done = id.equals(done);
      owner.steps.add(step);
    }
  }

  private static Service service(Swap swap, String... two) {
    Service service = new Service();
    swap.accept(service, List.of(two));
    return service;
  }

  private static String inEntity(Swap swap) {
    return update(Service.class, service(swap, "1", "2"), service(swap, "2", "1"));
  }

  private static String underFinalEquals(Swap swap) {
    return update(
        Fixed.class,
        new Fixed("a", service(swap, "1", "2")),
        new Fixed("a", service(swap, "2", "1")));
  }

  private static <V> String update(Class<V> of, V stored, V value) {
    return update(JsonCodec.of(of), stored, value);
  }

  private static <V> String update(Codec<V> codec, V stored, V value) {
    String kind = "k" + UUID.randomUUID().toString().substring(0, 8);
    RecordType<V> type = RecordType.of(kind, codec, any -> "a");
    try (CapturedLog log = new CapturedLog("io.registrar.record")) {
      Records before = Records.EMPTY.with(type, stored);
      boolean changed = before.with(type, value) != before;
      assertThat(log.lines()).allMatch(line -> line.contains("is dropped"));
      return changed ? "stored" : log.lines().isEmpty() ? "unchanged" : "dropped";
    }
  }
}
