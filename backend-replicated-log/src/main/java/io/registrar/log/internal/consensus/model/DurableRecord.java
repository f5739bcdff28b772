package io.registrar.log.internal.consensus.model;

import io.registrar.log.internal.consensus.step.Damage;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.Footing;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.Position;
import io.registrar.log.paxos.StopReason;
import java.util.List;
import java.util.Optional;

/**
 * A record on a replica's disk. Records must be read back in write order, and are small apart from
 * any entry they contain.
 *
 * <p>The store returns a prefix of the written records that includes all synced ones; when it
 * cannot, it reports {@link Damage}.
 *
 * <ol>
 *   <li>{@link Accepted} at a position means that every earlier position of the log is chosen, with
 *       the last entry written there.
 *   <li>Of several entries written at one position, the last one counts.
 * </ol>
 */
public sealed interface DurableRecord {

  /** The first record of every process start. After a lost store, {@link Joined} precedes it. */
  record Started(Member member, Start start) implements DurableRecord {}

  /** The replica holds a bootstrap record, and may no longer accept a lower attempt. */
  record Held(BootstrapRecord founding) implements DurableRecord {}

  /** The bootstrap record has begun: the replica votes on its log, from the first position. */
  record Begun(BootstrapRecord founding) implements DurableRecord {}

  /**
   * A learner: it bootstraps no ensemble, and votes only after {@link VotesAfter}.
   *
   * @param ensemble that it learns from; empty while it knows only that it has lost a log
   */
  record Joined(Optional<EnsembleId> ensemble) implements DurableRecord {}

  /** A promise to reject all lower ballots. */
  record Promised(Ballot ballot) implements DurableRecord {}

  /** An entry is accepted, and its ballot promised. */
  record Accepted(Position position, Vote vote) implements DurableRecord {}

  /** A chosen entry, learned from a peer. */
  record Learned(Position position, Entry entry) implements DurableRecord {}

  /** Everything through this position is chosen, as it was last written. */
  record ChosenThrough(Position position) implements DurableRecord {}

  /** A snapshot is being fetched: {@link Staged} entries that follow belong to it alone. */
  record Staging(Footing footing) implements DurableRecord {}

  /** A chosen entry of the snapshot that is being fetched. */
  record Staged(Position position, Entry entry) implements DurableRecord {}

  /**
   * The snapshot is complete, and the staged entries replace the log. Earlier data may be deleted
   * once this record is synced.
   */
  record Installed(Footing footing) implements DurableRecord {}

  /** The log begins here. Earlier data may be deleted once this record is synced. */
  record Truncated(Footing footing) implements DurableRecord {}

  /** An admitted replica votes from now on, on later positions, and has adopted this promise. */
  record VotesAfter(Position position, Ballot promised) implements DurableRecord {}

  /** Observed progress of other members, merged with earlier observations. */
  record Seen(List<Observation> observations) implements DurableRecord {
    public Seen {
      observations = List.copyOf(observations);
    }
  }

  /** The replica was replaced or refused, and has stopped permanently. */
  record Retired(StopReason reason) implements DurableRecord {}
}
