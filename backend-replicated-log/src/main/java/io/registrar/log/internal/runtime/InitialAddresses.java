package io.registrar.log.internal.runtime;

import io.registrar.log.internal.port.AddressBook;
import io.registrar.log.internal.port.MemberAddress;
import io.registrar.log.node.LogOptions;
import io.registrar.log.paxos.MemberId;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a member knows at its start of where everybody is. Its flags name addresses, and so does its
 * memory: flags that have changed since the last start are the operator's latest word, and those
 * that have not are older than what was learned since.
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

  /** Before it listens: what was known, and what the flags say of the others. */
  void recall() {
    memory.members().forEach((id, word) -> word.ifPresent(it -> book.hear(id, it)));
    Map<MemberId, InetSocketAddress> given = new TreeMap<>(options.members());
    // A port that is not known yet is learned from the member itself.
    given.values().removeIf(address -> address.getPort() == 0 || AddressBook.isEverywhere(address));
    given.remove(options.self());
    given.forEach(
        (id, address) -> {
          if (!memory.wasGiven(id, address) || book.find(id).isEmpty()) {
            book.put(id, address);
          }
        });
    memory.give(given);
  }

  /**
   * From now on it listens, and the others are told where: as its operator named it, with a port
   * that is. Where that is every address of this machine, nobody is told; they know it by the
   * address that they were given, or by {@code registrar member move}.
   */
  void listensAt(InetSocketAddress bound) {
    MemberId self = options.self();
    InetSocketAddress listen = withPort(options.listen().orElse(bound), bound);
    InetSocketAddress named =
        Optional.ofNullable(options.members().get(self))
            .map(listed -> withPort(listed, bound))
            .orElse(listen);
    boolean isNew = !memory.wasGiven(self, named) || book.find(self).isEmpty();
    if (!isNew && hasMoved(listen)) {
      book.say(self, listen);
    } else if (isNew && !AddressBook.isEverywhere(named)) {
      book.say(self, named);
    }
    memory.give(self, named, listen);
  }

  /**
   * Whether it was known where it listened, and listens elsewhere now, while the list in its flags
   * has stayed as it was. One that is reached by another address than that is still where it was.
   */
  private boolean hasMoved(InetSocketAddress listen) {
    Optional<String> before = memory.listenedBefore().map(MemberAddress::write);
    return before.isPresent()
        && before.equals(book.find(options.self()).map(MemberAddress::write))
        && !before.get().equals(MemberAddress.write(listen))
        && !AddressBook.isEverywhere(listen);
  }

  private static InetSocketAddress withPort(InetSocketAddress named, InetSocketAddress bound) {
    return InetSocketAddress.createUnresolved(
        named.getHostString(), named.getPort() == 0 ? bound.getPort() : named.getPort());
  }
}
