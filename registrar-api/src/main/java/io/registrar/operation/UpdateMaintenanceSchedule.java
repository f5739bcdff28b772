package io.registrar.operation;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.record.Machine;
import io.registrar.record.MachineId;
import io.registrar.record.MaintenanceSchedule;
import io.registrar.record.MaintenanceWindow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * [For embedders] Replaces the schedule of the same name. Added machines start draining, retained
 * ones keep their mode and get the new time, and omitted ones are up again. A schedule without
 * windows deletes the old one.
 *
 * <p>Refused if a machine is named twice or is in another schedule, or if one that is down would
 * vanish: bring it up first.
 *
 * @param schedule the whole new schedule
 */
public record UpdateMaintenanceSchedule(MaintenanceSchedule schedule)
    implements Operation<MaintenanceSchedule> {
  @Override
  public MaintenanceSchedule perform(RegistryEdit edit) throws Refusal {
    TreeMap<String, Machine> wanted = wanted(edit);
    List<Machine> before =
        edit.all(Machine.TYPE)
            .filter(machine -> machine.schedule().equals(schedule.name()))
            .toList();
    List<Machine> cancelled = new ArrayList<>();
    for (Machine machine : before) {
      if (!wanted.containsKey(machine.id().text())) {
        if (machine.mode() == Machine.Mode.DOWN) {
          throw new Refusal(
              Refusal.Cause.CONFLICT,
              "the machine '"
                  + machine.id()
                  + "' is down and cannot leave the schedule: bring it up first");
        }
        edit.remove(Machine.TYPE, machine.id().text());
        cancelled.add(machine);
      }
    }
    List<Machine> scheduled = new ArrayList<>();
    for (Machine machine : wanted.values()) {
      if (!edit.get(Machine.TYPE, machine.id().text())
          .map(Machine::unavailability)
          .equals(Optional.of(machine.unavailability()))) {
        scheduled.add(machine);
      }
      edit.put(Machine.TYPE, machine);
    }
    Machines.note(edit, Machines.CANCELLED, cancelled);
    Machines.note(edit, "maintenance scheduled", scheduled);
    return schedule;
  }

  private TreeMap<String, Machine> wanted(RegistryEdit edit) throws Refusal {
    TreeMap<String, Machine> wanted = new TreeMap<>();
    int number = 0;
    for (MaintenanceWindow window : schedule.windows()) {
      for (MachineId id : window.machines()) {
        Optional<Machine> known = edit.get(Machine.TYPE, id.text());
        if (known.isPresent() && !known.get().schedule().equals(schedule.name())) {
          throw new Refusal(
              Refusal.Cause.CONFLICT,
              "the machine '"
                  + id
                  + "' is in the schedule '"
                  + known.get().schedule()
                  + "' already");
        }
        Machine.Mode mode = known.map(Machine::mode).orElse(Machine.Mode.DRAINING);
        Machine machine = new Machine(id, mode, schedule.name(), number, window.unavailability());
        if (wanted.put(id.text(), machine) != null) {
          throw new Refusal(
              Refusal.Cause.INVALID, "the machine '" + id + "' is in the schedule twice");
        }
      }
      number++;
    }
    return wanted;
  }
}
