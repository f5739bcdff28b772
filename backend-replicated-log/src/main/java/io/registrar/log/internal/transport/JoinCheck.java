package io.registrar.log.internal.transport;

import io.registrar.log.internal.port.AddressBook;
import io.registrar.log.internal.transport.socket.ConnectionRejectedException;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Lets a member without a log join only the cluster that its own options name. Thread-safe.
 *
 * <ol>
 *   <li>Two members that both have a log are never refused here. Nor is a member of the log that
 *       this one has lost and remembers, since the protocol lets it join no other.
 *   <li>Otherwise two registry names must be equal, whoever has dialed. A member with a log checks
 *       this too, so that a stranger neither displaces a connection nor leaves its addresses.
 *   <li>A member without a log refuses a caller if both know addresses of other members than this
 *       one, and all of those differ. Its own address is no evidence: the caller has just dialed
 *       it. One that agrees is enough, or emptied members with partly stale lists would shut out
 *       the voters and found a second log.
 *   <li>Rule 3 spares the very process that has answered this member's own dial. Members that reach
 *       each other through tunnels have no address in common.
 * </ol>
 */
final class JoinCheck {
  private final ClusterIdentity affiliation;
  private final Supplier<PeerIdentity> self;
  private final AddressBook book;
  private final AddressComparison comparison;
  private final ClusterWarnings warnings;

  /** Who last answered a dial while this member had no log (rule 4). */
  private final Map<MemberId, Member> answered = new ConcurrentHashMap<>();

  JoinCheck(
      ClusterIdentity affiliation,
      Supplier<PeerIdentity> self,
      AddressBook book,
      AddressComparison comparison,
      ClusterWarnings warnings) {
    this.affiliation = affiliation;
    this.self = self;
    this.book = book;
    this.comparison = comparison;
    this.warnings = warnings;
  }

  /** A member that has lost its log gives no name, so that its peers keep rule 1 as well. */
  Hello hello(Map<MemberId, InetSocketAddress> addresses) {
    PeerIdentity me = self.get();
    boolean lost = me.ensemble().isEmpty() && affiliation.remembered().isPresent();
    return new Hello(me, addresses, lost ? Optional.empty() : affiliation.registry());
  }

  /** Checks a caller, before its addresses are learnt. May wait for look-ups. */
  void checkCaller(Hello caller, InetAddress from) throws ConnectionRejectedException {
    PeerIdentity me = self.get();
    Member member = caller.who().member();
    checkName(me, caller, from);
    if (isNewTo(me, caller) && !member.equals(answered.get(member.id()))) {
      Map<MemberId, InetSocketAddress> ours = book.all();
      ours.remove(me.member().id());
      ours.keySet().retainAll(caller.addresses().keySet());
      List<AddressComparison.Pair> pairs =
          caller.addresses().entrySet().stream()
              .filter(it -> !AddressBook.isWildcard(it.getValue()))
              .flatMap(
                  it ->
                      Optional.ofNullable(ours.get(it.getKey())).stream()
                          .map(known -> new AddressComparison.Pair(known, it.getValue())))
              .toList();
      if (!pairs.isEmpty() && comparison.allDiffer(pairs)) {
        throw warnings.otherAddresses(caller, from, ours);
      }
    }
    warnings.accepted(caller, me);
  }

  /** Checks who has answered a dial. Its address is one that this member was told to use. */
  void checkAnswer(Hello answer, InetAddress at) throws ConnectionRejectedException {
    PeerIdentity me = self.get();
    checkName(me, answer, at);
    if (me.ensemble().isEmpty()) {
      answered.put(answer.who().member().id(), answer.who().member());
    }
    warnings.accepted(answer, me);
  }

  private void checkName(PeerIdentity me, Hello peer, InetAddress at)
      throws ConnectionRejectedException {
    boolean oneIsNew = isNewTo(me, peer) || peer.who().ensemble().isEmpty();
    if (oneIsNew && peer.namesAnotherThan(affiliation.registry())) {
      throw warnings.otherName(peer, at, me);
    }
  }

  private boolean isNewTo(PeerIdentity me, Hello peer) {
    return me.ensemble().isEmpty()
        && (affiliation.remembered().isEmpty()
            || !affiliation.remembered().equals(peer.who().ensemble()));
  }
}
