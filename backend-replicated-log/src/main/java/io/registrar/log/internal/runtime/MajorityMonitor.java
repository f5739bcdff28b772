package io.registrar.log.internal.runtime;

import static java.util.stream.Collectors.joining;

import io.registrar.log.internal.port.MemberAddress;
import io.registrar.log.internal.transport.PeerState;
import io.registrar.log.internal.transport.SocketPeerNetwork;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.replica.ReplicaStatus;
import java.time.Duration;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * While too few members are reachable, periodically logs which are connected, which are missing,
 * and their addresses. Nothing else would explain why there is no leader. Used by one thread.
 */
final class MajorityMonitor implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(MajorityMonitor.class);

  /** The delay of the first warning, so that masters started one after another log none. */
  static final Duration FIRST = Duration.ofSeconds(10);

  private static final long REPEAT_NANOS = Duration.ofSeconds(30).toNanos();

  private final ReplicaLoop loop;
  private final SocketPeerNetwork network;
  private final SortedSet<MemberId> configured;
  private final long first;
  private final String membersOption;
  private long warnAt;
  private boolean warned;

  /**
   * @param configured the members known on opening; used until the replica has a log
   * @param first the delay before the first warning
   */
  MajorityMonitor(
      ReplicaLoop loop,
      SocketPeerNetwork network,
      SortedSet<MemberId> configured,
      Duration first,
      UnaryOperator<String> spelling) {
    this.membersOption = spelling.apply("log_members");
    this.loop = loop;
    this.network = network;
    this.configured = configured;
    this.first = first.toNanos();
    this.warnAt = System.nanoTime() + this.first;
  }

  @Override
  public void run() {
    Search search = Search.of(loop.status(), configured, network.counters().peers());
    long now = System.nanoTime();
    if (search.isEnough()) {
      if (warned) {
        LOG.info("enough members of the log are reachable again: {}", names(search.answering()));
      }
      warned = false;
      warnAt = now + first;
    } else if (now - warnAt >= 0) {
      warned = true;
      warnAt = now + REPEAT_NANOS;
      LOG.warn(describe(search));
    }
  }

  private String describe(Search search) {
    return "member "
        + loop.status().member().id().value()
        + " reaches too few members of the log, so that no master can lead: "
        + search.needed()
        + " of "
        + search.all().size()
        + " are needed; reachable: "
        + names(search.answering())
        + ". Unreachable: "
        + search.missing().stream().map(this::describeMissing).collect(joining("; "))
        + ". If one has moved, run 'registrar member move ID@HOST:PORT' at this master, or"
        + " restart it with the new "
        + membersOption;
  }

  private static String names(SortedSet<MemberId> members) {
    return members.isEmpty()
        ? "none"
        : members.stream().map(id -> String.valueOf(id.value())).collect(joining(", "));
  }

  private String describeMissing(MemberId id) {
    PeerState state = network.counters().peers().get(id);
    return "member "
        + id.value()
        + network.addresses().find(id).map(at -> " at " + MemberAddress.write(at)).orElse("")
        + (state == null
            ? " (its address is not known)"
            : state.failure().map(why -> " (" + why + ")").orElse(""));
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

    boolean isEnough() {
      return answering.size() >= needed;
    }

    SortedSet<MemberId> missing() {
      SortedSet<MemberId> missing = new TreeSet<>(all);
      missing.removeAll(answering);
      return missing;
    }
  }
}
