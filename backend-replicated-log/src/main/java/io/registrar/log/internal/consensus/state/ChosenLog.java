package io.registrar.log.internal.consensus.state;

import io.registrar.log.internal.consensus.model.Content;
import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.consensus.model.ProposalTag;
import io.registrar.log.internal.consensus.model.Vote;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.paxos.Footing;
import io.registrar.log.paxos.LogBase;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The chosen prefix of the log as known here, and at most one accepted entry after it.
 *
 * <ol>
 *   <li>Every position from the log's start through {@link #chosen} is chosen and written here. No
 *       later one is known to be chosen.
 *   <li>Nothing is accepted beyond the position after {@link #chosen}.
 *   <li>A learned position is never rewritten (MESOS-1271).
 *   <li>An entry is written once: learning an accepted entry writes no second copy.
 * </ol>
 */
public final class ChosenLog {
  public final PendingCuts cuts;
  private final Journal journal;
  private final AwaitingSync<ReplicaEvent> deliveries;
  // Apart from the other deliveries, which would wait behind a truncation for its sync.
  private final AwaitingSync<ReplicaEvent> truncations;

  /** The entries learned or staged since {@link #takeLearned}. They decide waiting proposals. */
  private final List<ReplicaEvent.Chosen> learned = new ArrayList<>();

  /** Null until the replica has a log. */
  private @Nullable Footing footing;

  /** The entry rules after all entries through {@link #chosen}; null until there is a log. */
  private @Nullable EntryRules rules;

  /** The last position that is known to be chosen (rule 1); zero if none is. */
  private Position chosen = Position.ZERO;

  /** The tag of the entry at {@link #chosen}; empty while the log has no chosen entry. */
  private Optional<ProposalTag> tag = Optional.empty();

  /** The latest vote at {@link #next}; empty if there is none (rule 2). */
  private Optional<Vote> accepted = Optional.empty();

  /** Whether a record in the journal states or implies {@link #chosen}. It need not be synced. */
  private boolean chosenIsWritten = true;

  ChosenLog(Journal journal, AwaitingSync<ReplicaEvent> deliveries) {
    this.journal = journal;
    this.cuts = new PendingCuts(journal);
    this.deliveries = deliveries;
    this.truncations = new AwaitingSync<>(journal);
  }

  /** Switches to a restored or fetched log, whose entries up to {@code through} are written. */
  public void install(
      Footing newFooting, EntryRules newRules, Position through, Optional<ProposalTag> at) {
    footing = newFooting;
    rules = newRules;
    chosen = through;
    tag = at;
    accepted = Optional.empty();
    cuts.clear();
    chosenIsWritten = true;
    truncations.clear();
    deliveries.add(new ReplicaEvent.Replay(newFooting, through));
  }

  /** Restores the vote accepted after {@link #chosen}. */
  public void restoreAccepted(Optional<Vote> vote) {
    accepted = vote;
  }

  public boolean exists() {
    return footing != null;
  }

  public Footing footing() {
    if (footing == null) {
      throw new IllegalStateException("no log yet");
    }
    return footing;
  }

  public EntryRules rules() {
    if (rules == null) {
      throw new IllegalStateException("no log yet");
    }
    return rules;
  }

  public Position chosen() {
    return chosen;
  }

  public Optional<ProposalTag> tag() {
    return tag;
  }

  /** The position after the last chosen one: the only one that can be voted on here. */
  public Position next() {
    return chosen.next();
  }

  /** The membership that governs {@link #next}. */
  public Membership membership() {
    return rules().membership();
  }

  /** The vote accepted at {@link #next}, chosen or not. */
  public Optional<Vote> accepted() {
    return accepted;
  }

  /** The highest position accepted or learned. */
  public Position end() {
    return accepted.isPresent() ? next() : chosen;
  }

  /** Writes an entry accepted at {@link #next}. */
  public void accept(Vote vote) {
    accepted = Optional.of(vote);
    journal.write(new DurableRecord.Accepted(next(), vote));
    chosenIsWritten = true;
  }

  /** Learns that the entry with this tag is chosen, if it is the one accepted at that position. */
  public void learnTagged(Position position, ProposalTag chosenTag) {
    if (position.equals(next())
        && accepted.filter(vote -> vote.entry().tag().equals(chosenTag)).isPresent()) {
      advance(accepted.orElseThrow().entry());
      chosenIsWritten = false;
    }
  }

  /**
   * Learns a chosen entry at {@link #next}; writes it only if it is not what was accepted there.
   */
  public void learn(Entry entry) {
    if (accepted.filter(vote -> vote.entry().tag().equals(entry.tag())).isPresent()) {
      learnTagged(next(), entry.tag());
      return;
    }
    journal.write(new DurableRecord.Learned(next(), entry));
    advance(entry);
    chosenIsWritten = true;
  }

  private void advance(Entry entry) {
    chosen = next();
    tag = Optional.of(entry.tag());
    accepted = Optional.empty();
    ReplicaEvent.Effect effect = rules().apply(chosen, entry.content());
    cuts.learned(entry);
    if (effect == ReplicaEvent.Effect.TAKEN && entry.content() instanceof Content.Cut it) {
      cuts.add(new Footing(it.base(), chosen));
    }
    ReplicaEvent.Chosen delivery = new ReplicaEvent.Chosen(chosen, entry, effect);
    learned.add(delivery);
    deliveries.addAtOnce(delivery);
  }

  /** Notes an entry of a snapshot that is being fetched, which is not part of the log yet. */
  public void noteStaged(ReplicaEvent.Chosen staged) {
    learned.add(staged);
  }

  /** Removes and returns the entries learned since the last call. */
  public List<ReplicaEvent.Chosen> takeLearned() {
    List<ReplicaEvent.Chosen> taken = List.copyOf(learned);
    learned.clear();
    return taken;
  }

  public void truncate(Footing newFooting) {
    footing = newFooting;
    cuts.applied(newFooting);
    journal.write(new DurableRecord.Truncated(newFooting));
    truncations.add(new ReplicaEvent.Truncated(newFooting));
  }

  /** Delivers the truncations whose records are synced. */
  public void releaseTruncations() {
    truncations.release().forEach(deliveries::addAtOnce);
  }

  /**
   * Writes the commit index if no record implies it yet. It needs a sync only if the last chosen
   * entry changed the membership, because a removed member stops once a quorum reports having
   * learned of the change.
   */
  public void writeChosen() {
    if (!chosenIsWritten) {
      DurableRecord index = new DurableRecord.ChosenThrough(chosen);
      if (membership().since().equals(chosen)) {
        journal.write(index);
      } else {
        journal.writeWithoutSync(index);
      }
      chosenIsWritten = true;
    }
  }

  /** The base of a snapshot that covers everything through {@link #chosen}. */
  public LogBase base() {
    return new LogBase(
        footing().base().ensemble(), next(), membership(), rules().epoch(), rules().version());
  }
}
