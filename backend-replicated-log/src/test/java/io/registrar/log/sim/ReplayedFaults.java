package io.registrar.log.sim;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Faults read from a list of decisions: a replay. */
final class ReplayedFaults implements FaultSource {
  private record Link(int from, int to, long ordinal) {}

  private record Sync(int node, long ordinal) {}

  private final Map<Link, MessageFault> messages = new HashMap<>();
  private final Map<Sync, Long> syncs = new HashMap<>();

  ReplayedFaults(List<Decision> decisions) {
    for (Decision decision : decisions) {
      if (decision instanceof Decision.OnMessage on) {
        messages.put(new Link(on.from(), on.to(), on.ordinal()), on.fault());
      } else if (decision instanceof Decision.OnSync on) {
        syncs.put(new Sync(on.node(), on.ordinal()), on.millis());
      }
    }
  }

  @Override
  public void quiet() {
    // A replay lists no faults after the healing, so there is nothing to stop.
  }

  @Override
  public MessageFault message(int from, int to, long ordinal, Traffic traffic) {
    MessageFault fault = messages.getOrDefault(new Link(from, to, ordinal), MessageFault.PLAIN);
    // In a shrunk list, the number of an answer may have passed to a message that is none.
    return fault.kind() == MessageFault.Kind.STALE && !traffic.answers()
        ? MessageFault.PLAIN
        : fault;
  }

  @Override
  public long sync(int node, long ordinal, long now) {
    return syncs.getOrDefault(new Sync(node, ordinal), 1L);
  }
}
