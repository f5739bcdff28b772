package io.registrar.log.internal.runtime.monitor;

import static java.util.stream.Collectors.joining;

import io.registrar.log.internal.consensus.step.VoterDisks;
import io.registrar.log.internal.transport.PeerState;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.replica.ReplicaStatus;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * While too few members are reachable, periodically logs which are connected, which are missing,
 * and their addresses. If new disks rule out a majority, it logs the ways out instead. Nothing else
 * would explain why there is no leader. Used by one thread.
 */
public final class MajorityMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(MajorityMonitor.class);

  /** The delay of the first warning, so that masters started one after another log none. */
  private static final long FIRST_NANOS = Duration.ofSeconds(10).toNanos();

  private static final long REPEAT_NANOS = Duration.ofSeconds(30).toNanos();

  private final MemberId self;
  private final Function<MemberId, String> describeMissing;
  private final UnaryOperator<String> spelling;
  private long warnAt;
  private boolean warned;
  private Optional<VoterDisks.Loss> lastLoss = Optional.empty();

  MajorityMonitor(
      MemberId self,
      Function<MemberId, String> describeMissing,
      UnaryOperator<String> spelling,
      long now) {
    this.self = self;
    this.describeMissing = describeMissing;
    this.spelling = spelling;
    this.warnAt = now + FIRST_NANOS;
  }

  /**
   * @param cause a known cause with its remedy, which takes the place of the guesses
   */
  void check(Search search, VoterDisks disks, Optional<String> cause, long now) {
    boolean due = now - warnAt >= 0;
    long usable = search.answering().stream().filter(id -> !disks.renewed().contains(id)).count();
    if (disks.loss().isPresent()) {
      if (due || !disks.loss().equals(lastLoss)) {
        String advice = LossAdvice.of(disks.loss().get(), spelling);
        warn("member " + self.value() + " finds no leader, and " + advice, now);
      }
    } else if (usable >= search.needed()) {
      // A connection comes before the status that tells which disk is behind it.
      if (warned && disks.kept().size() >= search.needed()) {
        LOG.info("enough members of the log are reachable again: {}", names(search.answering()));
        warned = false;
      }
      warnAt = now + FIRST_NANOS;
    } else if (due && !search.missing().isEmpty()) {
      warn(describe(search, disks) + cause.map(it -> "Also, " + it).orElseGet(this::guesses), now);
    }
    lastLoss = disks.loss();
  }

  private void warn(String warning, long now) {
    warned = true;
    warnAt = now + REPEAT_NANOS;
    LOG.warn(warning);
  }

  private String describe(Search search, VoterDisks disks) {
    return "member "
        + self.value()
        + " reaches too few members of the log, so that no master can lead: "
        + search.needed()
        + " of "
        + search.all().size()
        + " are needed; reachable: "
        + names(search.answering())
        + (disks.renewed().isEmpty() ? "." : "; but " + LossAdvice.withoutVote(disks.renewed()))
        + " Unreachable: "
        + search.missing().stream().map(describeMissing).collect(joining("; "))
        + ". Start those that are down. ";
  }

  private String guesses() {
    return "If one runs, check the firewalls, and where it listens ("
        + spelling.apply("log_listen")
        + "). If one has moved, run 'registrar member move ID@HOST:PORT' at this master, or"
        + " restart it with the new "
        + spelling.apply("log_members");
  }

  private static String names(SortedSet<MemberId> members) {
    return members.isEmpty()
        ? "none"
        : members.stream().map(id -> String.valueOf(id.value())).collect(joining(", "));
  }

  /**
   * The required and the reachable members.
   *
   * @param needed how many must be reachable: a majority, or all before bootstrap
   * @param answering the connected members, including this one
   */
  record Search(SortedSet<MemberId> all, int needed, SortedSet<MemberId> answering) {
    static Search of(
        ReplicaStatus status, SortedSet<MemberId> configured, Map<MemberId, PeerState> peers) {
      SortedSet<MemberId> all =
          new TreeSet<>(
              status.base().map(base -> base.membership().voters().keySet()).orElse(configured));
      int needed = status.base().map(base -> base.membership().quorum()).orElse(all.size());
      SortedSet<MemberId> answering = new TreeSet<>(all);
      answering.removeIf(
          id -> {
            PeerState state = peers.get(id);
            boolean reached = state != null && state.reach() != PeerState.Reach.NONE;
            return !reached && !id.equals(status.member().id());
          });
      return new Search(all, needed, answering);
    }

    SortedSet<MemberId> missing() {
      SortedSet<MemberId> missing = new TreeSet<>(all);
      missing.removeAll(answering);
      return missing;
    }
  }
}
