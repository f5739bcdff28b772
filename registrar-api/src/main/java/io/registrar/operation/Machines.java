package io.registrar.operation;

import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.record.Machine;
import io.registrar.record.MachineId;
import io.registrar.record.RecordIndex;
import io.registrar.record.Unavailability;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Looks up machines by host name, address or both. */
final class Machines {
  private static final RecordIndex<Machine> DOWN_BY_NAME =
      RecordIndex.of(
          Machine.TYPE,
          machine -> machine.mode() == Machine.Mode.DOWN ? machine.id().names() : Set.of());

  static final String CANCELLED = "maintenance cancelled";

  // So that the history adds little to the commit of a schedule for a whole cluster.
  private static final int MOST_NAMED = 500;
  private static final int MOST_ENTRIES = 50;

  private Machines() {}

  /** Writes a decision for each window of these machines, with its time. */
  static void note(RegistryEdit edit, String action, List<Machine> machines) {
    Map<String, List<String>> byWindow = new LinkedHashMap<>();
    for (Machine machine : machines.subList(0, Math.min(MOST_NAMED, machines.size()))) {
      Unavailability when = machine.unavailability();
      String window =
          "from "
              + when.start()
              + when.duration().map(it -> " for " + it).orElse("")
              + ", in the schedule '"
              + machine.schedule()
              + "'";
      byWindow.computeIfAbsent(window, any -> new ArrayList<>()).add(machine.id().text());
    }
    if (byWindow.size() <= MOST_ENTRIES && machines.size() <= MOST_NAMED) {
      byWindow.forEach((window, ids) -> edit.decisions(action, Machine.TYPE, ids, window));
    } else {
      List<String> named = byWindow.values().stream().flatMap(List::stream).toList();
      Instant earliest =
          Collections.min(machines.stream().map(it -> it.unavailability().start()).toList());
      edit.decisions(
          action,
          Machine.TYPE,
          named,
          "from "
              + earliest
              + ", which is the earliest window of "
              + machines.size()
              + " machines");
    }
  }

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
