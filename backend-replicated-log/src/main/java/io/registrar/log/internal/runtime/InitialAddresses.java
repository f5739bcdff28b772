package io.registrar.log.internal.runtime;

import io.registrar.log.internal.port.AddressBook;
import io.registrar.log.internal.port.MemberAddress;
import io.registrar.log.internal.runtime.offline.EnsembleFile;
import io.registrar.log.node.LogOptions;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Membership;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Fills the address book at startup from the flags and the ensemble file. A flag that has changed
 * since the last start takes precedence; an unchanged flag yields to addresses learned since.
 */
final class InitialAddresses {
  private final LogOptions options;
  private final EnsembleFile memory;
  private final AddressBook book;

  InitialAddresses(LogOptions options, EnsembleFile memory, AddressBook book) {
    this.options = options;
    this.memory = memory;
    this.book = book;
  }

  /**
   * The members to contact at first. Flags may still name many that were removed, so the saved
   * voters come first. Without any, the list is never cut, because a new log could begin with it.
   */
  static SortedSet<MemberId> members(LogOptions options, EnsembleFile memory) {
    return Stream.of(
            Set.of(options.self()),
            memory.members().keySet(),
            new TreeSet<>(options.members().keySet()).descendingSet())
        .flatMap(Set::stream)
        .distinct()
        .limit(memory.members().isEmpty() ? Long.MAX_VALUE : Membership.MOST)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Loads the saved addresses and the other members' configured ones. Call before listening. */
  void recall() {
    book.setMembers(List.copyOf(members(options, memory)));
    memory.members().forEach((id, dated) -> dated.ifPresent(it -> book.merge(id, it)));
    Map<MemberId, InetSocketAddress> given = new TreeMap<>(options.members());
    // A port that is not known yet is learned from the member itself.
    given.values().removeIf(address -> address.getPort() == 0 || AddressBook.isWildcard(address));
    given.remove(options.self());
    given.forEach(
        (id, address) -> {
          if (!memory.wasConfigured(id, address) || book.find(id).isEmpty()) {
            book.put(id, address);
          }
        });
    memory.recordConfigured(given);
  }

  /**
   * Advertises this member's configured address once it is listening, with the bound port in place
   * of port 0. A wildcard address is not advertised; the others then rely on their flags or on
   * {@code registrar member move}.
   */
  void listensAt(InetSocketAddress bound) {
    MemberId self = options.self();
    InetSocketAddress listen = withPort(options.listen().orElse(bound), bound);
    InetSocketAddress named =
        Optional.ofNullable(options.members().get(self))
            .map(listed -> withPort(listed, bound))
            .orElse(listen);
    boolean isNew = !memory.wasConfigured(self, named) || book.find(self).isEmpty();
    if (!isNew && hasMoved(listen)) {
      book.announce(self, listen);
    } else if (isNew && !AddressBook.isWildcard(named)) {
      book.announce(self, named);
    }
    memory.recordConfigured(self, named, listen);
  }

  /**
   * Whether this member advertised its previous listening address and now listens elsewhere,
   * although its configured member list is unchanged. A member that advertised a different address
   * has not moved.
   */
  private boolean hasMoved(InetSocketAddress listen) {
    Optional<String> before = memory.listenedBefore().map(MemberAddress::write);
    return before.isPresent()
        && before.equals(book.find(options.self()).map(MemberAddress::write))
        && !before.get().equals(MemberAddress.write(listen))
        && !AddressBook.isWildcard(listen);
  }

  private static InetSocketAddress withPort(InetSocketAddress named, InetSocketAddress bound) {
    return InetSocketAddress.createUnresolved(
        named.getHostString(), named.getPort() == 0 ? bound.getPort() : named.getPort());
  }
}
