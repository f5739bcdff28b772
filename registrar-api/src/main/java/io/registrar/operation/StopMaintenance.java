package io.registrar.operation;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.record.Machine;
import io.registrar.record.MachineId;
import java.util.ArrayList;
import java.util.List;

/**
 * [For embedders] Brings machines up atomically and removes them from their schedules. Windows and
 * schedules left empty are deleted.
 *
 * <p>Refused if a machine is unscheduled, ambiguous or not down.
 *
 * @param machines which machines
 */
public record StopMaintenance(List<MachineId> machines) implements Operation<List<MachineId>> {
  public StopMaintenance {
    machines = List.copyOf(machines);
  }

  @Override
  public List<MachineId> perform(RegistryEdit edit) throws Refusal {
    List<MachineId> up = new ArrayList<>();
    for (MachineId id : machines) {
      Machine machine = Machines.scheduled(edit, id);
      if (machine.mode() != Machine.Mode.DOWN) {
        throw new Refusal(Refusal.Cause.CONFLICT, "the machine '" + machine.id() + "' is not down");
      }
      edit.remove(Machine.TYPE, machine.id().text());
      up.add(machine.id());
    }
    edit.decisions("machine up", Machine.TYPE, up.stream().map(MachineId::text).toList(), "");
    return up;
  }
}
