package io.registrar.operation;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.record.Agent;
import io.registrar.record.AgentState;
import io.registrar.spi.RecordKey;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * [For embedders] Deletes unreachable or gone agents and their reservations. Skips agents that are
 * unknown or have returned since they were selected. Never refused.
 *
 * @param unreachable ids of agents to forget if they are unreachable
 * @param gone ids of agents to forget if they are gone
 */
public record PruneAgents(Set<String> unreachable, Set<String> gone)
    implements Operation<List<String>> {
  public PruneAgents {
    unreachable = Set.copyOf(unreachable);
    gone = Set.copyOf(gone);
  }

  /** Returns the ids of the pruned agents, sorted. */
  @Override
  public List<String> perform(RegistryEdit edit) throws Refusal {
    TreeSet<String> pruned = new TreeSet<>(RecordKey::compareIds);
    prune(edit, unreachable, AgentState.UNREACHABLE, pruned);
    prune(edit, gone, AgentState.GONE, pruned);
    edit.auditAll("agent pruned", Agent.TYPE, pruned, "");
    return List.copyOf(pruned);
  }

  private static void prune(
      RegistryEdit edit, Set<String> ids, AgentState state, Set<String> pruned) throws Refusal {
    for (String id : ids) {
      Optional<Agent> agent = edit.get(Agent.TYPE, id);
      if (agent.isPresent() && agent.get().state() == state) {
        edit.remove(Agent.TYPE, id);
        Reservations.release(edit, id);
        pruned.add(id);
      }
    }
  }
}
