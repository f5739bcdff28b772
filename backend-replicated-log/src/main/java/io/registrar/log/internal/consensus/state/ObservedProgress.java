package io.registrar.log.internal.consensus.state;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.model.DurableProgress;
import io.registrar.log.internal.consensus.model.Observation;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.Membership;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What has been seen of the other members' durable state, by this member or by one that told it
 * (protocol-aware recovery asks as much of storage: FAST '18, section 3.3, "a node must know what
 * it has lost").
 *
 * <ol>
 *   <li>What is remembered of an incarnation never falls.
 *   <li>What is remembered is written with whatever is written next, and passed on with every
 *       message.
 *   <li>A vote of an incarnation that shows less than is remembered of it does not count.
 *   <li>At most {@value #MOST} incarnations are remembered; those that vote are kept.
 * </ol>
 */
public final class ObservedProgress {
  private static final int MOST = 128;

  private final SortedMap<Member, DurableProgress> seen = new TreeMap<>();
  private final Set<Member> unwritten = new LinkedHashSet<>();

  /** Adds what was seen; its own start stays if it has the same number (first come). */
  public void merge(Observation observation) {
    DurableProgress before = seen.getOrDefault(observation.of(), DurableProgress.NONE);
    DurableProgress after = before.merge(observation.progress());
    if (!after.equals(before) && (seen.containsKey(observation.of()) || seen.size() < MOST)) {
      seen.put(observation.of(), after);
      unwritten.add(observation.of());
    }
  }

  public DurableProgress of(Member member) {
    return seen.getOrDefault(member, DurableProgress.NONE);
  }

  /** Whether nobody is known to have seen more of this member than it shows. */
  public boolean trust(Member member, DurableProgress shown) {
    return !shown.lack(of(member));
  }

  /** Forgets whoever does not vote, when there are many. */
  public void forgetBut(Membership membership) {
    if (seen.size() > MOST / 2) {
      seen.keySet().removeIf(member -> !membership.names(member));
      unwritten.retainAll(seen.keySet());
    }
  }

  /** What is not written yet; it is written with the batch at hand. */
  public List<Observation> takeUnwritten() {
    List<Observation> taken = new ArrayList<>();
    unwritten.forEach(member -> taken.add(new Observation(member, of(member))));
    unwritten.clear();
    return taken;
  }

  /** What is passed on: the voters first, as many as a message holds. */
  List<Observation> toPassOn(ChosenLog log) {
    List<Observation> passed = new ArrayList<>();
    seen.forEach(
        (member, progress) -> {
          boolean votes = log.exists() && log.membership().names(member);
          if (votes && passed.size() < Envelope.MOST_OBSERVATIONS) {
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

  /** What a restored store remembers. */
  public void restore(List<Observation> observations) {
    observations.forEach(this::merge);
    unwritten.clear();
  }
}
