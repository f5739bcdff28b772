package io.registrar.operation;

import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.record.Machine;
import io.registrar.record.MachineId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks up machines by host name, address or both. */
final class Machines {
  private Machines() {}

  /**
   * The scheduled machine that matches this id exactly or in part.
   *
   * @throws Refusal if there is no match, or the id is ambiguous
   */
  static Machine scheduled(RegistryEdit edit, MachineId id) throws Refusal {
    Optional<Machine> exact = edit.get(Machine.TYPE, id.text());
    if (exact.isPresent()) {
      return exact.get();
    }
    List<Machine> matches =
        edit.all(Machine.TYPE).filter(machine -> machine.id().agreesWith(id)).toList();
    if (matches.isEmpty()) {
      throw new Refusal(
          Refusal.Cause.UNKNOWN, "the machine '" + id + "' is in no maintenance schedule");
    }
    if (matches.size() > 1) {
      throw new Refusal(
          Refusal.Cause.CONFLICT,
          "the machine '"
              + id
              + "' may be any of "
              + matches.stream()
                  .map(machine -> "'" + machine.id() + "'")
                  .collect(Collectors.joining(", "))
              + ": name it as it is scheduled");
    }
    return matches.get(0);
  }

  /** The scheduled machines that match an agent's host name or address. */
  static Stream<Machine> ofHost(RegistryEdit edit, String hostname) throws Refusal {
    if (MachineId.isAddress(hostname)) {
      String address = MachineId.nameOf(hostname);
      return edit.all(Machine.TYPE).filter(machine -> machine.id().names().contains(address));
    }
    String name = MachineId.named(hostname).text();
    Optional<Machine> exact = edit.get(Machine.TYPE, name);
    if (edit.count(Machine.TYPE) == 0) {
      return Stream.empty(); // fast path for registrations: usually no machine is scheduled
    }
    return Stream.concat(
        exact.stream(),
        edit.after(Machine.TYPE, name + "@")
            .takeWhile(machine -> machine.id().text().startsWith(name + "@")));
  }
}
