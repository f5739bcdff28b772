package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.failover.AgentFailover;
import io.registrar.failover.FailoverOptions;
import io.registrar.internal.tools.inspect.RegistryCheck;
import io.registrar.memory.InMemoryStorage;
import io.registrar.operation.AdmitAgent;
import io.registrar.operation.UpdateWeights;
import io.registrar.record.Agent;
import io.registrar.record.AgentInfo;
import io.registrar.record.MasterInfo;
import io.registrar.record.MesosKinds;
import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import io.registrar.record.RegistryView;
import io.registrar.record.SetAside;
import io.registrar.record.Weight;
import io.registrar.spi.Snapshot;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A program's own types for the kinds of Mesos. */
class OwnKindsTest {
  private static final AgentInfo INFO = new AgentInfo("host", 1, Map.of(), Map.of());

  /** It would read a built-in agent, if nothing stopped it. */
  record Own(String id, Optional<String> pool) {
    static RecordType<Own> of(String kind) {
      return RecordType.json(kind, Own.class, Own::id);
    }
  }

  private static final RecordType<Own> AGENT = Own.of("agent");

  private final InMemoryStorage storage = new InMemoryStorage();

  private static RegistrarOptions.Builder with(RecordType<?>... types) {
    return RegistrarOptions.leading(new MasterInfo("m", "", "", "")).types(List.of(types));
  }

  private Registrar lead(RegistrarOptions.Builder options) throws RecoveryException {
    return Registrar.recover(storage, options.build());
  }

  private static <V> Operation<Boolean> put(RecordType<V> type, V value) {
    return edit -> {
      edit.put(type, value);
      return true;
    };
  }

  private static <X extends Exception> Optional<String> poolOf(
      RegistryView<X> view, RecordType<Own> type) throws X {
    return view.get(type, "a").flatMap(Own::pool);
  }

  static Stream<RecordType<?>> builtIn() {
    return MesosKinds.types().stream();
  }

  @ParameterizedTest
  @MethodSource("builtIn")
  void eachKindTakesAnOwnTypeAndRefusesTheBuiltInOne(RecordType<?> builtIn) throws Exception {
    RecordType<Own> own = Own.of(builtIn.kind());
    try (Registrar first = lead(with(own))) {
      first.applyAndWait(put(own, new Own("a", Optional.of("blue")))).result();
    }
    try (Registrar next = lead(with(own));
        Snapshot snapshot = next.snapshot()) {
      assertThat(poolOf(next.registry(), own)).contains("blue");
      assertThat(next.applyAndWait(edit -> poolOf(edit, own)).result()).contains("blue");
      assertThat(RegistryCheck.ofAnyProgram(snapshot)).isEmpty();
      List<Operation<Object>> uses =
          List.of(
              edit -> edit.get(builtIn, "a"),
              edit -> edit.all(builtIn).count(),
              edit -> edit.count(builtIn),
              edit -> {
                edit.remove(builtIn, "a");
                return true;
              });
      for (Operation<Object> use : uses) {
        assertThat(next.applyAndWait(use))
            .isInstanceOf(Outcome.Refused.class)
            .asString()
            .contains("replaced with its own");
      }
    }
  }

  @Test
  void onlyTheBuiltInOperationsOfThatKindAreRefused() throws Exception {
    try (Registrar leader = lead(with(AGENT))) {
      assertThat(leader.applyAndWait(new AdmitAgent("a", INFO)))
          .asString()
          .contains("'agent'", "replaced");
      assertThatIllegalArgumentException()
          .isThrownBy(
              () -> AgentFailover.start(leader, FailoverOptions.DEFAULT, null, Clock.systemUTC()))
          .withMessageContaining("'agent'");
      assertThat(leader.applyAndWait(new UpdateWeights(List.of(new Weight("r", 2)))).result())
          .hasSize(1);
    }
  }

  @Test
  void builtInRecordsAreNotMisreadButCanBeMigrated() throws Exception {
    try (Registrar before = lead(with())) {
      before.applyAndWait(new AdmitAgent("a", INFO)).result();
    }
    assertThatThrownBy(() -> lead(with(AGENT))).hasMessageContainingAll("agent/a", "built-in");

    Migration own =
        Migration.of(1, "own")
            .convert(Agent.TYPE, AGENT, it -> new Own(it.id(), Optional.of(it.info().hostname())));
    try (Registrar after = lead(with(AGENT).migrations(List.of(own)))) {
      assertThat(poolOf(after.registry(), AGENT)).contains("host");
    }
  }

  @Test
  void aBuiltInRecordThatWasSetAsideIsNotTakenBack() throws Exception {
    try (Registrar before = lead(with())) {
      before.applyAndWait(new AdmitAgent("a", INFO)).result();
    }
    try (Registrar leader = lead(with(AGENT).setAside(List.of(AGENT.key("a"))))) {
      String id =
          leader.registry().records().stored(SetAside.KIND).findAny().orElseThrow().key().id();
      Operation<Boolean> takeBack =
          edit -> {
            edit.takeBack(AGENT, id);
            return true;
          };
      assertThat(leader.applyAndWait(takeBack)).asString().contains("built-in");
    }
  }

  @Test
  void aToolLeadsAnyProgramsRegistryAndLeavesItMigrated() throws Exception {
    try (Registrar program = lead(with(AGENT).migrations(List.of(Migration.of(1, "first"))))) {
      program.applyAndWait(put(AGENT, new Own("a", Optional.empty()))).result();
    }
    new RegistryReader(storage, with().asTool().build()).check();
    lead(with().asTool()).close();

    assertThatThrownBy(() -> lead(with(AGENT))).hasMessageContaining("migration 1");
  }

  record Share(String role, double weight) {}

  record OwnedShare(String role, double weight, Optional<String> owner) {}

  @Test
  void anOwnTypeThatLooksBuiltInCanStillGainAField() throws Exception {
    RecordType<Share> first = RecordType.json("weight", Share.class, Share::role);
    try (Registrar leader = lead(with(first))) {
      leader.applyAndWait(put(first, new Share("r", 2))).result();
    }
    RecordType<OwnedShare> next = RecordType.json("weight", OwnedShare.class, OwnedShare::role);
    try (Registrar leader = lead(with(next))) {
      assertThat(leader.registry().all(next))
          .containsExactly(new OwnedShare("r", 2, Optional.empty()));
    }
  }
}
