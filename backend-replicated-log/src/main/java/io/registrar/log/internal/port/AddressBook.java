package io.registrar.log.internal.port;

import io.registrar.log.paxos.MemberId;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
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
 * </ol>
 */
public final class AddressBook {
  /** More addresses than this are not learned from peers. */
  public static final int MAX_LEARNED = 64;

  private static final long NO_TIMESTAMP = 0;

  private final Map<MemberId, DatedAddress> known = new ConcurrentHashMap<>();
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

  /** Sets an address, resolved or not, for this process only. */
  public void put(MemberId member, InetSocketAddress address) {
    boolean changed;
    synchronized (this) {
      changed = !isSame(address, known.get(member));
      if (changed) {
        known.put(member, new DatedAddress(address, NO_TIMESTAMP));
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
      known.put(member, new DatedAddress(address, Math.max(System.currentTimeMillis(), later)));
      changed = !isSame(address, before);
    }
    notifyWatchers(changed);
  }

  /** Merges a gossiped or stored announcement if it is newer than the known one. */
  public void merge(MemberId member, DatedAddress dated) {
    boolean changed = false;
    synchronized (this) {
      DatedAddress before = known.get(member);
      boolean later = before == null ? known.size() < MAX_LEARNED : dated.since > before.since;
      if (later && !isWildcard(dated.address)) {
        known.put(member, dated);
        changed = !isSame(dated.address, before);
      }
    }
    notifyWatchers(changed);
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

  /** The timestamped announcements, for gossip. */
  public SortedMap<MemberId, DatedAddress> announcements() {
    SortedMap<MemberId, DatedAddress> announced = new TreeMap<>(known);
    announced.values().removeIf(dated -> dated.since == NO_TIMESTAMP);
    return announced;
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
                ? known.size() < MAX_LEARNED
                : about.equals(peer) && before.since == NO_TIMESTAMP;
        if (counts && !isWildcard(line.getValue())) {
          known.put(about, new DatedAddress(line.getValue(), NO_TIMESTAMP));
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
