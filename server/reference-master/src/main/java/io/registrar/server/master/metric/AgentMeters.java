package io.registrar.server.master.metric;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.registrar.admin.internal.metric.AdminMeters;
import io.registrar.admin.internal.state.ServedRegistry;
import io.registrar.internal.tools.meter.Gauges;
import io.registrar.record.Agent;
import io.registrar.record.AgentState;
import io.registrar.server.master.AgentReregistration;
import jakarta.inject.Inject;
import java.util.Locale;
import java.util.function.ToIntFunction;

/** The meters of agents, which the library's do not include. They are known at the leader. */
public final class AgentMeters {
  private final ServedRegistry served;
  private final AgentCensus census;
  private final AgentReregistration agents;

  @Inject
  AgentMeters(ServedRegistry served, AgentCensus census, AgentReregistration agents) {
    this.served = served;
    this.census = census;
    this.agents = agents;
  }

  public void addTo(AdminMeters meters) {
    meters.library().watchFailover(agents::status);
    Gauges gauges = new Gauges(meters.registry());
    gauges.add(
        "failover.refused",
        "Agent registrations refused as forbidden.",
        () -> agents.status().map(leads -> agents.refused()));
    gauges.add(
        "failover.pruned",
        "Unreachable or gone agents that were pruned.",
        () -> agents.status().map(leads -> agents.pruned()));
    gauges.add(
        "registrar.agents",
        "Agents in any state.",
        () -> served.registrar().map(leads -> leads.registry().count(Agent.TYPE)));
    for (AgentState state : AgentState.values()) {
      byState(meters.registry(), state.name(), counts -> counts.in(state));
    }
    byState(meters.registry(), "DEACTIVATED", AgentCounts::deactivated);
    byState(meters.registry(), "DRAINING", AgentCounts::draining);
  }

  private void byState(MeterRegistry registry, String state, ToIntFunction<AgentCounts> count) {
    Gauge.builder(
            "registrar.agents.by.state",
            () ->
                served
                    .registrar()
                    .map(leading -> (double) count.applyAsInt(census.of(leading.registry())))
                    .orElse(Double.NaN))
        .description(
            "Agents by state; deactivated and draining agents are also counted in their base state.")
        .tag("state", state.toLowerCase(Locale.ROOT))
        .register(registry);
  }
}
