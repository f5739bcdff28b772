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
 * What a replica is told when it is made.
 *
 * @param self its own place
 * @param members every member named by the flags, itself included: whom it may found an ensemble
 *     with, and whom it asks before it knows a membership
 * @param timing in ticks
 * @param bounds in bytes and counts
 * @param version the newest protocol version that it speaks; it also speaks the one before
 */
public record ReplicaConfig(
    MemberId self,
    SortedSet<MemberId> members,
    Timing timing,
    Bounds bounds,
    ProtocolVersion version) {
  /** Copies the members, and refuses those that do not hold itself. */
  public ReplicaConfig {
    members = Collections.unmodifiableSortedSet(new TreeSet<>(members));
    if (!members.contains(self) || members.size() > Membership.MOST) {
      throw new IllegalArgumentException(
          self + " is not among the members " + members + ", or there are too many");
    }
  }

  /** The defaults for a replica among these members. */
  public static ReplicaConfig of(MemberId self, SortedSet<MemberId> members) {
    return new ReplicaConfig(self, members, Timing.DEFAULT, Bounds.DEFAULT, ProtocolVersion.NEWEST);
  }

  /**
   * The same with these members known too: for a replica that starts anew, whose ensemble has grown
   * since the flags were read. Where that are more than there may be, some of the flags' are left
   * out.
   */
  public ReplicaConfig knowing(Collection<MemberId> more) {
    SortedSet<MemberId> known = new TreeSet<>(Set.of(self));
    Stream.concat(more.stream(), members.stream())
        .filter(member -> known.size() < Membership.MOST)
        .forEach(known::add);
    return new ReplicaConfig(self, known, timing, bounds, version);
  }

  /** The same with other lengths of time. */
  public ReplicaConfig withTiming(Timing changed) {
    return new ReplicaConfig(self, members, changed, bounds, version);
  }

  /** The same with other bounds. */
  public ReplicaConfig withBounds(Bounds changed) {
    return new ReplicaConfig(self, members, timing, changed, version);
  }

  /** The same, speaking this version and the one before it. */
  public ReplicaConfig withVersion(ProtocolVersion newest) {
    return new ReplicaConfig(self, members, timing, bounds, newest);
  }
}
