package io.registrar.log.internal.consensus.membership;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Phase;
import java.util.Map;
import java.util.TreeMap;

/** What each incarnation, this one included, has said of itself within the silence timeout. */
final class RecentStatuses {
  /** An entry is freed once its sender has been silent for the silence timeout. */
  private static final int MAX_TRACKED = 128;

  private record Shown(Phase phase, boolean hasLog, boolean hasEnsemble, long at) {}

  private final ReplicaContext context;
  private final Map<Member, Shown> shown = new TreeMap<>();

  RecentStatuses(ReplicaContext context) {
    this.context = context;
  }

  void add(Message.Status m, Envelope e) {
    if (!isFull() || has(e.from())) {
      boolean hasLog = m.membership().isPresent();
      shown.put(e.from(), new Shown(m.phase(), hasLog, e.ensemble().isPresent(), context.now()));
    }
  }

  void tick() {
    long now = context.now();
    shown.values().removeIf(it -> now - it.at > context.timing().silence());
    shown.put(
        context.self,
        new Shown(context.phase(), context.log.exists(), context.ensemble().isPresent(), now));
  }

  /** Whether a status may have been dropped. */
  boolean isFull() {
    return shown.size() >= MAX_TRACKED;
  }

  boolean has(Member member) {
    return shown.containsKey(member);
  }

  boolean has(MemberId id) {
    return shown.keySet().stream().anyMatch(it -> it.id().equals(id));
  }

  /** Whether a process with this id has a disk that has never voted. */
  boolean hasNonVoter(MemberId id) {
    return shown.entrySet().stream()
        .anyMatch(it -> it.getKey().id().equals(id) && it.getValue().phase != Phase.VOTING);
  }

  boolean anyHasLog() {
    return shown.values().stream().anyMatch(Shown::hasLog);
  }

  /** Only a log that has begun gives a replica an ensemble, so a first start shows none. */
  boolean anyKnowsOfLog() {
    return shown.values().stream().anyMatch(Shown::hasEnsemble);
  }
}
