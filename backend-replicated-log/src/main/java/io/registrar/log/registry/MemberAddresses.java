package io.registrar.log.registry;

import static java.util.stream.Collectors.joining;

import io.registrar.log.internal.port.AddressBook;
import io.registrar.log.internal.port.LogMember;
import io.registrar.log.internal.port.MemberAddress;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Membership;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.UnavailableException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Validates member addresses, and builds the flags for a new or moved member, with placeholders
 * where no reachable address is known.
 */
final class MemberAddresses {
  private final LogMember log;
  private final OptionSpelling spelling;

  MemberAddresses(LogMember log, OptionSpelling spelling) {
    this.log = log;
    this.spelling = spelling;
  }

  /**
   * Parses an address to be advertised to other members.
   *
   * @throws IllegalArgumentException if it is malformed, a wildcard, or has no port
   */
  static InetSocketAddress requireUsable(MemberId member, String address) {
    InetSocketAddress endpoint = MemberAddress.read(address);
    if (AddressBook.isWildcard(endpoint)) {
      throw new IllegalArgumentException(
          address
              + " is a wildcard address; give the address at which the others reach member "
              + member.value());
    }
    if (endpoint.getPort() == 0) {
      throw new IllegalArgumentException(
          address + " has no port; give the one at which member " + member.value() + " listens");
    }
    return endpoint;
  }

  /**
   * Rejects an address from which a new member could not reach the existing voters.
   *
   * @throws UnavailableException naming the unreachable voter and the remedy
   */
  void requireReachableFrom(MemberId member, InetSocketAddress endpoint, Membership membership)
      throws UnavailableException {
    for (MemberId voter : membership.voters().keySet()) {
      Optional<InetSocketAddress> known = log.peers().addresses().find(voter);
      if (isRemote(endpoint) && known.filter(MemberAddresses::isLoopback).isPresent()) {
        throw new UnavailableException(
            "member "
                + voter.value()
                + " listens at "
                + MemberAddress.write(known.get())
                + ", a loopback address, but member "
                + member.value()
                + " would be on another machine; start member "
                + voter.value()
                + " again with "
                + spelling.of("log_listen")
                + "=ADDRESS:PORT first");
      }
    }
  }

  /** The flags for a member at this address. Programs read them, so their spelling is fixed. */
  String flags(MemberId member, InetSocketAddress endpoint, Collection<MemberId> voters) {
    Map<MemberId, String> members = new TreeMap<>();
    for (MemberId voter : voters) {
      members.put(voter, addressOrPlaceholder(voter, log.peers().addresses().find(voter)));
    }
    String own = MemberAddress.write(endpoint);
    members.put(member, own);
    return "--log_replica_id="
        + member.value()
        + " --log_listen="
        + own
        + " --log_members="
        + members.entrySet().stream()
            .map(each -> each.getKey().value() + "@" + each.getValue())
            .collect(joining(","));
  }

  /** The voter's address, or a placeholder if it is unknown or a wildcard. */
  private String addressOrPlaceholder(MemberId voter, Optional<InetSocketAddress> known) {
    Optional<InetSocketAddress> usable = known.filter(it -> !AddressBook.isWildcard(it));
    if (usable.isPresent()) {
      return MemberAddress.write(usable.get());
    }
    boolean isSelf = voter.equals(log.status().member().id());
    return known
        .or(() -> isSelf ? log.peers().listening() : Optional.empty())
        .map(it -> "HOST:" + it.getPort())
        .orElse("HOST:PORT");
  }

  /** True only if certain: a host name may resolve to this machine. */
  private static boolean isRemote(InetSocketAddress address) {
    String host = address.getHostString();
    return (host.matches("[0-9.]+") || host.contains(":")) && !isLoopback(address);
  }

  private static boolean isLoopback(InetSocketAddress address) {
    String host = address.getHostString();
    return host.equals("localhost") || host.startsWith("127.") || host.equals("::1");
  }
}
