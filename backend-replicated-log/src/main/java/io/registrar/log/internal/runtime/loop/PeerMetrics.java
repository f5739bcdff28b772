package io.registrar.log.internal.runtime.loop;

import io.registrar.log.internal.consensus.Replica;
import io.registrar.log.internal.consensus.model.Ballot;
import io.registrar.log.internal.consensus.model.Observation;
import io.registrar.log.internal.consensus.step.VoterDisks;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.Position;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One replica's view of the ensemble.
 *
 * @param promised the highest ballot that any member is known to have promised; its proposer is the
 *     leader or the latest candidate. {@link Ballot#NONE} without peers
 * @param lags how many positions each other voter or learner was last seen behind this replica's
 *     chosen position
 * @param behind those not known to support the newest protocol version
 * @param feedsALaggard see {@link Replica#feedsALaggard}
 * @param holdingBack see {@link Replica#holdingBack}
 * @param disks see {@link Replica#disks}
 */
public record PeerMetrics(
    Ballot promised,
    SortedMap<MemberId, Long> lags,
    SortedSet<MemberId> behind,
    boolean feedsALaggard,
    List<MemberId> holdingBack,
    VoterDisks disks) {
  /** The view of a replica that has observed no peers. */
  static final PeerMetrics NONE =
      new PeerMetrics(
          Ballot.NONE,
          Collections.emptySortedMap(),
          Collections.emptySortedSet(),
          false,
          List.of(),
          VoterDisks.UNKNOWN);

  static PeerMetrics of(Replica replica) {
    Ballot promised = Ballot.NONE;
    SortedMap<MemberId, Position> ends = new TreeMap<>();
    for (Observation seen : replica.observations()) {
      ends.merge(seen.of().id(), seen.progress().end(), PeerMetrics::further);
      if (seen.progress().promised().beats(promised)) {
        promised = seen.progress().promised();
      }
    }
    Set<MemberId> others = new TreeSet<>();
    replica.base().ifPresent(base -> others.addAll(voters(base.membership())));
    replica
        .learners()
        .forEach(
            (learner, end) -> {
              others.add(learner.id());
              ends.merge(learner.id(), end, PeerMetrics::further);
            });
    others.remove(replica.member().id());
    SortedMap<MemberId, Long> lags = new TreeMap<>();
    SortedSet<MemberId> behind = new TreeSet<>();
    for (MemberId other : others) {
      long end = ends.getOrDefault(other, Position.ZERO).value();
      lags.put(other, Math.max(0, replica.chosen().value() - end));
      if (!replica.isCurrent(other)) {
        behind.add(other);
      }
    }
    return new PeerMetrics(
        promised,
        Collections.unmodifiableSortedMap(lags),
        Collections.unmodifiableSortedSet(behind),
        replica.feedsALaggard(),
        replica.holdingBack(),
        replica.disks());
  }

  private static Set<MemberId> voters(Membership membership) {
    return membership.voters().keySet();
  }

  private static Position further(Position a, Position b) {
    return a.isAfter(b) ? a : b;
  }
}
