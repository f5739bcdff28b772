package io.registrar.operation;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.record.Agent;
import io.registrar.record.AgentState;
import io.registrar.record.Machine;
import io.registrar.record.MachineId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * [For embedders] Takes machines down atomically. Registered agents on them, matched by host name
 * or address, are removed with their reservations, and further registrations are refused.
 * Unreachable agents are unchanged.
 *
 * <p>Refused if a machine is unscheduled, ambiguous or already down.
 *
 * @param machines which machines
 */
public record StartMaintenance(List<MachineId> machines)
    implements Operation<StartMaintenance.Result> {
  /**
   * @param machines as they are now
   * @param removed the agents that were removed, by id
   */
  public record Result(List<Machine> machines, List<Agent> removed) {}

  public StartMaintenance {
    machines = List.copyOf(machines);
  }

  @Override
  public Result perform(RegistryEdit edit) throws Refusal {
    List<Machine> down = new ArrayList<>();
    for (MachineId id : machines) {
      Machine machine = Machines.scheduled(edit, id);
      if (machine.mode() != Machine.Mode.DRAINING) {
        throw new Refusal(
            Refusal.Cause.CONFLICT, "the machine '" + machine.id() + "' is down already");
      }
      edit.put(Machine.TYPE, machine.down());
      down.add(machine.down());
    }
    edit.decisions(
        "machine down", Machine.TYPE, down.stream().map(it -> it.id().text()).toList(), "");
    return new Result(down, removeAgents(edit, down));
  }

  private static List<Agent> removeAgents(RegistryEdit edit, List<Machine> machines)
      throws Refusal {
    Set<String> down =
        machines.stream()
            .flatMap(machine -> machine.id().names().stream())
            .collect(Collectors.toSet());
    List<Agent> there =
        edit.all(Agent.TYPE)
            .filter(agent -> agent.state() == AgentState.REGISTERED)
            .filter(agent -> down.contains(MachineId.nameOf(agent.hostname())))
            .toList();
    for (Agent agent : there) {
      new RemoveAgent(agent.id()).perform(edit);
    }
    return there;
  }
}
