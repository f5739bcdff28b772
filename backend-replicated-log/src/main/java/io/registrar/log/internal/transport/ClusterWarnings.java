package io.registrar.log.internal.transport;

import static java.util.stream.Collectors.joining;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.log.internal.port.MemberAddress;
import io.registrar.log.internal.transport.socket.ConnectionRejectedException;
import io.registrar.log.internal.transport.socket.NetworkOptions;
import io.registrar.log.internal.transport.socket.RejectReason;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Words what {@link JoinCheck} finds, and keeps it while it holds. A refusal is also sent to the
 * peer, so its text names both members. Thread-safe.
 */
final class ClusterWarnings {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterWarnings.class);
  private static final int MAX_REFUSALS = 16;

  private record Refusal(String text, long nanos) {}

  private final NetworkOptions options;
  private final Optional<String> registry;

  @GuardedBy("this")
  private final Map<Member, Refusal> refusals = new LinkedHashMap<>();

  /** The warning for each member of this log whose last hello had another name. */
  @GuardedBy("this")
  private final Map<MemberId, String> misnamed = new TreeMap<>();

  ClusterWarnings(NetworkOptions options, Optional<String> registry) {
    this.options = options;
    this.registry = registry;
  }

  ConnectionRejectedException otherAddresses(
      Hello caller, InetAddress from, Map<MemberId, InetSocketAddress> ours) {
    return refuse(
        caller,
        """
        member %1$s has no log yet, and refuses member %2$s, which calls from %3$s, because their \
        lists of members agree in no address. If both belong to one cluster, correct %4$s of member \
        %1$s and restart it. Otherwise the caller's cluster still dials an address that it has given \
        up: replace, move or remove its member there. Member %1$s knows %5$s, and the caller %6$s"""
            .formatted(
                options.self().value(),
                caller.who().member().id().value(),
                from.getHostAddress(),
                options.spelling().apply("log_members"),
                list(ours, ours.keySet()),
                list(caller.addresses(), ours.keySet())));
  }

  ConnectionRejectedException otherName(Hello peer, InetAddress at, PeerIdentity me) {
    MemberId other = peer.who().member().id();
    return refuse(
        peer,
        """
        member %s of the registry '%s' refuses member %s at %s, whose registry is '%s', because \
        member %s has no log yet and joins only its own registry. If both belong to one cluster, \
        give them the same %s. Otherwise one cluster dials an address of the other: correct its %s, \
        and replace, move or remove a member that has given up that address"""
            .formatted(
                options.self().value(),
                registry.orElseThrow(),
                other.value(),
                at.getHostAddress(),
                peer.registry().orElseThrow(),
                (me.ensemble().isEmpty() ? options.self() : other).value(),
                options.spelling().apply("registry_name"),
                options.spelling().apply("log_members")));
  }

  synchronized void accepted(Hello peer, PeerIdentity me) {
    MemberId id = peer.who().member().id();
    refusals.remove(peer.who().member());
    if (peer.who().isForeignTo(me)) {
      return;
    }
    if (!peer.namesAnotherThan(registry)) {
      misnamed.remove(id);
      return;
    }
    String warning =
        printable(
            """
            member %s calls the registry '%s', but member %s of the same log calls it '%s'. A new \
            disk joins only members of its own name, so give all the same %s: see "Members with \
            different names" in docs/planned-changes.md"""
                .formatted(
                    options.self().value(),
                    registry.orElseThrow(),
                    id.value(),
                    peer.registry().orElseThrow(),
                    options.spelling().apply("registry_name")));
    if (!warning.equals(misnamed.put(id, warning))) {
      LOG.warn(warning);
    }
  }

  /** A refusal holds until a peer that still ran would have dialed again, with time to spare. */
  synchronized List<String> current(Predicate<MemberId> connected, long now) {
    long holds = options.timing().longestRetry().plus(options.timing().hello()).toNanos() * 2;
    return Stream.concat(
            refusals.values().stream().filter(it -> now - it.nanos < holds).map(Refusal::text),
            misnamed.entrySet().stream()
                .filter(it -> connected.test(it.getKey()))
                .map(Map.Entry::getValue))
        .distinct()
        .toList();
  }

  private synchronized ConnectionRejectedException refuse(Hello peer, String why) {
    Refusal refusal = new Refusal(printable(why), System.nanoTime());
    refusals.put(peer.who().member(), refusal);
    if (refusals.size() > MAX_REFUSALS) {
      refusals.remove(refusals.keySet().iterator().next());
    }
    return new ConnectionRejectedException(RejectReason.OTHER_CLUSTER, refusal.text);
  }

  private static String list(Map<MemberId, InetSocketAddress> addresses, Set<MemberId> shown) {
    return new TreeMap<>(addresses)
        .entrySet().stream()
            .filter(it -> shown.contains(it.getKey()))
            .map(it -> it.getKey().value() + "@" + MemberAddress.write(it.getValue()))
            .collect(joining(","));
  }

  /** Names and hosts come from the peer. */
  private static String printable(String text) {
    return text.replaceAll("\\P{Print}", "?");
  }
}
