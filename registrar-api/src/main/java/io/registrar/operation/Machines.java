package io.registrar.operation;

import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.record.Machine;
import io.registrar.record.MachineId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How the operations on machines find them, whatever part of their names is given. */
final class Machines {
  private Machines() {}

  /**
   * The record of a machine that is in a schedule, under this name or another that agrees with it.
   *
   * @throws Refusal if it is in none, or several machines there may be meant
   */
  static Machine scheduled(RegistryEdit edit, MachineId id) throws Refusal {
    Optional<Machine> exact = edit.get(Machine.TYPE, id.text());
    if (exact.isPresent()) {
      return exact.get();
    }
    List<Machine> meant =
        edit.all(Machine.TYPE).filter(machine -> machine.id().agreesWith(id)).toList();
    if (meant.isEmpty()) {
      throw new Refusal(
          Refusal.Cause.UNKNOWN, "the machine '" + id + "' is in no maintenance schedule");
    }
    if (meant.size() > 1) {
      throw new Refusal(
          Refusal.Cause.CONFLICT,
          "the machine '"
              + id
              + "' may be any of "
              + meant.stream()
                  .map(machine -> "'" + machine.id() + "'")
                  .collect(Collectors.joining(", "))
              + ": name it as it is scheduled");
    }
    return meant.get(0);
  }

  /** The machines in a schedule that an agent is on which calls its host like this. */
  static Stream<Machine> ofHost(RegistryEdit edit, String hostname) throws Refusal {
    if (MachineId.isAddress(hostname)) {
      String address = MachineId.nameOf(hostname);
      return edit.all(Machine.TYPE).filter(machine -> machine.id().names().contains(address));
    }
    String name = MachineId.named(hostname).text();
    Optional<Machine> exact = edit.get(Machine.TYPE, name);
    if (edit.count(Machine.TYPE) == 0) {
      return Stream.empty(); // every registration asks, and mostly no machine is in maintenance
    }
    return Stream.concat(
        exact.stream(),
        edit.after(Machine.TYPE, name + "@")
            .takeWhile(machine -> machine.id().text().startsWith(name + "@")));
  }
}
