package io.registrar.log.internal.consensus.replication;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.paxos.Footing;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Position;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Learns chosen entries, from commit notices for entries accepted here and in bulk from a peer that
 * is ahead (Paxos Made Live, section 5.1: catch-up and snapshots).
 *
 * <ol>
 *   <li>Entries that continue the local log are taken however late they arrive; on a slow link
 *       every reply may be late.
 *   <li>One fetch is outstanding at a time. A peer that does not reply is skipped until it is heard
 *       again, and the next fetch asks for half as much and waits twice as long.
 *   <li>A snapshot replaces the log only when fully written. The record that installs it is synced
 *       before anything older may be deleted.
 *   <li>A snapshot replaces a log or another snapshot only after the application has been told to
 *       replay that one. Otherwise the entries to replay might be gone from the store.
 * </ol>
 */
public final class Learner {
  private record PendingFetch(MemberId to, Position from, long until) {}

  /** Ticks to wait for a commit notice, which the coordinator sends by its next tick. */
  private static final int COMMIT_NOTICE_TICKS = 2;

  /** A source is freed when this replica has caught up with it, or it misses a fetch. */
  private static final int MAX_SOURCES = 64;

  private final ReplicaContext context;

  /**
   * The peers to fetch from, each with the highest position that it has reported. One is removed if
   * it lacks the entry needed next, or does not reply (rule 2).
   */
  private final Map<MemberId, Position> ahead = new TreeMap<>();

  /** The outstanding fetch; null if there is none (rule 2). */
  private @Nullable PendingFetch pending;

  private final FetchPace pace;

  /**
   * The highest position that any replica has reported; it never decreases. The reply to a read may
   * report one that is only accepted.
   */
  private Position furthest = Position.ZERO;

  /** The latest position at which an entry accepted here has waited for its commit notice. */
  private Position awaited = Position.ZERO;

  /**
   * The journal sequence that must be synced before a snapshot is begun or installed (rule 4): that
   * of this start's first batch, and later that of the last installation.
   */
  private long replayMark;

  /** The tick until which a fetch may wait for the commit notice of {@link #awaited}. */
  private long awaitedUntil;

  /**
   * The snapshot that is being fetched, or is complete and waits for {@link #replayMark}; null if
   * there is none (rules 3 and 4).
   */
  private @Nullable SnapshotStaging staging;

  public Learner(ReplicaContext context) {
    this.context = context;
    this.pace = new FetchPace(context.config);
  }

  /** The restored log is delivered to the application with the first batch. */
  public void restore(@Nullable SnapshotStaging unfinished) {
    staging = unfinished;
    replayMark = context.journal.sequence() + 1;
  }

  /** The base and range of the snapshot that is being fetched. */
  public Optional<Footing> staged() {
    return Optional.ofNullable(staging).map(SnapshotStaging::footing);
  }

  /**
   * Records how far a peer of this ensemble has learned. The peer may be unknown here, since all
   * known members may have been replaced.
   */
  public void hint(MemberId peer, Position chosen) {
    furthest = Position.max(furthest, chosen);
    boolean room = ahead.size() < MAX_SOURCES || ahead.containsKey(peer);
    if (isUseful(chosen) && room && !peer.equals(context.self.id())) {
      ahead.merge(peer, chosen, Position::max);
    }
  }

  /** Whether any peer, alive or not, has reported being ahead. */
  public boolean isBehind() {
    return furthest.isAfter(context.log.chosen());
  }

  /** Whether any peer, alive or not, has reported being far ahead. */
  public boolean isFarBehind() {
    long near = context.log.chosen().value() + context.config.bounds().distance();
    return furthest.value() > near;
  }

  public void onHeartbeat(Message.Heartbeat m, Envelope e) {
    boolean member = context.log.exists() && context.log.membership().names(e.from());
    if (member && m.ballot().proposer().equals(e.from())) {
      m.tag().ifPresent(tag -> context.log.learnTagged(m.chosen(), tag));
    }
    hint(e.from().id(), m.chosen());
  }

  public void onEntries(Message.Entries m, Envelope e) {
    PendingFetch asked = pending;
    if (asked != null && asked.to.equals(e.from().id()) && asked.from.equals(m.from())) {
      pending = null;
      pace.answered(context.now());
    }
    Position at = m.from();
    for (Entry entry : m.entries()) {
      take(at, entry);
      at = at.next();
    }
    if (m.entries().isEmpty()) {
      ahead.remove(e.from().id());
    }
    hint(e.from().id(), m.chosen());
  }

  private void take(Position at, Entry entry) {
    if (context.log.exists() && at.equals(context.log.next())) {
      context.log.learn(entry);
    } else if (staging != null && !staging.isComplete() && at.equals(staging.next())) {
      context.journal.write(new DurableRecord.Staged(at, entry));
      context.log.noteStaged(staging.add(entry));
      endStaging(staging);
    }
  }

  /** Installs a complete snapshot, or drops it if it does not match its footing. */
  private void endStaging(SnapshotStaging snapshot) {
    if (snapshot.isComplete() && context.journal.synced(replayMark)) {
      staging = null;
      if (snapshot.isValid()) {
        context.journal.write(new DurableRecord.Installed(snapshot.footing()));
        replayMark = context.journal.mark();
        context.log.install(
            snapshot.footing(), snapshot.rules(), snapshot.next().previous(), snapshot.tag());
      }
    }
  }

  public void onSnapshotOffer(Message.SnapshotOffer m, Envelope e) {
    PendingFetch asked = pending;
    if (asked == null || !asked.to.equals(e.from().id())) {
      return;
    }
    pending = null;
    hint(e.from().id(), m.chosen());
    Footing footing = m.footing();
    boolean ours =
        context.ensemble().filter(id -> id.equals(footing.base().ensemble())).isPresent();
    boolean needed = !context.log.exists() || footing.base().begin().isAfter(context.log.next());
    boolean known = staging != null && staging.footing().equals(footing);
    if (ours && needed && !known && context.journal.synced(replayMark)) {
      staging = new SnapshotStaging(footing);
      context.journal.write(new DurableRecord.Staging(footing));
    }
  }

  /** Installs a complete snapshot, and fetches missing entries. */
  public void makeProgress() {
    SnapshotStaging snapshot = staging;
    if (snapshot != null
        && context.log.exists()
        && !snapshot.footing().base().begin().isAfter(context.log.next())) {
      staging = null;
    } else if (snapshot != null) {
      endStaging(snapshot);
    }
    if (pending != null && context.now() >= pending.until) {
      ahead.remove(pending.to);
      pending = null;
      pace.missed();
    }
    ahead.values().removeIf(chosen -> !isUseful(chosen));
    if (pending == null && !awaitsCommitNotice()) {
      fetch();
    }
  }

  /** Whether to wait for a commit notice instead of fetching an entry already accepted here. */
  private boolean awaitsCommitNotice() {
    boolean held =
        context.log.exists()
            && context.log.accepted().isPresent()
            && ahead.values().stream().noneMatch(chosen -> chosen.isAfter(context.log.next()));
    if (held && !context.log.next().equals(awaited)) {
      awaited = context.log.next();
      awaitedUntil = context.now() + COMMIT_NOTICE_TICKS;
    }
    return held && !ahead.isEmpty() && context.now() < awaitedUntil;
  }

  /**
   * Whether a peer at this position has the entry needed next. During a snapshot fetch even a peer
   * that is ahead may lack it, and asking would loop on empty replies.
   */
  private boolean isUseful(Position chosen) {
    boolean isAhead = !context.log.exists() || chosen.isAfter(context.log.chosen());
    return isAhead && !wanted().isAfter(chosen);
  }

  private void fetch() {
    boolean isFetched = staging != null && staging.isComplete();
    if (ahead.isEmpty() || isFetched || context.journal.isBacklogFull()) {
      return;
    }
    Optional<MemberId> peer =
        ahead.entrySet().stream()
            .max(Comparator.comparing(Map.Entry<MemberId, Position>::getValue))
            .map(Map.Entry::getKey);
    if (peer.isPresent() && context.ensemble().isPresent()) {
      Position from = wanted();
      pending = new PendingFetch(peer.get(), from, pace.ask(from, context.now()));
      context.sendAhead(peer.get(), new Message.Fetch(from, pace.bytes()));
    }
  }

  private Position wanted() {
    if (staging != null) {
      return staging.next();
    }
    return context.log.exists() ? context.log.next() : Position.ZERO;
  }
}
