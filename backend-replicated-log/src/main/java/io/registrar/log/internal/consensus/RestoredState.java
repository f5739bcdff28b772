package io.registrar.log.internal.consensus;

import io.registrar.log.internal.consensus.model.Ballot;
import io.registrar.log.internal.consensus.model.BootstrapRecord;
import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.consensus.model.Observation;
import io.registrar.log.internal.consensus.model.ProposalTag;
import io.registrar.log.internal.consensus.model.Start;
import io.registrar.log.internal.consensus.model.Vote;
import io.registrar.log.internal.consensus.replication.SnapshotStaging;
import io.registrar.log.internal.consensus.state.EntryRules;
import io.registrar.log.paxos.Footing;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.Position;
import io.registrar.log.paxos.StopReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state rebuilt from a store's records, in two passes. The first finds the log's base and last
 * chosen position; the second applies the entry rules to the entries in between. At most two
 * entries are in memory at once.
 */
final class RestoredState {
  /** From the last record of a start; null if the store has none. */
  @Nullable Member member;

  Start start = Start.NONE;
  Optional<StopReason> retired = Optional.empty();

  /** The last bootstrap record that was held, even if one has begun since. */
  Optional<BootstrapRecord> held = Optional.empty();

  Optional<BootstrapRecord> begun = Optional.empty();

  /** Present if the replica once became a learner, by joining or by losing its store. */
  Optional<DurableRecord.Joined> joined = Optional.empty();

  Ballot promised = Ballot.NONE;

  /** The position after which it votes: zero after a bootstrap, empty if it was never admitted. */
  Optional<Position> votesAfter = Optional.empty();

  final List<Observation> observations = new ArrayList<>();

  /** The highest position that a record shows to be chosen. An accept shows the one before it. */
  Position chosen = Position.ZERO;

  Optional<Footing> footing = Optional.empty();

  /** The tag of the last entry that {@link #rules} has applied; empty if there is none. */
  Optional<ProposalTag> tag = Optional.empty();

  /** The entry rules after the chosen entries that were read; null without a log. */
  @Nullable EntryRules rules;

  /** The snapshot that was being fetched, with the entries stored so far; null if none. */
  @Nullable SnapshotStaging staging;

  private boolean entriesComplete;

  /** The last accept in the store. Its position may have been chosen since. */
  private Optional<DurableRecord.Accepted> lastAccepted = Optional.empty();

  /** The footing of the last snapshot that was begun; empty if none was, or it was installed. */
  private Optional<Footing> stagingOn = Optional.empty();

  /** The index, among the store's records, at which the last snapshot was begun; -1 if none. */
  private long stagedFrom = -1;

  /** The index of the last record that installed a snapshot; -1 if none. */
  private long installedAt = -1;

  /** The index at which that snapshot was begun; -1 if none. Its entries lie between the two. */
  private long installedFrom = -1;

  private RestoredState() {}

  static RestoredState from(Iterable<DurableRecord> stored) {
    RestoredState restored = new RestoredState();
    long index = 0;
    for (DurableRecord durable : stored) {
      restored.scan(durable, index++);
    }
    restored.readEntries(stored);
    return restored;
  }

  /** Whether the store holds every entry from the log's start through the last chosen one. */
  boolean hasAllEntries() {
    return footing.isEmpty() || entriesComplete;
  }

  Optional<Vote> accepted() {
    return lastAccepted
        .filter(last -> last.position().equals(chosen.next()))
        .map(DurableRecord.Accepted::vote);
  }

  private void scan(DurableRecord durable, long index) {
    if (durable instanceof DurableRecord.Started it) {
      member = it.member();
      start = it.start();
    } else if (durable instanceof DurableRecord.Retired it) {
      retired = Optional.of(it.reason());
    } else if (durable instanceof DurableRecord.Promised it) {
      promised = Ballot.max(promised, it.ballot());
    } else if (durable instanceof DurableRecord.Accepted it) {
      lastAccepted = Optional.of(it);
      promised = Ballot.max(promised, it.vote().ballot());
      chosen = Position.max(chosen, it.position().previous());
    } else if (durable instanceof DurableRecord.Learned it) {
      chosen = Position.max(chosen, it.position());
    } else if (durable instanceof DurableRecord.ChosenThrough it) {
      chosen = Position.max(chosen, it.position());
    } else if (durable instanceof DurableRecord.VotesAfter it) {
      votesAfter = Optional.of(it.position());
      promised = Ballot.max(promised, it.promised());
    } else if (durable instanceof DurableRecord.Seen it) {
      observations.addAll(it.observations());
    } else {
      scanOrigin(durable, index);
    }
  }

  private void scanOrigin(DurableRecord durable, long index) {
    if (durable instanceof DurableRecord.Held it) {
      held = Optional.of(it.founding());
    } else if (durable instanceof DurableRecord.Begun it) {
      begun = Optional.of(it.founding());
      votesAfter = Optional.of(votesAfter.orElse(Position.ZERO));
      footing = Optional.of(footing.orElse(it.founding().footing()));
    } else if (durable instanceof DurableRecord.Joined it) {
      joined = Optional.of(it);
    } else if (durable instanceof DurableRecord.Staging it) {
      if (stagingOn.filter(it.footing()::equals).isEmpty()) {
        stagingOn = Optional.of(it.footing());
        stagedFrom = index;
      }
    } else if (durable instanceof DurableRecord.Installed it) {
      footing = Optional.of(it.footing());
      chosen = Position.max(chosen, it.footing().through());
      installedAt = index;
      installedFrom = stagedFrom;
      stagingOn = Optional.empty();
    } else if (durable instanceof DurableRecord.Truncated it) {
      footing = Optional.of(it.footing());
      chosen = Position.max(chosen, it.footing().through());
    }
  }

  private void readEntries(Iterable<DurableRecord> stored) {
    EntryReader entries = footing.map(on -> new EntryReader(on, chosen)).orElse(null);
    SnapshotStaging unfinished = stagingOn.map(SnapshotStaging::new).orElse(null);
    long index = 0;
    for (DurableRecord durable : stored) {
      if (durable instanceof DurableRecord.Staged it) {
        if (entries != null && index > installedFrom && index < installedAt) {
          entries.read(it.position(), it.entry());
        }
        if (unfinished != null && index > stagedFrom && it.position().equals(unfinished.next())) {
          unfinished.add(it.entry());
        }
      } else if (entries != null && index > installedAt) {
        entries.readLog(durable);
      }
      index++;
    }
    if (entries != null) {
      entries.finish();
      rules = entries.rules();
      tag = entries.tag();
      entriesComplete = entries.isComplete();
    }
    staging = unfinished;
  }

  /**
   * Reads the entries of a restored store through the entry rules, in order; of several at one
   * position the last one counts.
   */
  private static final class EntryReader {
    private record Candidate(Position position, Entry entry) {}

    private final EntryRules rules;
    private final Position through;

    /** The first position that has not been applied. */
    private Position next;

    /** The last entry read at {@link #next}, which a later record may still replace. */
    private Optional<Candidate> candidate = Optional.empty();

    private Optional<ProposalTag> tag = Optional.empty();

    EntryReader(Footing footing, Position through) {
      this.rules = new EntryRules(footing.base());
      this.through = through;
      this.next = footing.base().begin();
    }

    void readLog(DurableRecord durable) {
      if (durable instanceof DurableRecord.Accepted it) {
        read(it.position(), it.vote().entry());
      } else if (durable instanceof DurableRecord.Learned it) {
        read(it.position(), it.entry());
      }
    }

    void read(Position position, Entry entry) {
      if (candidate.filter(last -> position.isAfter(last.position())).isPresent()) {
        apply();
      }
      if (position.equals(next) && !position.isAfter(through)) {
        candidate = Optional.of(new Candidate(position, entry));
      }
    }

    void finish() {
      apply();
    }

    private void apply() {
      candidate.ifPresent(
          last -> {
            rules.apply(last.position(), last.entry().content());
            tag = Optional.of(last.entry().tag());
            next = next.next();
          });
      candidate = Optional.empty();
    }

    boolean isComplete() {
      return next.equals(through.next());
    }

    EntryRules rules() {
      return rules;
    }

    Optional<ProposalTag> tag() {
      return tag;
    }
  }
}
