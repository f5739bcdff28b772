package io.registrar.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.registrar.RegistryEdit;
import io.registrar.spi.StoredRecord;
import io.registrar.testing.TestRegistrar;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a view shows is what the next leader reads. */
class ReadAfterWriteTest {
  private record Any(String id, Object value) {}

  private static final RecordType<Any> ANY = RecordType.json("any", Any.class, Any::id);

  /** Names of equally many "aaaa" and "bbbb" have one hash in Jackson, whatever its seed. */
  private static Agent colliding(String id, int from, int count, String text) {
    Map<String, String> names =
        IntStream.range(1 << 14, 1 << 15)
            .filter(bits -> Integer.bitCount(bits) == 8)
            .skip(from)
            .limit(count)
            .mapToObj(
                bits -> Integer.toBinaryString(bits).replace("0", "aaaa").replace("1", "bbbb"))
            .collect(Collectors.toMap(name -> "attribute-of" + name, name -> text));
    return Agent.registered(id, new AgentInfo("h", 1, names, Map.of()));
  }

  private static StoredRecord stored(Agent agent) {
    return new StoredRecord(Agent.TYPE.keyOf(agent), Agent.TYPE.codec().encode(agent, null));
  }

  @Test
  void collidingNamesAreStoredAndComeBack() {
    Agent agent = colliding("a", 0, 3000, "é");
    Any own = new Any("a", agent.attributes());
    Records records = Records.EMPTY.with(Agent.TYPE, agent).with(ANY, own);
    Records read = Records.load(records.stored().toList(), List.of(Agent.TYPE, ANY));
    assertThat(read.all(Agent.TYPE)).containsExactly(agent);
    assertThat(read.all(ANY)).containsExactly(own);
  }

  @Test
  @Tag("slow")
  void collidingNamesThatAreStoredCanBeReadAndDecidedOn() {
    List<Agent> agents = new ArrayList<>();
    IntStream.range(0, 30).forEach(n -> agents.add(colliding("a" + n, n * 100, 100, "é")));
    Agent large = colliding("large", 0, 3000, "é");
    agents.add(large);
    Records records =
        Records.load(agents.stream().map(ReadAfterWriteTest::stored).toList(), List.of(Agent.TYPE));
    assertThat(records.with(Agent.TYPE, large.gone(Instant.EPOCH)).all(Agent.TYPE)).hasSize(31);
  }

  @Test
  @Tag("slow")
  void atEachLimitOfTheReaderAValueIsRefusedOrComesBack() {
    List<Object> values = new ArrayList<>();
    values.add(Map.of("n".repeat(60_000), "s".repeat(20_000_001)));
    values.add(BigInteger.TEN.pow(1000));
    values.add(new BigDecimal(BigInteger.TEN, Integer.MIN_VALUE));
    for (int depth : new int[] {990, 999, 1000, 5000}) {
      Object nested = 1;
      for (int i = 0; i < depth; i++) {
        nested = List.of(nested);
      }
      values.add(nested);
    }
    Records first = Records.EMPTY.with(ANY, new Any("first", 1));
    int refused = 0;
    for (Object value : values) {
      Records records = first;
      try {
        records = first.with(ANY, new Any("a", value));
      } catch (IllegalArgumentException e) {
        refused++;
      }
      assertThat(Records.load(records.stored().toList(), List.of(ANY)).size()).isPositive();
    }
    assertThat(refused).isBetween(3, 4); // later JDKs read any exponent
  }

  /** As Kotlin compiles {@code var isLive}. */
  static class Node {
    public String name = "n";
    private boolean isLive;

    public boolean isLive() {
      return isLive;
    }

    Node live() {
      isLive = true;
      return this;
    }
  }

  private record Nodes(String id, List<Node> list, Set<Node> set) {}

  @Test
  void theFieldBehindIsXIsStored() {
    RecordType<Nodes> type = RecordType.json("nodes", Nodes.class, Nodes::id);
    Nodes live = new Nodes("a", List.of(new Node().live()), Set.of(new Node().live()));
    Nodes read = Records.EMPTY.with(type, live).get(type, "a").orElseThrow();
    assertThat(List.of(read.list, read.set))
        .allSatisfy(all -> assertThat(all).singleElement().matches(Node::isLive));
  }

  @JsonIgnoreProperties("listed")
  static final class Deliberate {
    @JsonProperty boolean isLive;
    @JsonIgnore int marked;
    public int listed;
    transient int passing;
    boolean isBusy;
    final Object lock = new Object();
    final Deliberate self = this;

    @JsonIgnore
    public boolean isBusy() {
      return isBusy;
    }
  }

  @Test
  void fieldsThatAreIgnoredOnPurposeAreNotMissed() {
    RecordType<Deliberate> type = RecordType.json("deliberate", Deliberate.class, value -> "a");
    Deliberate value = new Deliberate();
    value.isLive = value.isBusy = true;
    value.marked = value.listed = value.passing = 1;
    assertThat(Records.EMPTY.with(type, value).bytes(type.key("a")).orElseThrow())
        .asString(UTF_8)
        .isEqualTo("{\"isLive\":true}");
  }

  static final class Cached {
    public String name = "n";

    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public List<String> tags;

    public Optional<String> note;
    private String text;
    private Integer length;

    int length() {
      length = length == null ? name.length() : length;
      return length;
    }

    @Override
    public String toString() {
      text = text == null ? name + name : text;
      return text;
    }
  }

  @Test
  void cachesThatAreFilledAgainAreNoLossAndEmptyValuesAreStored() {
    RecordType<Cached> type = RecordType.json("cached", Cached.class, value -> "a");
    Cached value = new Cached();
    value.tags = List.of();
    value.note = Optional.empty();
    assertThat(value.length()).isOne();
    assertThat(value.toString()).startsWith("n");
    Cached read = Records.EMPTY.with(type, value).get(type, "a").orElseThrow();
    assertThat(read.tags).isEmpty();
    assertThat(read.note).isEmpty();
  }

  private record Team(String id, List<String> members) {}

  private static final RecordType<Team> TEAM = RecordType.json("team", Team.class, Team::id);

  @Test
  void aChangeToADecodedListShowsOnlyOnceItIsPut() {
    Records put = Records.EMPTY.with(TEAM, new Team("t", List.of("a")));
    Records records = Records.load(put.stored().toList(), List.of(TEAM));
    RecordIndex<Team> index = RecordIndex.of(TEAM, team -> Set.of("all"));
    records.lookUp(index, "all").get(0).members().add("x");
    records.all(TEAM).forEach(team -> team.members().add("y"));
    Team team = records.get(TEAM, "t").orElseThrow();
    team.members().add("b");
    assertThat(records.lookUp(index, "all").get(0).members()).containsExactly("a");
    assertThat(records.with(TEAM, team).bytes(TEAM.key("t")).orElseThrow())
        .asString(UTF_8)
        .contains("[\"a\",\"b\"]");
  }

  @Test
  void aChangeAfterThePutDoesNotShow() {
    List<Integer> mine = new ArrayList<>(List.of(1));
    Any value = new Any("a", Collections.unmodifiableList(mine));
    Records records = Records.EMPTY.with(ANY, value);
    assertThat(records.with(ANY, value)).as("unchanged").isSameAs(records);
    mine.add(2);
    assertThat(records.get(ANY, "a")).contains(new Any("a", List.of(1)));
  }

  @Test
  void anImmutableValueIsNotDecodedAgain() {
    Records records = Records.EMPTY.with(ANY, new Any("first", 1)).with(ANY, new Any("a", 1));
    Any read = records.get(ANY, "a").orElseThrow();
    assertThat(read).isEqualTo(new Any("a", 1));
    assertThat(records.all(ANY)).first().isSameAs(read);
  }

  @Test
  void anEditThatOutlivesItsOperationAndANullResultAreExplained() {
    try (TestRegistrar registrar = TestRegistrar.of(ANY)) {
      RegistryEdit kept = registrar.apply(edit -> edit);
      assertThatThrownBy(() -> kept.put(ANY, new Any("a", 1))).hasMessageContaining("has returned");
      assertThatThrownBy(() -> registrar.apply(edit -> null))
          .hasStackTraceContaining("the operation returned null");
    }
  }
}
