package io.registrar.log.paxos;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * [For embedders] The set of voters and the position at which it was chosen.
 *
 * <ol>
 *   <li>The membership chosen at a position governs every position after it, up to and including
 *       the position of the next one (Lamport, Reconfiguring a State Machine, with a window of one:
 *       a position is proposed only when every earlier one is known to be chosen, so that the
 *       voters of a position are one constant set).
 *   <li>A member id has at most one incarnation (disk identity).
 *   <li>A quorum is more than half of the voters.
 * </ol>
 *
 * @param since the position at which it was chosen; {@link Position#ZERO} for the initial one
 * @param voters the voters by id, 1 to {@value #MOST}
 */
public record Membership(Position since, SortedMap<MemberId, Incarnation> voters) {
  /** The maximum number of voters; each one makes every commit slower. */
  public static final int MOST = 15;

  /** Copies the voters, and rejects an empty or oversized set. */
  public Membership {
    if (voters.isEmpty() || voters.size() > MOST) {
      throw new IllegalArgumentException("1 to " + MOST + " voters, not " + voters.size());
    }
    voters = java.util.Collections.unmodifiableSortedMap(new TreeMap<>(voters));
  }

  /** A membership of the given members. */
  public static Membership of(Position since, Collection<Member> members) {
    SortedMap<MemberId, Incarnation> voters = new TreeMap<>();
    members.forEach(member -> voters.put(member.id(), member.incarnation()));
    return new Membership(since, voters);
  }

  /** Whether this exact incarnation is a voter. */
  public boolean names(Member member) {
    return member.incarnation().equals(voters.get(member.id()));
  }

  /** The voter with this id, if any. */
  public Optional<Member> at(MemberId id) {
    return Optional.ofNullable(voters.get(id)).map(incarnation -> new Member(id, incarnation));
  }

  /** The voters in id order. */
  public List<Member> members() {
    List<Member> members = new ArrayList<>();
    voters.forEach((id, incarnation) -> members.add(new Member(id, incarnation)));
    return members;
  }

  /** The size of a majority; any two majorities intersect. */
  public int quorum() {
    return voters.size() / 2 + 1;
  }

  /** A copy with this voter added, replacing any incarnation with the same id. */
  public Membership with(Member member, Position chosenAt) {
    SortedMap<MemberId, Incarnation> changed = new TreeMap<>(voters);
    changed.put(member.id(), member.incarnation());
    return new Membership(chosenAt, changed);
  }

  /** A copy without this voter. */
  public Membership without(MemberId id, Position chosenAt) {
    SortedMap<MemberId, Incarnation> changed = new TreeMap<>(voters);
    changed.remove(id);
    return new Membership(chosenAt, changed);
  }

  /** Whether the memberships differ for at most one member id. */
  public boolean differsInAtMostOnePlace(Membership other) {
    Set<MemberId> ids = new TreeSet<>(voters.keySet());
    ids.addAll(other.voters.keySet());
    return ids.stream().filter(id -> !at(id).equals(other.at(id))).count() <= 1;
  }
}
