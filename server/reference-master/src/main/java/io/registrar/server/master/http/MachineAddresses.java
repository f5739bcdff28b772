package io.registrar.server.master.http;

import io.registrar.admin.internal.http.RequestException;
import io.registrar.record.MachineId;
import io.registrar.record.MaintenanceSchedule;
import io.registrar.record.MaintenanceWindow;
import io.registrar.record.Registry;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.regex.Pattern;

/** Refuses an {@code ip} that is no address, because maintenance would find no agent under it. */
final class MachineAddresses {
  private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
  private static final Pattern IPV4 = Pattern.compile(OCTET + "([.]" + OCTET + "){3}");

  private MachineAddresses() {}

  /** A stored machine passes, since a schedule must go on naming one that is down. */
  static void requireOfNewMachines(Registry now, MaintenanceSchedule schedule) {
    for (MaintenanceWindow window : MachineNames.toStore(now, schedule).windows()) {
      for (MachineId id : window.machines()) {
        if (id.ip().isPresent() && !isAddress(id.ip().get()) && !MachineNames.isStored(now, id)) {
          throw RequestException.malformed(
              "a machine's ip must be an IP address without a port; got '" + id.ip().get() + "'");
        }
      }
    }
  }

  private static boolean isAddress(String ip) {
    if (!ip.contains(":")) {
      return IPV4.matcher(ip).matches();
    }
    try {
      InetAddress.getAllByName("[" + ip + "]"); // in brackets it is parsed, and never looked up
      return true;
    } catch (UnknownHostException e) {
      return false;
    }
  }
}
