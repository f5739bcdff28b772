package io.registrar.record;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.registrar.spi.StoredRecord;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A record that another version of its type has written is read, and loses nothing of that. */
class SchemaEvolutionTest {
  private record Host(@JsonAlias({"host", "machine"}) String name, int port) {}

  private record Service(
      String id,
      @JsonAlias("command") String run,
      @JsonProperty("nodes") @JsonAlias("hosts") List<Host> places,
      @JsonAlias("remark") Optional<String> note) {}

  private static final RecordType<Service> SERVICE =
      RecordType.json("service", Service.class, Service::id);

  @Test
  void aRenamedComponentIsRewrittenUnderItsNewNameAlone() {
    Records stored =
        load(
            SERVICE,
            "{'id':'a','command':'old','hosts':[{'host':'h1','port':1,'zone':'z1'}],'remark':'r','x':1}");
    Service service = stored.get(SERVICE, "a").orElseThrow();
    assertThat(service)
        .isEqualTo(new Service("a", "old", List.of(new Host("h1", 1)), Optional.of("r")));
    Service changed = new Service("a", "new", List.of(new Host("h2", 1)), Optional.empty());
    Records after = stored.with(SERVICE, changed);
    assertThat(text(after, SERVICE))
        .isEqualTo("{'id':'a','run':'new','nodes':[{'name':'h2','port':1,'zone':'z1'}],'x':1}");
    assertThat(restarted(after, SERVICE)).isEqualTo(changed);
  }

  @Test
  void ofTwoNamesThePresentOneCountsInWhateverOrder() {
    for (String text :
        List.of(
            "{'id':'a','run':'new','command':'old','nodes':[{'name':'n','host':'h','port':1}],'hosts':[]}",
            "{'hosts':[],'nodes':[{'host':'h','port':1,'name':'n'}],'command':'old','run':'new','id':'a'}")) {
      Records stored = load(SERVICE, text);
      Service read = stored.get(SERVICE, "a").orElseThrow();
      assertThat(read)
          .isEqualTo(new Service("a", "new", List.of(new Host("n", 1)), Optional.empty()));
      Service changed = new Service("a", "newer", read.places(), Optional.of("x"));
      Records after = stored.with(SERVICE, changed);
      assertThat(text(after, SERVICE)).doesNotContain("command", "host'", "hosts");
      assertThat(restarted(after, SERVICE)).isEqualTo(changed);
    }
  }

  private record Pair(@JsonAlias("key") String id, @JsonAlias({"b", "c"}) String a) {}

  @Test
  void thePresentNameCountsAlsoWhenAllElseIsKnown() {
    RecordType<Pair> type = RecordType.json("pair", Pair.class, Pair::id);
    for (String text :
        List.of(
            "{'id':'a','a':'new','b':'old','key':'x'}",
            "{'id':'a','b':'old','a':'new'}",
            "{'b':'old','c':'older','key':'x','id':'a','a':'new'}")) {
      Records stored = load(type, text);
      assertThat(stored.get(type, "a")).as(text).contains(new Pair("a", "new"));
      assertThat(text(stored.with(type, new Pair("a", "newer")), type))
          .isEqualTo("{'id':'a','a':'newer'}");
    }
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind", defaultImpl = Other.class)
  @JsonSubTypes({
    @JsonSubTypes.Type(value = Disk.class, name = "disk"),
    @JsonSubTypes.Type(value = Other.class, name = "other")
  })
  private sealed interface Device {}

  private record Disk(@JsonAlias("mb") long size) implements Device {}

  private record Other() implements Device {}

  private enum State {
    WAITING,
    RUNNING,
    @JsonEnumDefaultValue
    UNKNOWN
  }

  private record Task(
      String id,
      int attempts,
      State state,
      Set<State> seen,
      List<State> history,
      Map<State, Integer> counts,
      Optional<Device> device) {
    Task tried() {
      return new Task(id, attempts + 1, state, seen, history, counts, device);
    }
  }

  private static final RecordType<Task> TASK = RecordType.json("task", Task.class, Task::id);

  @Test
  void valuesOfALaterEnumAndLaterSubtypesSurviveARewrite() {
    String rest =
        "'state':'PAUSED','seen':['HELD','WAITING','PAUSED'],'history':['PAUSED','RUNNING','HELD'],"
            + "'counts':{'PAUSED':1,'HELD':2},'device':{'kind':'gpu','cores':7}}";
    Records stored = load(TASK, "{'id':'a','attempts':1," + rest);
    Task task = stored.get(TASK, "a").orElseThrow();
    assertThat(task.state()).isEqualTo(State.UNKNOWN);
    assertThat(task.seen()).containsExactlyInAnyOrder(State.WAITING, State.UNKNOWN);
    assertThat(task.history()).containsExactly(State.UNKNOWN, State.RUNNING, State.UNKNOWN);
    Records after = stored.with(TASK, task.tried());
    assertThat(text(after, TASK)).isEqualTo("{'id':'a','attempts':2," + rest);
    assertThat(restarted(after, TASK)).isEqualTo(task.tried());
  }

  @Test
  void aValueThatIsChangedIsWrittenAsItIsNow() {
    Records stored =
        load(
            TASK,
            "{'id':'a','attempts':1,'state':'PAUSED','seen':['HELD','WAITING','PAUSED'],"
                + "'history':['PAUSED','RUNNING'],'counts':{},'device':{'mb':5,'kind':'disk','rpm':9}}");
    Task changed =
        new Task(
            "a",
            1,
            State.RUNNING,
            Set.of(State.UNKNOWN, State.RUNNING),
            List.of(State.RUNNING, State.WAITING),
            Map.of(),
            Optional.of(new Disk(6)));
    Records after = stored.with(TASK, changed);
    assertThat(text(after, TASK))
        .contains("'state':'RUNNING'", "HELD", "'history':['RUNNING','WAITING']")
        .contains("'size':6", "'rpm':9")
        .doesNotContain("'seen':['WAITING'", "UNKNOWN", "mb");
    assertThat(restarted(after, TASK)).isEqualTo(changed);
  }

  private record Port(int number, String name) {}

  private record Ports(String id, Set<Port> open) {}

  @Test
  void elementsOfASetKeepWhatIsUnknownOfThemInWhateverOrder() {
    RecordType<Ports> type = RecordType.json("ports", Ports.class, Ports::id);
    for (int shift = 0; shift < 8; shift++) {
      StringBuilder open = new StringBuilder();
      for (int i = 0; i < 8; i++) {
        int n = (i + shift) % 8;
        open.append(i == 0 ? "" : ",")
            .append("{'number':" + n + ",'name':'p','owner':'o" + n + "'}");
      }
      Records stored = load(type, "{'id':'a','open':[" + open + "]}");
      Ports fewer = new Ports("a", Set.of(new Port(3, "p"), new Port(6, "p")));
      Records after = stored.with(type, fewer);
      assertThat(text(after, type))
          .contains("{'number':3,'name':'p','owner':'o3'}", "{'number':6,'name':'p','owner':'o6'}");
      assertThat(restarted(after, type)).isEqualTo(fewer);
    }
  }

  @Test
  void soTheyDoIfOnlyTheirNestedPartsDiffer() {
    record Rule(Port port) {}
    record Rules(String id, Set<Rule> rules) {
      Rules {
        rules = Set.copyOf(rules);
      }
    }
    RecordType<Rules> type = RecordType.json("rules", Rules.class, Rules::id);
    String one = "{'port':{'number':1,'name':'p','owner':'o1'}}";
    String two = "{'port':{'number':2,'name':'p','owner':'o2'}}";
    Records stored = load(type, "{'id':'a','rules':[" + two + "," + one + "]}");
    Records after = stored.with(type, new Rules("a", Set.of(new Rule(new Port(1, "p")))));
    assertThat(text(after, type)).isEqualTo("{'id':'a','rules':[" + one + "]}");
  }

  @Test
  void changedElementsOfAListDoNotTradeTheirUnknownConstants() {
    record Step(int tries, State from, State to) {}
    record Plan(String id, List<Step> steps) {}
    RecordType<Plan> type = RecordType.json("plan", Plan.class, Plan::id);
    String text =
        "{'id':'a','steps':[{'tries':1,'from':'X','to':'Y'},{'tries':1,'from':'UNKNOWN','to':'Z'}]}";
    Step tried = new Step(2, State.UNKNOWN, State.UNKNOWN);
    Records after = load(type, text).with(type, new Plan("a", List.of(tried, tried)));
    assertThat(text(after, type)).isEqualTo(text.replace('1', '2'));
  }

  private static Records load(RecordType<?> type, String text) {
    byte[] bytes = text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    return Records.load(List.of(new StoredRecord(type.key("a"), bytes)), List.of(type));
  }

  private static String text(Records records, RecordType<?> type) {
    byte[] bytes = records.bytes(type.key("a")).orElseThrow();
    return new String(bytes, StandardCharsets.UTF_8).replace('"', '\'');
  }

  private static <V> V restarted(Records records, RecordType<V> type) {
    return Records.load(records.stored().toList(), List.of(type)).get(type, "a").orElseThrow();
  }
}
