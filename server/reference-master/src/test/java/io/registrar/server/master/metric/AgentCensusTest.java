package io.registrar.server.master.metric;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.record.Agent;
import io.registrar.record.AgentInfo;
import io.registrar.record.AgentState;
import io.registrar.record.Drain;
import io.registrar.record.Records;
import io.registrar.record.Registry;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class AgentCensusTest {
  private static final Drain DRAIN = new Drain(Drain.State.DRAINING, Optional.empty(), false);

  private final Random random = new Random(3);
  private final AgentCensus census = new AgentCensus();

  @Test
  void agreesWithAFullCountAfterFewChangesAndManyAndForOlderViews() {
    Records records = Records.EMPTY;
    for (int round = 0; round < 100; round++) {
      Records older = records;
      for (int left = random.nextInt(round % 10 == 0 ? 200 : 6); left > 0; left--) {
        records = change(records, "a" + random.nextInt(100));
      }
      check(records);
      check(older);
    }
  }

  @Test
  void omitsAStateThatItsLastAgentHasLeft() {
    Records records = Records.EMPTY;
    for (int i = 0; i < 10; i++) {
      records = records.with(Agent.TYPE, agent("a" + i));
    }
    check(records.with(Agent.TYPE, agent("a0").unreachable(Instant.EPOCH)));
    check(records);
  }

  private void check(Records records) {
    List<Agent> agents = records.all(Agent.TYPE).toList();
    Map<AgentState, Integer> byState = new HashMap<>();
    agents.forEach(agent -> byState.merge(agent.state(), 1, Integer::sum));
    int deactivated = (int) agents.stream().filter(Agent::deactivated).count();
    int draining = (int) agents.stream().filter(agent -> agent.drain().isPresent()).count();
    assertThat(census.of(new Registry(1, 1, records)))
        .isEqualTo(new AgentCounts(byState, deactivated, draining));
  }

  private Records change(Records records, String id) {
    Agent agent = agent(id);
    List<Agent> forms =
        List.of(
            agent,
            agent.inactive(),
            agent.draining(DRAIN),
            agent.unreachable(Instant.EPOCH),
            agent.gone(Instant.EPOCH));
    return random.nextInt(6) == 0
        ? records.without(Agent.TYPE.key(id))
        : records.with(Agent.TYPE, forms.get(random.nextInt(forms.size())));
  }

  private static Agent agent(String id) {
    return Agent.registered(id, new AgentInfo("host", 1, Map.of(), Map.of()));
  }
}
