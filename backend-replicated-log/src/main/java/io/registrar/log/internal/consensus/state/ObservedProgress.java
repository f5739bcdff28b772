package io.registrar.log.internal.consensus.state;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.model.DurableProgress;
import io.registrar.log.internal.consensus.model.Observation;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.Membership;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The durable progress of other members, observed directly or reported by peers. It exposes
 * rolled-back and copied disks (compare Protocol-Aware Recovery, FAST '18, section 3.3).
 *
 * <ol>
 *   <li>The recorded progress of an incarnation (disk identity) never decreases.
 *   <li>It is persisted with the next write and forwarded with every message.
 *   <li>A vote does not count if its sender shows less progress than is recorded.
 *   <li>At most {@value #MAX_TRACKED} incarnations are recorded; voters are always kept.
 * </ol>
 */
public final class ObservedProgress {
  /** {@link #evictNonVoters} frees entries after each input, long before the table is full. */
  private static final int MAX_TRACKED = 128;

  /** The most progress that was observed of each incarnation (rules 1 and 4). */
  private final SortedMap<Member, DurableProgress> seen = new TreeMap<>();

  /** The members whose observed progress has changed since it was last written (rule 2). */
  private final Set<Member> unwritten = new LinkedHashSet<>();

  /** Merges an observation. Of two starts with the same number, the first one seen is kept. */
  public void merge(Observation observation) {
    DurableProgress before = seen.getOrDefault(observation.of(), DurableProgress.NONE);
    DurableProgress after = before.merge(observation.progress());
    if (!after.equals(before)
        && (seen.containsKey(observation.of()) || seen.size() < MAX_TRACKED)) {
      seen.put(observation.of(), after);
      unwritten.add(observation.of());
    }
  }

  public DurableProgress of(Member member) {
    return seen.getOrDefault(member, DurableProgress.NONE);
  }

  /** Whether the member shows at least the progress that has been observed of it. */
  public boolean trust(Member member, DurableProgress shown) {
    return !shown.isBehind(of(member));
  }

  /** Evicts non-voters once the table is more than half full. */
  public void evictNonVoters(Membership membership) {
    if (seen.size() > MAX_TRACKED / 2) {
      seen.keySet().removeIf(member -> !membership.names(member));
      unwritten.retainAll(seen.keySet());
    }
  }

  /** Takes the observations not yet persisted, for the current batch. */
  public List<Observation> takeUnwritten() {
    List<Observation> taken = new ArrayList<>();
    unwritten.forEach(member -> taken.add(new Observation(member, of(member))));
    unwritten.clear();
    return taken;
  }

  /** The observations to forward: those of voters, up to the limit per message. */
  List<Observation> toForward(ChosenLog log) {
    List<Observation> passed = new ArrayList<>();
    seen.forEach(
        (member, progress) -> {
          boolean votes = log.exists() && log.membership().names(member);
          if (votes && passed.size() < Envelope.MAX_OBSERVATIONS) {
            passed.add(new Observation(member, progress));
          }
        });
    return passed;
  }

  public List<Observation> all() {
    List<Observation> all = new ArrayList<>();
    seen.forEach((member, progress) -> all.add(new Observation(member, progress)));
    return all;
  }

  /**
   * Restores persisted observations. The store also holds all that were evicted, and those come
   * first. So the limit must wait until the last was read, or it would keep the voters out.
   */
  public void restore(List<Observation> observations, Optional<Membership> membership) {
    observations.forEach(it -> seen.put(it.of(), of(it.of()).merge(it.progress())));
    membership.ifPresent(this::evictNonVoters);
  }
}
