package io.registrar.operation;

import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.record.Reservation;
import java.util.List;

/** Reservation lookup and release, shared by the operations. */
final class Reservations {
  private Reservations() {}

  /** The reservations of all roles on an agent. */
  static List<Reservation> on(RegistryEdit edit, String agent) {
    String first = Reservation.idOf(agent, "");
    return edit.after(Reservation.TYPE, first)
        .takeWhile(one -> one.id().startsWith(first))
        .filter(one -> one.agent().equals(agent))
        .toList();
  }

  /** Releases all reservations on an agent that is removed, gone or pruned. */
  static void release(RegistryEdit edit, String agent) throws Refusal {
    for (Reservation reservation : on(edit, agent)) {
      edit.remove(Reservation.TYPE, reservation.id());
    }
  }
}
