package io.registrar.server.master.http;

import io.registrar.admin.internal.http.JsonBody;
import io.registrar.admin.internal.http.RequestException;
import io.registrar.record.Machine;
import io.registrar.record.MachineId;
import io.registrar.record.MaintenanceSchedule;
import io.registrar.record.MaintenanceWindow;
import io.registrar.record.RecordIndex;
import io.registrar.record.Registry;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Strips the white space around the names in a request. Releases up to 1.4 stored such padded
 * names, so a request may also mean one of those.
 */
final class MachineNames {
  /** The machines with a padded name, by their stripped names. */
  static final RecordIndex<Machine> PADDED =
      RecordIndex.of(
          Machine.TYPE,
          machine ->
              strip(machine.id()).equals(machine.id()) ? Set.of() : strip(machine.id()).names());

  /** All machines by their stripped names. Only a request for a padded one builds it. */
  private static final RecordIndex<Machine> ALL =
      RecordIndex.of(Machine.TYPE, machine -> strip(machine.id()).names());

  private static final char BYTE_ORDER_MARK = 0xFEFF;

  private MachineNames() {}

  /** The id of the machine that a request to take one down or bring it up means. */
  static MachineId find(Registry now, MachineId written) {
    if (isStored(now, written)) {
      return written;
    }
    MachineId id = requireName(written);
    if (isStored(now, id) || lookUp(now, PADDED, id).isEmpty()) {
      return id;
    }
    List<MachineId> matches =
        lookUp(now, ALL, id).stream().distinct().filter(it -> strip(it).agreesWith(id)).toList();
    return matches.size() == 1 ? matches.get(0) : written;
  }

  /** The schedule with the ids to store. */
  static MaintenanceSchedule toStore(Registry now, MaintenanceSchedule schedule) {
    List<MaintenanceWindow> windows = new ArrayList<>();
    for (MaintenanceWindow window : schedule.windows()) {
      List<MachineId> ids = window.machines().stream().map(id -> toStore(now, id)).toList();
      windows.add(new MaintenanceWindow(ids, window.unavailability()));
    }
    return new MaintenanceSchedule(schedule.name(), windows);
  }

  /** A stored machine keeps its id, and with it its mode and its place in one schedule. */
  private static MachineId toStore(Registry now, MachineId written) {
    if (isStored(now, written)) {
      return written;
    }
    MachineId id = requireName(written);
    return isStored(now, id)
        ? id
        : lookUp(now, PADDED, id).stream()
            .filter(it -> strip(it).equals(id))
            .findFirst()
            .orElse(id);
  }

  static boolean isStored(Registry now, MachineId id) {
    return JsonBody.valid(() -> now.get(Machine.TYPE, id.text())).isPresent();
  }

  private static List<MachineId> lookUp(Registry now, RecordIndex<Machine> index, MachineId id) {
    return id.names().stream()
        .flatMap(name -> now.lookUp(index, name).stream())
        .map(Machine::id)
        .toList();
  }

  private static MachineId requireName(MachineId written) {
    if (written
        .hostname()
        .filter(name -> name.chars().allMatch(MachineNames::isPadding))
        .isPresent()) {
      throw RequestException.malformed("a machine's hostname is only white space; give a name");
    }
    return strip(written);
  }

  /** The form in which an agent's host is compared with the names of a machine. */
  static String of(String host) {
    return MachineId.nameOf(strip(host));
  }

  static MachineId strip(MachineId id) {
    return new MachineId(id.hostname().map(MachineNames::strip), id.ip());
  }

  /** A name of white space alone is kept, because no record can have an empty one. */
  static String strip(String name) {
    int start = 0;
    int end = name.length();
    while (start < end && isPadding(name.charAt(start))) {
      start++;
    }
    while (start < end && isPadding(name.charAt(end - 1))) {
      end--;
    }
    return start == end ? name : name.substring(start, end);
  }

  /** The first name of a list that was saved on Windows may follow a byte order mark. */
  private static boolean isPadding(int c) {
    return Character.isWhitespace(c) || Character.isSpaceChar(c) || c == BYTE_ORDER_MARK;
  }
}
