package io.registrar.log.internal.consensus.step;

import io.registrar.log.internal.consensus.message.ProtocolVersion;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.Timing;
import java.util.Collection;
import java.util.Collections;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A replica's configuration.
 *
 * @param self its member id
 * @param members every member named by the flags, itself included: the peers to bootstrap with, and
 *     to contact before it knows a membership
 * @param timing in ticks
 * @param bounds in bytes and counts
 * @param version the newest protocol version that it supports; it also supports the one before
 */
public record ReplicaConfig(
    MemberId self,
    SortedSet<MemberId> members,
    Timing timing,
    ReplicaLimits bounds,
    ProtocolVersion version) {
  /** Rejects a member set that is too large or omits this replica. */
  public ReplicaConfig {
    members = Collections.unmodifiableSortedSet(new TreeSet<>(members));
    if (!members.contains(self)) {
      throw new IllegalArgumentException(self + " is not among the members " + members);
    }
    if (members.size() > Membership.MOST) {
      throw new IllegalArgumentException(
          "a log has at most "
              + Membership.MOST
              + " members, but "
              + members.size()
              + " are listed; leave out those that were removed");
    }
  }

  /** The defaults for a replica among these members. */
  public static ReplicaConfig of(MemberId self, SortedSet<MemberId> members) {
    return new ReplicaConfig(
        self, members, Timing.DEFAULT, ReplicaLimits.DEFAULT, ProtocolVersion.NEWEST);
  }

  /**
   * A copy that also knows these members, for a new incarnation whose ensemble has grown since the
   * flags were read. If the total exceeds the limit, members from the flags are dropped first.
   */
  public ReplicaConfig knowing(Collection<MemberId> more) {
    SortedSet<MemberId> known = new TreeSet<>(Set.of(self));
    Stream.concat(more.stream(), members.stream())
        .filter(member -> known.size() < Membership.MOST)
        .forEach(known::add);
    return new ReplicaConfig(self, known, timing, bounds, version);
  }

  public ReplicaConfig withTiming(Timing changed) {
    return new ReplicaConfig(self, members, changed, bounds, version);
  }
}
