package io.registrar.log.internal.consensus.membership;

import io.registrar.log.internal.consensus.message.Envelope;
import io.registrar.log.internal.consensus.message.Message;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.internal.consensus.step.VoterDisks;
import io.registrar.log.internal.consensus.step.VoterDisks.Finding;
import io.registrar.log.internal.consensus.step.VoterDisks.Loss;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Membership;
import io.registrar.log.paxos.Position;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether new disks rule out a majority. The protocol does not depend on the answer, but
 * an operator who acts on a wrong one can get two leaders.
 *
 * <ol>
 *   <li>The newest membership that any peer has shown counts, even if that peer is gone again.
 *   <li>A voter's disk is new if a recent status with its id shows no vote, and the incarnation
 *       that the membership names is silent.
 *   <li>A replica that is not named may be a duplicate, which never hears its original. So it
 *       judges only once it has caught up and hears all voters, and leaves the last word to those
 *       that have their disks.
 *   <li>A member that is not heard may know a newer membership, so the finding names it.
 *   <li>A finding must stay the same for {@value #PATIENCE} silence timeouts, with no sign of a
 *       leader, and no member that has gone on to another log.
 * </ol>
 */
public final class DiskCensus {
  private static final int PATIENCE = 3;

  private final ReplicaContext context;
  private final RecentStatuses statuses;

  /** The configured ids that no known membership has named. This set only shrinks. */
  private final SortedSet<MemberId> strangers;

  /** The membership of rule 1; null until one is shown. */
  private @Nullable Membership newest;

  /** The highest position that any member has shown to be chosen. */
  private Position furthest = Position.ZERO;

  private Optional<Loss> suspected = Optional.empty();

  /** The tick from which the wait of rule 5 counts. */
  private long suspectedSince;

  public DiskCensus(ReplicaContext context) {
    this.context = context;
    this.statuses = new RecentStatuses(context);
    this.strangers = new TreeSet<>(context.config.members());
  }

  public void onMessage(Envelope e) {
    if (e.message() instanceof Message.Status status) {
      statuses.add(status, e);
      if (context.ensemble().equals(e.ensemble())) {
        status.membership().ifPresent(this::note);
        note(status.chosen());
      }
    } else if (e.message() instanceof Message.Heartbeat heartbeat) {
      note(heartbeat.chosen());
      // A leader that has lost its quorum still sends heartbeats, but asks for no lease.
      if (heartbeat.lease() == Message.Heartbeat.Lease.ASKED) {
        suspected = Optional.empty();
      }
    }
  }

  /** A member with another log may be the survivor, which an operator has already recovered. */
  public void onForeign(Envelope e) {
    if (newest == null || newest.at(e.from().id()).isPresent()) {
      suspected = Optional.empty();
    }
  }

  public void tick() {
    statuses.tick();
    if (context.log.exists()) {
      context.log.rules().previousMembership().ifPresent(this::note);
      note(context.log.membership());
    }
    Optional<Loss> found = find();
    if (!found.equals(suspected)) {
      suspected = found;
      suspectedSince = context.now();
    }
  }

  public VoterDisks disks() {
    boolean lasts = context.now() - suspectedSince >= (long) PATIENCE * context.timing().silence();
    Optional<Loss> loss = lasts ? suspected : Optional.empty();
    return newest == null
        ? new VoterDisks(List.of(), List.of(), loss)
        : new VoterDisks(kept(newest), renewed(newest), loss);
  }

  private void note(Membership membership) {
    strangers.removeAll(membership.voters().keySet());
    if (newest == null || membership.since().isAfter(newest.since())) {
      newest = membership;
    }
  }

  private void note(Position chosen) {
    if (chosen.isAfter(furthest)) {
      furthest = chosen;
      suspected = Optional.empty();
    }
  }

  private Optional<Loss> find() {
    if (statuses.isFull()) {
      return Optional.empty();
    }
    return statuses.anyHasLog()
        ? Optional.ofNullable(newest).flatMap(this::lossOfMajority)
        : lossOfEveryLog();
  }

  private Optional<Loss> lossOfEveryLog() {
    SortedSet<MemberId> ids = new TreeSet<>(context.config.members());
    if (newest != null) {
      ids.addAll(newest.voters().keySet());
    }
    List<MemberId> all = List.copyOf(ids);
    return statuses.anyKnowsOfLog() && all.stream().allMatch(statuses::has)
        ? Optional.of(new Loss(Finding.EVERY_LOG_LOST, all, all, List.of()))
        : Optional.empty();
  }

  private Optional<Loss> lossOfMajority(Membership membership) {
    List<MemberId> renewed = renewed(membership);
    int bearable = membership.voters().size() - membership.quorum();
    if (renewed.size() <= bearable) {
      return Optional.empty();
    }
    List<MemberId> voters = List.copyOf(membership.voters().keySet());
    List<MemberId> kept = kept(membership);
    List<MemberId> unheard =
        voters.stream().filter(id -> !kept.contains(id) && !renewed.contains(id)).toList();
    boolean caughtUp = context.log.exists() && !furthest.isAfter(context.log.chosen());
    if (!membership.names(context.self) && !(caughtUp && unheard.isEmpty())) {
      return Optional.empty();
    }
    List<MemberId> unknown = strangers.stream().filter(id -> !statuses.has(id)).toList();
    if (!unknown.isEmpty()) {
      return Optional.of(new Loss(Finding.STRANGERS_UNHEARD, voters, renewed, unknown));
    }
    if (!membership.names(context.self) && !kept.isEmpty()) {
      return Optional.of(new Loss(Finding.UNCONFIRMED, voters, renewed, kept));
    }
    Finding finding = unheard.isEmpty() ? Finding.MAJORITY_LOST : Finding.VOTERS_UNHEARD;
    return Optional.of(new Loss(finding, voters, renewed, unheard));
  }

  private List<MemberId> kept(Membership membership) {
    return membership.members().stream().filter(statuses::has).map(Member::id).toList();
  }

  private List<MemberId> renewed(Membership membership) {
    return membership.members().stream()
        .filter(voter -> !statuses.has(voter) && statuses.hasNonVoter(voter.id()))
        .map(Member::id)
        .toList();
  }
}
