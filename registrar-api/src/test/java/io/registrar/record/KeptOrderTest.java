package io.registrar.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.registrar.spi.StoredRecord;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A map or a set keeps its order if it has one, and is sorted if it has none. */
class KeptOrderTest {
  enum State {
    RUNNING,
    DONE,
    @JsonEnumDefaultValue
    UNKNOWN
  }

  record Steps(Map<String, Integer> steps) {}

  record Hosts(Set<String> hosts) {}

  record Hashed(HashMap<String, Integer> steps) {}

  record Tally(Map<State, Integer> jobs, Set<State> seen) {}

  record Keyed(Map<Integer, Set<List<Integer>>> numbers, Map<Locale, String> languages) {}

  record Headers(Map<String, Integer> headers) {
    Headers {
      Map<String, Integer> copy = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
      copy.putAll(headers);
      headers = Collections.unmodifiableMap(copy);
    }
  }

  record Alphabetic(@JsonPropertyOrder(alphabetic = true) Map<String, Integer> steps) {}

  record Turns(Queue<Integer> turns) {}

  private static final RecordType<Steps> STEPS = type(Steps.class);
  private static final RecordType<Hosts> HOSTS = type(Hosts.class);

  @Test
  void anotherOrderIsAChange() {
    Records first = Records.EMPTY.with(STEPS, new Steps(steps("b", "a")));
    assertThat(json(first)).isEqualTo("{'steps':{'b':1,'a':1}}");
    assertThat(json(first.with(STEPS, new Steps(steps("a", "b")))))
        .isEqualTo("{'steps':{'a':1,'b':1}}");
  }

  @Test
  void anotherOrderIsAChangeBesideUnknownFields() {
    Records steps = stored("{'steps':{'b':1,'a':1},'new':2}", STEPS);
    assertThat(steps.with(STEPS, new Steps(steps("b", "a")))).isSameAs(steps);
    assertThat(json(steps.with(STEPS, new Steps(steps("a", "b")))))
        .isEqualTo("{'steps':{'a':1,'b':1},'new':2}");

    Records hosts = stored("{'hosts':['b','a'],'new':2}", HOSTS);
    assertThat(hosts.get(HOSTS, "a").orElseThrow().hosts).containsExactly("b", "a");
    assertThat(json(hosts.with(HOSTS, new Hosts(new LinkedHashSet<>(List.of("a", "b"))))))
        .isEqualTo("{'hosts':['a','b'],'new':2}");
  }

  @Test
  void unknownConstantsKeepTheirPlaces() {
    RecordType<Tally> type = type(Tally.class);
    Records records =
        stored("{'jobs':{'PAUSED':2,'RUNNING':1},'seen':['PAUSED','HELD','RUNNING']}", type);
    Tally tally = records.get(type, "a").orElseThrow();
    tally.jobs.put(State.RUNNING, 9);
    tally.seen.add(State.DONE);
    assertThat(json(records.with(type, tally)))
        .isEqualTo("{'jobs':{'PAUSED':2,'RUNNING':9},'seen':['PAUSED','HELD','RUNNING','DONE']}");

    tally.jobs.put(State.UNKNOWN, 3);
    assertThatThrownBy(() -> records.with(type, tally)).hasMessageContaining("'jobs'");
  }

  @Test
  void whatHasNoOrderIsSorted() {
    Map<String, Integer> steps = steps("z", "a b", "a", "\",", "Aa", "BB");
    for (Map<String, Integer> hashed :
        List.of(
            new HashMap<>(steps),
            Map.copyOf(steps),
            new Hashtable<>(steps),
            new ConcurrentHashMap<>(steps),
            Collections.synchronizedMap(new HashMap<>(steps)),
            Collections.unmodifiableMap(Map.copyOf(steps)))) {
      String sorted = "{'steps':{'\\',':1,'Aa':1,'BB':1,'a':1,'a b':1,'z':1}}";
      assertThat(json(Records.EMPTY.with(STEPS, new Steps(hashed)))).isEqualTo(sorted);
      assertThat(json(Records.EMPTY.with(type(Alphabetic.class), new Alphabetic(hashed))))
          .isEqualTo(sorted);
      assertThat(json(Records.EMPTY.with(HOSTS, new Hosts(hashed.keySet()))))
          .isEqualTo("{'hosts':['Aa','BB','\\',','a b','a','z']}");
    }
  }

  @Test
  void keysAreSortedByTheirValuesIfTheyCanBe() {
    Keyed keyed =
        new Keyed(
            Map.of(10, Set.of(List.of(2, 1), List.of(1, 2)), 9, Set.of()),
            Map.of(Locale.ITALIAN, "i", Locale.GERMAN, "g"));
    assertThat(json(Records.EMPTY.with(type(Keyed.class), keyed)))
        .isEqualTo("{'numbers':{'9':[],'10':[[1,2],[2,1]]},'languages':{'de':'g','it':'i'}}");
  }

  @Test
  void anOrderThatWouldNotComeBackIsRefused() {
    assertThatThrownBy(() -> Records.EMPTY.with(type(Hashed.class), new Hashed(steps("b", "a"))))
        .hasMessageContainingAll("'steps'", "another order");
    assertThatThrownBy(
            () ->
                Records.EMPTY.with(
                    type(Turns.class), new Turns(new PriorityQueue<>(List.of(1, 3, 2)))))
        .hasMessageContainingAll("'turns'", "PriorityQueue");
  }

  @Test
  void aComparatorIsRefusedUnlessItComesBack() {
    Map<String, Integer> caseless = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    caseless.put("Accept", 1);
    for (Map<String, Integer> map : List.of(caseless, Collections.unmodifiableMap(caseless))) {
      assertThatThrownBy(() -> Records.EMPTY.with(STEPS, new Steps(map)))
          .hasMessageContainingAll("'steps'", "comparator");
    }
    RecordType<Headers> type = type(Headers.class);
    assertThat(
            Records.EMPTY
                .with(type, new Headers(caseless))
                .get(type, "a")
                .orElseThrow()
                .headers
                .get("ACCEPT"))
        .isOne();

    Map<String, Integer> natural = new TreeMap<>(Comparator.naturalOrder());
    natural.putAll(steps("b", "a"));
    assertThat(json(Records.EMPTY.with(STEPS, new Steps(natural))))
        .isEqualTo("{'steps':{'a':1,'b':1}}");
  }

  private static LinkedHashMap<String, Integer> steps(String... names) {
    LinkedHashMap<String, Integer> steps = new LinkedHashMap<>();
    Stream.of(names).forEach(name -> steps.put(name, 1));
    return steps;
  }

  static <V> RecordType<V> type(Class<V> of) {
    return RecordType.json("any", of, any -> "a");
  }

  static Records stored(String json, RecordType<?> type) {
    byte[] bytes = json.replace('\'', '"').getBytes(UTF_8);
    return Records.load(List.of(new StoredRecord(type.key("a"), bytes)), List.of(type));
  }

  static String json(Records records) {
    return new String(records.stored().findFirst().orElseThrow().value(), UTF_8).replace('"', '\'');
  }
}
