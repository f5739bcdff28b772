package io.registrar.log.registry;

import static java.util.stream.Collectors.joining;

import io.registrar.log.internal.port.LogMember;
import io.registrar.log.internal.port.MemberAddress;
import io.registrar.log.paxos.LogBase;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Position;
import io.registrar.log.replica.ReplicaStatus;
import io.registrar.spi.MembershipAdmin.Health;
import io.registrar.spi.MembershipAdmin.MemberReport;
import io.registrar.spi.MembershipAdmin.Role;
import io.registrar.spi.MembershipAdmin.State;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntPredicate;

/**
 * Reports the voters and learners and their health. A member's last known position outlives its
 * process, so liveness is judged by the time of its last message instead.
 */
final class MemberReports {
  /** How many positions may be chosen between two status messages of a healthy member. */
  private static final long MAX_HEALTHY_LAG = 5_000;

  private static final long QUERY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final LogMember log;
  private final Function<MemberId, Optional<String>> masters;

  /** The chosen position at each of the last seconds, oldest first. Used by {@link #tick} only. */
  private final Deque<Position> recent = new ArrayDeque<>();

  /** Chosen so long ago that every working member has stored it. */
  private volatile Position overdue = Position.ZERO;

  /**
   * @param masters looks up the address of a member's master
   */
  MemberReports(LogMember log, Function<MemberId, Optional<String>> masters) {
    this.log = log;
    this.masters = masters;
  }

  /** Called each second, by one thread. */
  void tick() {
    recent.addLast(log.status().chosen());
    if (recent.size() > log.peers().silence().toSeconds()) {
      overdue = recent.removeFirst();
    }
  }

  /** The last observed position of each incarnation, including those that no longer exist. */
  Map<Member, Position> peers() {
    try {
      return log.peers().positions(QUERY_TIMEOUT_NANOS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Map.of();
    }
  }

  /** The position of the process that has this id now, and not of a removed one that had it. */
  Optional<Position> positionOfRunning(MemberId id) {
    ReplicaStatus status = log.status();
    return peers().entrySet().stream()
        .filter(peer -> peer.getKey().id().equals(id))
        .filter(
            peer -> status.base().filter(base -> isAlive(peer.getKey(), base, status)).isPresent())
        .map(Map.Entry::getValue)
        .findFirst();
  }

  /**
   * Finds the member that is to lead next.
   *
   * @param candidate a member id, or the address of its master
   * @param refuses whether the master of the member with this id would refuse to lead
   * @throws UnavailableException if no such member can lead now; the message lists those that can
   */
  MemberReport successor(String candidate, IntPredicate refuses) throws UnavailableException {
    List<MemberReport> all = list();
    if (all.stream().anyMatch(it -> it.role() == Role.COORDINATOR && isNamed(it, candidate))) {
      throw new UnavailableException("'" + candidate + "' leads already");
    }
    if (all.stream().anyMatch(it -> refuses.test(it.id()) && isNamed(it, candidate))) {
      throw new UnavailableException(
          "'" + candidate + "' is not in order, or never leads; 'registrar status' shows why");
    }
    List<MemberReport> ready = ready(all, refuses);
    return ready.stream()
        .filter(member -> isNamed(member, candidate))
        .findFirst()
        .orElseThrow(
            () ->
                new UnavailableException(
                    "'"
                        + candidate
                        + "' cannot lead next; "
                        + (ready.isEmpty()
                            ? "no other master stands by"
                            : "these can: "
                                + ready.stream()
                                    .map(it -> it.id() + " (" + it.master().orElse("") + ")")
                                    .collect(joining(", ")))));
  }

  /**
   * The member that has stored most and can lead next; empty if none can, or if the healthy voters
   * would be no majority without this one.
   */
  Optional<MemberReport> fastestSuccessor(IntPredicate refuses) {
    List<MemberReport> all = list();
    if (!othersHaveMajority(all)) {
      return Optional.empty();
    }
    return ready(all, refuses).stream().max(Comparator.comparing(it -> it.position().orElse(0)));
  }

  /** Whether the others could go on without this member. A master need not have an address. */
  boolean othersCouldLead(IntPredicate refuses) {
    List<MemberReport> all = list();
    return othersHaveMajority(all)
        && all.stream().anyMatch(member -> isHealthyPeer(member) && !refuses.test(member.id()));
  }

  private boolean othersHaveMajority(List<MemberReport> all) {
    long voters = all.stream().filter(member -> member.role() != Role.LEARNER).count();
    return all.stream().filter(this::isHealthyPeer).count() > voters / 2;
  }

  private List<MemberReport> ready(List<MemberReport> all, IntPredicate refuses) {
    return all.stream()
        .filter(this::isHealthyPeer)
        .filter(member -> member.master().isPresent() && !refuses.test(member.id()))
        .toList();
  }

  private boolean isHealthyPeer(MemberReport member) {
    return member.role() != Role.LEARNER
        && member.id() != log.status().member().id().value()
        && log.peers().answers(new MemberId(member.id()))
        && member.health().filter(now -> now.state() == State.HEALTHY).isPresent();
  }

  private static boolean isNamed(MemberReport member, String candidate) {
    String address = member.master().orElse("");
    String asked = candidate.endsWith("/") ? candidate.replaceFirst("/+$", "") : candidate;
    return asked.equals(String.valueOf(member.id()))
        || asked.equals(address)
        || asked.equals(address.replaceFirst("^[a-z]+://", ""));
  }

  /** The voters and learners, without removed members. */
  List<MemberReport> list() {
    return list(peers());
  }

  /** The same, given the position of each incarnation. */
  List<MemberReport> list(Map<Member, Position> peers) {
    ReplicaStatus status = log.status();
    SortedSet<MemberId> ids = new TreeSet<>(log.peers().known());
    status.base().ifPresent(base -> ids.addAll(base.membership().voters().keySet()));
    ids.add(status.member().id());
    List<MemberReport> reports = new ArrayList<>();
    for (MemberId id : ids) {
      long position =
          peers.entrySet().stream()
              .filter(peer -> peer.getKey().id().equals(id))
              .mapToLong(peer -> peer.getValue().value())
              .max()
              .orElse(0);
      reports.add(
          new MemberReport(
              id.value(),
              role(id, status),
              log.peers().addresses().find(id).map(MemberAddress::write),
              position == 0 ? OptionalLong.empty() : OptionalLong.of(position),
              status.base().map(base -> health(id, base, status, peers)),
              masters.apply(id)));
    }
    return reports;
  }

  private static Role role(MemberId id, ReplicaStatus status) {
    if (status.base().flatMap(base -> base.membership().at(id)).isEmpty()) {
      return Role.LEARNER;
    }
    boolean coordinates =
        id.equals(status.member().id()) && status.role() == ReplicaStatus.Role.COORDINATOR;
    return coordinates ? Role.COORDINATOR : Role.VOTER;
  }

  /**
   * The health of the voting incarnation. Another process with the same id and a new disk is still
   * a learner, so the vote is missing until that process becomes a voter.
   */
  private Health health(
      MemberId id, LogBase base, ReplicaStatus status, Map<Member, Position> peers) {
    Optional<Member> voter = base.membership().at(id);
    Optional<Duration> heard = sinceHeard(id, base, status, peers);
    Position end =
        voter.map(it -> peers.getOrDefault(it, Position.ZERO)).orElseGet(() -> furthest(id, peers));
    long lag = Math.max(0, status.chosen().value() - end.value());
    if (heard.isEmpty() || heard.get().compareTo(log.peers().silence()) > 0) {
      return new Health(State.SILENT, heard, lag);
    }
    boolean votes = voter.isPresent() && isAlive(voter.get(), base, status);
    // A small lag is not enough: a member with a full disk responds but stores nothing.
    boolean outrun = id.equals(status.member().id()) && log.diskStaysBehind();
    boolean keepsPace =
        lag <= MAX_HEALTHY_LAG && !overdue.isAfter(end) && !outrun && (votes || voter.isEmpty());
    return new Health(keepsPace ? State.HEALTHY : State.BEHIND, heard, lag);
  }

  private static Position furthest(MemberId id, Map<Member, Position> peers) {
    return peers.entrySet().stream()
        .filter(peer -> peer.getKey().id().equals(id))
        .map(Map.Entry::getValue)
        .reduce(Position.ZERO, (a, b) -> a.isAfter(b) ? a : b);
  }

  /** The time since the last message from any process with this id. */
  private Optional<Duration> sinceHeard(
      MemberId id, LogBase base, ReplicaStatus status, Map<Member, Position> peers) {
    if (id.equals(status.member().id())) {
      return status.hasEnded() ? Optional.empty() : Optional.of(Duration.ZERO);
    }
    return peers.keySet().stream()
        .filter(peer -> peer.id().equals(id))
        .flatMap(peer -> log.peers().sinceHeard(base.ensemble(), peer).stream())
        .min(Duration::compareTo);
  }

  private boolean isAlive(Member voter, LogBase base, ReplicaStatus status) {
    return voter.equals(status.member())
        || log.peers()
            .sinceHeard(base.ensemble(), voter)
            .filter(since -> since.compareTo(log.peers().silence()) <= 0)
            .isPresent();
  }
}
