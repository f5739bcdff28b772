package io.registrar.log.internal.consensus.state;

import io.registrar.log.internal.consensus.model.Content;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.paxos.LogBase;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.Position;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides which chosen entries take effect.
 *
 * <ol>
 *   <li>The result depends only on the base and the entries after it, in order, so all replicas
 *       agree.
 *   <li>Epoch and version never decrease, and each version is produced by one batch.
 *   <li>A batch from a superseded epoch is a no-op, however late it is chosen. This is the fence,
 *       rule 3.2 of the storage contract.
 *   <li>A cut takes effect only if all chunks of its snapshot precede it in the log.
 *   <li>A membership differs from its predecessor in at most one member id.
 * </ol>
 */
public final class EntryRules {
  private record Snapshot(Position begin, int chunks) {}

  private long epoch;
  private long version;
  private Membership membership;

  /** The membership that the last change replaced; empty if none has changed since the base. */
  private Optional<Membership> before = Optional.empty();

  /**
   * Where the log begins according to the last cut that took effect, or else to the base. A new
   * snapshot must begin later.
   */
  private Position begin;

  /**
   * The snapshot whose chunks are arriving, and how many have (rule 4); null if there is none. Its
   * cut or a new epoch ends it.
   */
  private @Nullable Snapshot open;

  /** Starts from the state that the base records. */
  public EntryRules(LogBase base) {
    this.epoch = base.epoch();
    this.version = base.version();
    this.membership = base.membership();
    this.begin = base.begin();
  }

  /** Applies the next entry, and returns whether it took effect. */
  public ReplicaEvent.Effect apply(Position position, Content content) {
    boolean taken;
    if (content instanceof Content.BeginEpoch it) {
      taken = beginEpoch(it);
    } else if (content instanceof Content.Append it) {
      taken = append(it);
    } else if (content instanceof Content.Chunk it) {
      taken = chunk(it);
    } else if (content instanceof Content.Cut it) {
      taken = cut(it, position);
    } else if (content instanceof Content.ChangeMembership it) {
      taken = change(it.membership(), position);
    } else {
      taken = true;
    }
    return taken ? ReplicaEvent.Effect.TAKEN : ReplicaEvent.Effect.NOTHING;
  }

  private boolean beginEpoch(Content.BeginEpoch it) {
    if (it.number() <= epoch) {
      return false;
    }
    epoch = it.number();
    open = null;
    return true;
  }

  /** Rule 3.2, the fence: only the latest epoch may write. Epoch 0 means no session yet. */
  private boolean isCurrent(Content.OfApplication it) {
    return epoch > 0 && it.epoch() == epoch;
  }

  private boolean append(Content.Append it) {
    if (!isCurrent(it) || it.follows() != version || it.version() <= version) {
      return false;
    }
    version = it.version();
    return true;
  }

  private boolean chunk(Content.Chunk it) {
    Snapshot snapshot = open;
    if (!isCurrent(it) || !it.begin().isAfter(begin)) {
      return false;
    }
    if (it.index() == 0) {
      open = new Snapshot(it.begin(), 1);
      return true;
    }
    if (snapshot == null || !snapshot.begin.equals(it.begin()) || snapshot.chunks != it.index()) {
      return false;
    }
    open = new Snapshot(snapshot.begin, snapshot.chunks + 1);
    return true;
  }

  private boolean cut(Content.Cut it, Position position) {
    Snapshot snapshot = open;
    if (!isCurrent(it)
        || snapshot == null
        || !snapshot.begin.equals(it.base().begin())
        || snapshot.chunks != it.chunks()
        || it.base().begin().isAfter(position)) {
      return false;
    }
    begin = it.base().begin();
    open = null;
    return true;
  }

  /** Ongaro's thesis, section 4.1: single-server changes. */
  private boolean change(Membership next, Position position) {
    if (!next.since().equals(position) || !membership.differsInAtMostOnePlace(next)) {
      return false;
    }
    before = Optional.of(membership);
    membership = next;
    return true;
  }

  /** The epoch in force after the last entry; 0 if none was begun. */
  public long epoch() {
    return epoch;
  }

  /** The version in force after the last entry. */
  public long version() {
    return version;
  }

  /** Governs the position after the last one applied. */
  public Membership membership() {
    return membership;
  }

  /** The membership before that; empty if the log that is kept begins after it. */
  public Optional<Membership> previousMembership() {
    return before;
  }
}
