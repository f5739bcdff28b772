package io.registrar.operation;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.record.Agent;
import io.registrar.record.AgentState;
import io.registrar.record.Machine;
import io.registrar.record.MachineId;
import io.registrar.record.RecordIndex;
import io.registrar.record.Registry;
import io.registrar.spi.RecordKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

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
  private static final RecordIndex<Agent> REGISTERED_BY_HOST =
      RecordIndex.of(
          Agent.TYPE,
          agent ->
              agent.state() == AgentState.REGISTERED
                  ? Set.of(MachineId.nameOf(agent.hostname()))
                  : Set.of());

  /**
   * Brings the index of agents by host up to date on the calling thread. Optional: otherwise the
   * operation does that, while other writes wait.
   */
  public static void prepare(Registry registry) {
    registry.lookUp(REGISTERED_BY_HOST, "");
  }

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
    List<Agent> there =
        machines.stream()
            .flatMap(machine -> machine.id().names().stream())
            .distinct()
            .flatMap(name -> edit.lookUp(REGISTERED_BY_HOST, name).stream())
            .sorted(Comparator.comparing(Agent::id, RecordKey::compareIds))
            .toList();
    for (Agent agent : there) {
      new RemoveAgent(agent.id()).perform(edit);
    }
    return there;
  }
}
