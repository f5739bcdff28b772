package io.registrar.log.internal.consensus.replication;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.consensus.step.Output;
import io.registrar.log.paxos.Footing;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Position;
import io.registrar.log.paxos.Timing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Sends entries to lagging peers, and truncates the log when they no longer need it.
 *
 * <ol>
 *   <li>Only chosen entries are sent.
 *   <li>Each peer has at most one outstanding store read, and one reply of bounded size.
 *   <li>The log is truncated only below a snapshot that is fully synced here. Truncation waits for
 *       a peer that is fetching the affected entries, until it has shown that it has them all or
 *       has been silent for {@link Timing#feedSilence}.
 * </ol>
 */
public final class CatchUpSender {
  private static final int MAX_TRANSFERS = 32;

  /** A peer that is catching up: its next position, last activity, and read deadline. */
  private record Transfer(Member peer, Position next, long lastHeard, long readUntil) {}

  private final ReplicaContext context;
  private final Map<MemberId, Transfer> transfers = new TreeMap<>();
  private final List<Output.Load> loads = new ArrayList<>();

  public CatchUpSender(ReplicaContext context) {
    this.context = context;
  }

  public void onFetch(Message.Fetch m, Envelope e) {
    if (!context.log.exists()) {
      return;
    }
    MemberId peer = e.from().id();
    Footing footing = context.log.footing();
    Position begin = footing.base().begin();
    if (begin.isAfter(m.from())) {
      context.send(peer, new Message.SnapshotOffer(footing, context.log.chosen()));
      track(new Transfer(e.from(), begin, context.now(), 0));
    } else if (m.from().isAfter(context.log.chosen())) {
      context.send(peer, new Message.Entries(m.from(), List.of(), context.log.chosen()));
      transfers.remove(peer);
    } else {
      load(e.from(), m);
    }
  }

  private void load(Member peer, Message.Fetch m) {
    Transfer before = transfers.get(peer.id());
    boolean reading = before != null && context.now() < before.readUntil;
    if (!reading) {
      int maxBytes = Math.min(m.most(), context.config.bounds().catchUpBytes());
      loads.add(new Output.Load(peer.id(), m.from(), context.log.chosen(), maxBytes));
      track(new Transfer(peer, m.from(), context.now(), context.now() + context.timing().retry()));
    }
  }

  private void track(Transfer state) {
    MemberId peer = state.peer.id();
    if (transfers.size() < MAX_TRANSFERS || transfers.containsKey(peer)) {
      transfers.put(peer, state);
    }
  }

  public void onLoaded(Input.Loaded loaded) {
    Output.Load load = loaded.load();
    context.sendAhead(
        load.to(), new Message.Entries(load.from(), loaded.entries(), context.log.chosen()));
    Transfer before = transfers.get(load.to());
    if (before != null) {
      Position next = new Position(load.from().value() + loaded.entries().size());
      track(new Transfer(before.peer, next, context.now(), 0));
    }
  }

  public List<Output.Load> takeLoads() {
    List<Output.Load> taken = List.copyOf(loads);
    loads.clear();
    return taken;
  }

  /** Truncates the log if rule 3 allows it. */
  public void makeProgress() {
    long cutoff = context.now() - context.timing().feedSilence();
    transfers.values().removeIf(state -> state.lastHeard < cutoff);
    context
        .log
        .truncatable()
        .filter(footing -> !isNeeded(footing))
        .ifPresent(context.log::truncate);
  }

  /** A peer that has voted on a position has learned all earlier ones, from whatever source. */
  private boolean isNeeded(Footing footing) {
    Position begin = footing.base().begin();
    return transfers.values().stream()
        .filter(state -> begin.isAfter(state.next))
        .anyMatch(state -> begin.isAfter(context.observations.of(state.peer).end()));
  }
}
