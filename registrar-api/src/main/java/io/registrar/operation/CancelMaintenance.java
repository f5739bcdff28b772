package io.registrar.operation;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.record.Machine;
import io.registrar.record.MachineId;
import java.util.ArrayList;
import java.util.List;

/**
 * [For embedders] Takes machines out of their schedules, and leaves the other machines of those
 * schedules as they are.
 *
 * <p>Refused if a machine is unscheduled, ambiguous or down.
 *
 * @param machines which machines
 * @since 2.0.0
 */
public record CancelMaintenance(List<MachineId> machines) implements Operation<List<MachineId>> {
  public CancelMaintenance {
    machines = List.copyOf(machines);
  }

  @Override
  public List<MachineId> perform(RegistryEdit edit) throws Refusal {
    List<Machine> cancelled = new ArrayList<>();
    for (MachineId id : machines) {
      Machine machine = Machines.scheduled(edit, id);
      if (machine.mode() == Machine.Mode.DOWN) {
        throw new Refusal(
            Refusal.Cause.CONFLICT,
            "the machine '" + machine.id() + "' is down: bring it up instead");
      }
      edit.remove(Machine.TYPE, machine.id().text());
      cancelled.add(machine);
    }
    Machines.note(edit, Machines.CANCELLED, cancelled);
    return cancelled.stream().map(Machine::id).toList();
  }
}
