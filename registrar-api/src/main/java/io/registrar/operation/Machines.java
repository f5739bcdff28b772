package io.registrar.operation;

import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.record.Machine;
import io.registrar.record.MachineId;
import io.registrar.record.RecordIndex;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Looks up machines by host name, address or both. */
final class Machines {
  private static final RecordIndex<Machine> DOWN_BY_NAME =
      RecordIndex.of(
          Machine.TYPE,
          machine -> machine.mode() == Machine.Mode.DOWN ? machine.id().names() : Set.of());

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

  /**
   * @throws Refusal if the machine with this host name or address is down for maintenance
   */
  static void requireUp(RegistryEdit edit, String host) throws Refusal {
    List<Machine> down = edit.lookUp(DOWN_BY_NAME, MachineId.nameOf(host));
    if (!down.isEmpty()) {
      throw new Refusal(
          Refusal.Cause.FORBIDDEN,
          "the machine '"
              + down.get(0).id()
              + "' is down for maintenance, so no agent on it may register");
    }
  }
}
