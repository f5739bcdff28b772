package io.registrar.log.internal.port;

import io.registrar.log.paxos.MemberId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Orders the members of an {@link AddressBook} by how much their addresses are needed: the log's
 * members, then other connected peers, and then the rest, by when they last mattered. The wall
 * clock orders only that rest. Not thread-safe.
 */
final class AddressRanks {
  private List<MemberId> members = List.of();
  private Set<MemberId> connected = Set.of();

  /** For each entry of the book, when it was last announced or present, in epoch milliseconds. */
  private final Map<MemberId, Long> mattered = new HashMap<>();

  void setMembers(List<MemberId> now) {
    if (!now.equals(members)) {
      members.forEach(this::wasPresent);
      members = List.copyOf(now);
    }
  }

  void setConnected(Set<MemberId> now) {
    if (!now.equals(connected)) {
      connected.forEach(this::wasPresent);
      connected = Set.copyOf(now);
    }
  }

  private void wasPresent(MemberId member) {
    mattered.replace(member, System.currentTimeMillis());
  }

  boolean isPresent(MemberId member) {
    return members.contains(member) || connected.contains(member);
  }

  /** A time in the future counts as now, or a peer's wrong clock would keep an entry for ever. */
  void mattered(MemberId member, long at) {
    mattered.merge(member, Math.min(at, System.currentTimeMillis()), Math::max);
  }

  void forget(MemberId member) {
    mattered.remove(member);
  }

  /** Among equals the higher id comes first, because operators count upwards. */
  Comparator<MemberId> mostNeededFirst() {
    return Comparator.<MemberId>comparingInt(
            it -> members.contains(it) ? members.indexOf(it) : members.size())
        .thenComparing(it -> !connected.contains(it))
        .thenComparing(it -> mattered.getOrDefault(it, 0L), Comparator.reverseOrder())
        .thenComparing(Comparator.reverseOrder());
  }
}
