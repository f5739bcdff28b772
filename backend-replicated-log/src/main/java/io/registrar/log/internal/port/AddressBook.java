package io.registrar.log.internal.port;

import io.registrar.log.paxos.MemberId;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The members' addresses; the latest announcement wins. Thread-safe.
 *
 * <ol>
 *   <li>An {@link #announce announcement} has a timestamp, is gossiped, and is superseded only by a
 *       later one. A member announces its address when its flags change, and an operator does so to
 *       move a member.
 *   <li>An address that is only {@link #put put} is for this process: it comes from possibly stale
 *       flags about other members.
 *   <li>Without timestamps, a peer's report of its own address replaces the known one, but its
 *       reports about others only fill gaps, so stale gossip never overwrites newer addresses.
 *   <li>Wildcard addresses from peers are ignored, because dialing one reaches the local machine.
 *   <li>The log's {@linkplain #setMembers members} and the {@linkplain #setConnected connected}
 *       peers are <i>present</i>. Their addresses always have room, and are sent first. An address
 *       from the flags or an operator has room too. Hearsay about anybody else displaces nothing.
 *   <li>No address is dropped while there is room, because peers would only gossip it back.
 * </ol>
 */
public final class AddressBook {
  /**
   * The size of a full book. A new address that has room by rule 5 frees the entry that mattered
   * longest ago. The book is larger only while more members than this are present.
   */
  public static final int MAX_LEARNED = 64;

  private static final long NO_TIMESTAMP = 0;

  private final Map<MemberId, DatedAddress> known = new ConcurrentHashMap<>();
  private final AddressRanks ranks = new AddressRanks();
  private final List<Runnable> watchers = new CopyOnWriteArrayList<>();

  /**
   * A member's address.
   *
   * @param since the announcement time in epoch milliseconds, raised if necessary to exceed the
   *     previous one; 0 if there is no timestamp
   */
  public record DatedAddress(InetSocketAddress address, long since) {}

  /** Whether this is a wildcard address, which other machines cannot connect to. */
  public static boolean isWildcard(InetSocketAddress address) {
    return address.getHostString().matches("[0:.]+");
  }

  /** Names the log's members as this one knows them: itself, the voters, and then the learners. */
  public synchronized void setMembers(List<MemberId> members) {
    ranks.setMembers(members);
  }

  /** Names the peers that have a connection with this member. */
  public synchronized void setConnected(Set<MemberId> peers) {
    ranks.setConnected(peers);
  }

  /** Whether this is a member of the log, or a connected peer. */
  public synchronized boolean isPresent(MemberId member) {
    return ranks.isPresent(member);
  }

  /** Sets an address, resolved or not, for this process only. */
  public void put(MemberId member, InetSocketAddress address) {
    boolean changed;
    synchronized (this) {
      changed = !isSame(address, known.get(member));
      if (changed) {
        enter(member, new DatedAddress(address, NO_TIMESTAMP), System.currentTimeMillis());
      }
    }
    notifyWatchers(changed);
  }

  /** Announces a member's address, superseding all earlier announcements. */
  public void announce(MemberId member, InetSocketAddress address) {
    boolean changed;
    synchronized (this) {
      DatedAddress before = known.get(member);
      long later = before == null ? 1 : before.since + 1;
      long now = System.currentTimeMillis();
      enter(member, new DatedAddress(address, Math.max(now, later)), now);
      changed = !isSame(address, before);
    }
    notifyWatchers(changed);
  }

  /** Merges a gossiped or stored announcement if it is newer than the known one. */
  public void merge(MemberId member, DatedAddress dated) {
    boolean changed = false;
    synchronized (this) {
      DatedAddress before = known.get(member);
      boolean later = before == null ? hasRoomFor(member) : dated.since > before.since;
      if (later && !isWildcard(dated.address)) {
        enter(member, dated, dated.since);
        changed = !isSame(dated.address, before);
      }
    }
    notifyWatchers(changed);
  }

  private boolean hasRoomFor(MemberId member) {
    return known.size() < MAX_LEARNED || ranks.isPresent(member);
  }

  private void enter(MemberId member, DatedAddress dated, long mattered) {
    int excess = known.size() + (known.containsKey(member) ? 0 : 1) - MAX_LEARNED;
    List<MemberId> displaced =
        known.keySet().stream()
            .filter(it -> !it.equals(member) && !ranks.isPresent(it))
            .sorted(ranks.mostNeededFirst().reversed())
            .limit(Math.max(0, excess))
            .toList();
    displaced.forEach(known::remove);
    displaced.forEach(ranks::forget);
    known.put(member, dated);
    ranks.mattered(member, mattered);
  }

  private void notifyWatchers(boolean changed) {
    if (changed) {
      watchers.forEach(Runnable::run);
    }
  }

  /** The address of a member, if known. */
  public Optional<InetSocketAddress> find(MemberId member) {
    return Optional.ofNullable(known.get(member)).map(DatedAddress::address);
  }

  /** A copy of all known addresses. */
  public Map<MemberId, InetSocketAddress> all() {
    Map<MemberId, InetSocketAddress> all = new TreeMap<>();
    known.forEach((member, dated) -> all.put(member, dated.address));
    return all;
  }

  /** The addresses to send to a peer, the most needed first. */
  public Map<MemberId, InetSocketAddress> mostNeeded() {
    Map<MemberId, InetSocketAddress> addresses = new LinkedHashMap<>();
    ranked().forEach((member, dated) -> addresses.put(member, dated.address));
    return addresses;
  }

  /** Those of {@link #mostNeeded} that have a timestamp, in the same order. */
  public Map<MemberId, DatedAddress> announcements() {
    Map<MemberId, DatedAddress> announced = ranked();
    announced.values().removeIf(dated -> dated.since == NO_TIMESTAMP);
    return announced;
  }

  /** The latest announcement of a member's address, if the known address is from one. */
  public Optional<DatedAddress> announcement(MemberId member) {
    return Optional.ofNullable(known.get(member)).filter(dated -> dated.since != NO_TIMESTAMP);
  }

  private synchronized Map<MemberId, DatedAddress> ranked() {
    Map<MemberId, DatedAddress> ranked = new LinkedHashMap<>();
    known.entrySet().stream()
        .sorted(Map.Entry.comparingByKey(ranks.mostNeededFirst()))
        .limit(MAX_LEARNED)
        .forEachOrdered(entry -> ranked.put(entry.getKey(), entry.getValue()));
    return ranked;
  }

  /** Merges a peer's addresses that have no timestamps. */
  public void learn(MemberId peer, Map<MemberId, InetSocketAddress> reported) {
    boolean changed = false;
    synchronized (this) {
      for (Map.Entry<MemberId, InetSocketAddress> line : reported.entrySet()) {
        MemberId about = line.getKey();
        DatedAddress before = known.get(about);
        boolean counts =
            before == null
                ? about.equals(peer) || hasRoomFor(about)
                : about.equals(peer) && before.since == NO_TIMESTAMP;
        if (counts && !isWildcard(line.getValue())) {
          long mattered = about.equals(peer) ? System.currentTimeMillis() : NO_TIMESTAMP;
          enter(about, new DatedAddress(line.getValue(), NO_TIMESTAMP), mattered);
          changed |= !isSame(line.getValue(), before);
        }
      }
    }
    notifyWatchers(changed);
  }

  /** Compares host and port, ignoring whether the address is resolved. */
  private static boolean isSame(InetSocketAddress one, @Nullable DatedAddress other) {
    return other != null
        && one.getHostString().equals(other.address.getHostString())
        && one.getPort() == other.address.getPort();
  }

  /** Registers a watcher to run after each change, on the thread that made it. */
  public void watch(Runnable watcher) {
    watchers.add(watcher);
  }
}
