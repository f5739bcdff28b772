package io.registrar.log.internal.consensus;

import io.registrar.log.internal.consensus.model.Content;
import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.consensus.model.ProposalTag;
import io.registrar.log.internal.consensus.model.Start;
import io.registrar.log.internal.consensus.state.EntryRules;
import io.registrar.log.internal.consensus.step.RandomSource;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.Footing;
import io.registrar.log.paxos.Incarnation;
import io.registrar.log.paxos.LogBase;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.Position;
import io.registrar.log.paxos.StopReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Rewrites one member's log after a majority is permanently lost and an operator chooses to
 * continue. The result is the log of a new ensemble, with the same entries and this member as its
 * only voter. The member may have been a learner, whose log is the last if every voter is lost.
 *
 * <ol>
 *   <li>An entry accepted after the last chosen one is kept: it may have been chosen and
 *       acknowledged.
 *   <li>Each other member is removed by a separate entry, and this member gets a new incarnation
 *       (disk identity), so that the log is valid under {@link EntryRules}.
 *   <li>The ensemble id is new, so lost members that return are rejected and their votes do not
 *       count.
 * </ol>
 */
public final class ForcedRecovery {
  private final RestoredState restored;
  private final Member member;
  private final Footing footing;
  private final TreeMap<Position, Entry> entries = new TreeMap<>();
  private final Position through;
  private final EntryRules rules;

  private ForcedRecovery(List<DurableRecord> stored) {
    this.restored = RestoredState.from(stored);
    Member known = restored.member;
    if (known == null || restored.footing.isEmpty()) {
      throw new IllegalArgumentException(
          restored.joined.flatMap(DurableRecord.Joined::ensemble).isPresent()
              ? "the member's log was set aside or lost, or its disk is new, and it has not"
                  + " fetched a copy; check the path, and that its volume is mounted; otherwise"
                  + " use the log of another member, or if none has one, restore a backup"
              : "it holds no entries; check the path, and that its volume is mounted; otherwise"
                  + " use the log of another member, or if there was a log and"
                  + " none has it now, restore a backup");
    }
    this.member = known;
    this.footing = restored.footing.get();
    stored.forEach(this::collectEntry);
    this.through = restored.accepted().isPresent() ? restored.chosen.next() : restored.chosen;
    Position begin = footing.base().begin();
    entries.headMap(begin, false).clear();
    entries.tailMap(through, false).clear();
    this.rules = new EntryRules(footing.base());
    for (Position at = begin; !at.isAfter(through); at = at.next()) {
      Entry entry = entries.get(at);
      if (entry == null) {
        throw new IllegalArgumentException("the entry at " + at + " is missing");
      }
      rules.apply(at, entry.content());
    }
    requireMemberWithPeers();
  }

  /**
   * Reads the records of a store, in the order written; they are all held in memory.
   *
   * @throws IllegalArgumentException if forced recovery is impossible or unnecessary; the message
   *     says why
   */
  public static ForcedRecovery of(List<DurableRecord> stored) {
    return new ForcedRecovery(stored);
  }

  private void requireMemberWithPeers() {
    Membership voters = rules.membership();
    boolean isListed = voters.at(member.id()).isPresent();
    if (!isListed && restored.retired.isPresent()) {
      throw new IllegalArgumentException(
          "member "
              + member.id().value()
              + " has left it, and lacks the later commits; use the log of another member, or if"
              + " none has one, restore a backup");
    }
    // A log that gave way to another may hold the only copy, if the other was a stale one.
    boolean gaveWay = restored.retired.equals(Optional.of(StopReason.FOUNDED_ALONE));
    if (isListed && voters.voters().size() == 1 && !gaveWay) {
      throw new IllegalArgumentException(
          "member " + member.id().value() + " is its only member already; just start it");
    }
  }

  private void collectEntry(DurableRecord durable) {
    if (durable instanceof DurableRecord.Accepted it) {
      entries.put(it.position(), it.vote().entry());
    } else if (durable instanceof DurableRecord.Learned it) {
      entries.put(it.position(), it.entry());
    } else if (durable instanceof DurableRecord.Staged it) {
      entries.put(it.position(), it.entry());
    }
  }

  /** The member that owns the log. */
  public Member member() {
    return member;
  }

  /** The last position that is kept. */
  public Position through() {
    return through;
  }

  /** The membership, epoch and version after {@link #through()}. */
  public LogBase base() {
    return new LogBase(
        footing.base().ensemble(),
        through.next(),
        rules.membership(),
        rules.epoch(),
        rules.version());
  }

  /** How many entries are kept. */
  public int entries() {
    return entries.size();
  }

  /**
   * The records of a new store, in the order to be written.
   *
   * @param ensemble the new ensemble's id
   * @param entropy generates the incarnation and the nonce of its first start
   */
  public List<DurableRecord> alone(EnsembleId ensemble, RandomSource entropy) {
    Member self = new Member(member.id(), new Incarnation(entropy.nextLong()));
    Start start = new Start(1, entropy.nextLong());
    long tags = 0;
    List<DurableRecord> records = new ArrayList<>();
    records.add(new DurableRecord.Started(self, start));
    records.add(
        new DurableRecord.Truncated(
            new Footing(withEnsemble(ensemble, footing.base()), footing.through())));
    for (var each : entries.entrySet()) {
      Entry entry = each.getValue();
      if (entry.content() instanceof Content.Cut cut) {
        Content moved =
            new Content.Cut(cut.epoch(), withEnsemble(ensemble, cut.base()), cut.chunks());
        entry = new Entry(new ProposalTag(start.nonce(), ++tags), moved);
      }
      records.add(new DurableRecord.Learned(each.getKey(), entry));
    }
    Position last = through;
    for (Membership next : steps(self)) {
      last = next.since();
      Entry entry =
          new Entry(new ProposalTag(start.nonce(), ++tags), new Content.ChangeMembership(next));
      records.add(new DurableRecord.Learned(last, entry));
    }
    records.add(new DurableRecord.VotesAfter(last, restored.promised));
    return records;
  }

  /** Changes one member at a time, as the entry rules require. */
  private List<Membership> steps(Member self) {
    List<Membership> steps = new ArrayList<>();
    Membership now = rules.membership();
    Position at = through;
    for (MemberId lost : List.copyOf(now.voters().keySet())) {
      if (now.voters().size() == 1 && now.at(self.id()).isEmpty()) {
        // A learner joins last but one: a membership is never empty, and may have been full.
        at = at.next();
        now = now.with(self, at);
        steps.add(now);
      }
      at = at.next();
      now = lost.equals(self.id()) ? now.with(self, at) : now.without(lost, at);
      steps.add(now);
    }
    return steps;
  }

  private static LogBase withEnsemble(EnsembleId ensemble, LogBase base) {
    return new LogBase(ensemble, base.begin(), base.membership(), base.epoch(), base.version());
  }
}
