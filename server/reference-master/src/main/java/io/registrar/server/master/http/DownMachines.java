package io.registrar.server.master.http;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.operation.RemoveAgent;
import io.registrar.operation.StartMaintenance;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps agents off machines that are down, where one of the two is stored with a {@linkplain
 * MachineNames padded name}. The library's operations take that for another name.
 */
final class DownMachines {
  private static final RecordIndex<Agent> PADDED =
      RecordIndex.of(
          Agent.TYPE,
          agent ->
              MachineNames.strip(agent.hostname()).equals(agent.hostname())
                  ? Set.of()
                  : Set.of(MachineNames.of(agent.hostname())));

  private static final RecordIndex<Agent> ALL =
      RecordIndex.of(Agent.TYPE, agent -> Set.of(MachineNames.of(agent.hostname())));

  private DownMachines() {}

  /** Updates the indexes on the calling thread, so that other writes need not wait for that. */
  static Operation<StartMaintenance.Result> takeDown(Registry now, List<MachineId> machines) {
    StartMaintenance.prepare(now);
    now.lookUp(indexFor(machines.stream()), "");
    return edit -> {
      StartMaintenance.Result down = new StartMaintenance(machines).perform(edit);
      List<Agent> removed = new ArrayList<>(down.removed());
      for (Agent agent : leftOn(edit, down.machines())) {
        new RemoveAgent(agent.id()).perform(edit);
        removed.add(agent);
      }
      removed.sort(Comparator.comparing(Agent::id, RecordKey::compareIds));
      return new StartMaintenance.Result(down.machines(), removed);
    };
  }

  /** The agents on a machine, of which {@link #takeDown} would remove the registered ones. */
  static List<Agent> agentsOn(Registry now, MachineId machine) {
    return MachineNames.strip(machine).names().stream()
        .flatMap(name -> now.lookUp(ALL, name).stream())
        .toList();
  }

  private static List<Agent> leftOn(RegistryEdit edit, List<Machine> machines) {
    Set<String> names =
        machines.stream()
            .flatMap(machine -> MachineNames.strip(machine.id()).names().stream())
            .collect(Collectors.toSet());
    RecordIndex<Agent> index = indexFor(machines.stream().map(Machine::id));
    return names.stream()
        .flatMap(name -> edit.lookUp(index, name).stream())
        .filter(agent -> agent.state() == AgentState.REGISTERED)
        .toList();
  }

  /** Only a machine with a padded name needs the large index. */
  private static RecordIndex<Agent> indexFor(Stream<MachineId> machines) {
    return machines.allMatch(id -> MachineNames.strip(id).equals(id)) ? PADDED : ALL;
  }

  /** Wraps a registration so that it is refused if the host is down under a padded name. */
  static <R> Operation<R> unlessDown(String id, String host, Operation<R> registration) {
    return edit -> {
      for (Machine machine : edit.lookUp(MachineNames.PADDED, MachineNames.of(host))) {
        if (machine.mode() == Machine.Mode.DOWN && !isRegisteredOn(edit, id, host)) {
          throw new Refusal(
              Refusal.Cause.FORBIDDEN,
              "the machine '"
                  + MachineNames.strip(machine.id())
                  + "' is down for maintenance, so no agent on it may register");
        }
      }
      return registration.perform(edit);
    };
  }

  /** Releases up to 1.4 left such an agent at work, and an upgrade must not turn it away. */
  private static boolean isRegisteredOn(RegistryEdit edit, String id, String host) throws Refusal {
    return edit.get(Agent.TYPE, id)
        .filter(agent -> agent.state() == AgentState.REGISTERED)
        .filter(agent -> MachineNames.of(agent.hostname()).equals(MachineNames.of(host)))
        .isPresent();
  }
}
