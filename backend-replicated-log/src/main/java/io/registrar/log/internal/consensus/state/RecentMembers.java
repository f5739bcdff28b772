package io.registrar.log.internal.consensus.state;

import io.registrar.log.paxos.MemberId;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A value for each of the members that were heard last. A full table drops the member that has been
 * silent longest, so those that have left never keep a new one out.
 */
public final class RecentMembers<V> {
  private final int most;

  /** In the order of their last {@link #put}. */
  private final Map<MemberId, V> values = new LinkedHashMap<>();

  public RecentMembers(int most) {
    this.most = most;
  }

  public void put(MemberId member, V value) {
    values.remove(member);
    values.put(member, value);
    if (values.size() > most) {
      values.remove(values.keySet().iterator().next());
    }
  }

  public Optional<V> find(MemberId member) {
    return Optional.ofNullable(values.get(member));
  }

  Set<MemberId> ids() {
    return Collections.unmodifiableSet(values.keySet());
  }
}
