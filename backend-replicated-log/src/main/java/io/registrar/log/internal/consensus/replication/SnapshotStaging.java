package io.registrar.log.internal.consensus.replication;

import io.registrar.log.internal.consensus.model.Content;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.consensus.model.ProposalTag;
import io.registrar.log.internal.consensus.state.EntryRules;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.paxos.Footing;
import io.registrar.log.paxos.Position;
import java.util.Optional;

/**
 * A snapshot being fetched, kept beside the current log until it is complete.
 *
 * <ol>
 *   <li>Entries arrive in order, from the first position of the {@link Footing} through its cut.
 *   <li>It is valid only if the last entry is exactly the cut that the footing names. A bootstrap
 *       record is valid immediately.
 * </ol>
 */
public final class SnapshotStaging {
  private final Footing footing;
  private final EntryRules rules;

  /** The position of the entry that is needed next (rule 1). */
  private Position next;

  /** The tag of the last entry that was added; empty before the first. */
  private Optional<ProposalTag> tag = Optional.empty();

  /** Whether the cut that the footing names has arrived; always true for a bootstrap (rule 2). */
  private boolean cutSeen;

  public SnapshotStaging(Footing footing) {
    this.footing = footing;
    this.rules = new EntryRules(footing.base());
    this.next = footing.base().begin();
    this.cutSeen = isBootstrap();
  }

  /** Takes the entry at {@link #next}. */
  public ReplicaEvent.Chosen add(Entry entry) {
    ReplicaEvent.Effect effect = rules.apply(next, entry.content());
    cutSeen =
        cutSeen
            || next.equals(footing.through())
                && entry.content() instanceof Content.Cut cut
                && cut.base().equals(footing.base());
    tag = Optional.of(entry.tag());
    ReplicaEvent.Chosen taken = new ReplicaEvent.Chosen(next, entry, effect);
    next = next.next();
    return taken;
  }

  boolean isComplete() {
    return next.isAfter(footing.through());
  }

  boolean isValid() {
    return isComplete() && cutSeen;
  }

  Footing footing() {
    return footing;
  }

  EntryRules rules() {
    return rules;
  }

  public Position next() {
    return next;
  }

  Optional<ProposalTag> tag() {
    return tag;
  }

  private boolean isBootstrap() {
    return footing.base().begin().isAfter(footing.through());
  }
}
