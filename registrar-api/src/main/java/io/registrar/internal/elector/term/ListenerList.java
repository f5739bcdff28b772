package io.registrar.internal.elector.term;

import io.registrar.Registrar;
import io.registrar.leader.LeaderListener;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Several listeners, which a term calls as if each were the only one.
 *
 * @param members not asked before the elector has its address, so a framework can supply them late
 */
public record ListenerList(Supplier<List<LeaderListener>> members) implements LeaderListener {
  /** The listener itself, or the members of a list and of the lists in it, each once. */
  public static List<LeaderListener> flatten(LeaderListener listener) {
    Set<LeaderListener> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    return listener instanceof ListenerList list
        ? list.members.get().stream().flatMap(it -> flatten(it).stream()).filter(seen::add).toList()
        : List.of(listener);
  }

  @Override
  public void startLeading(Registrar registrar) {
    throw new IllegalStateException(
        "only an elector can start the result of LeaderListener.all: do not wrap it in a listener of your"
            + " own, but make that listener another member");
  }

  @Override
  public void standBy() {
    flatten(this).forEach(LeaderListener::standBy);
  }

  @Override
  public void rehearse(Registrar registrar) throws Exception {
    for (LeaderListener member : flatten(this)) {
      member.rehearse(registrar);
    }
  }
}
