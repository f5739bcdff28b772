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
 * Under which address each member listens. Thread-safe; the latest word counts.
 *
 * <ol>
 *   <li>What is {@link #say said} has a time. It goes round among the members, and only a later
 *       word replaces it: a member says where it is when its flags have changed, an operator when
 *       he moves one.
 *   <li>What is only {@link #put put} is for this process: flags that may be old, of others.
 *   <li>Of what has no time, a peer's word about itself replaces what was known, its word about
 *       others only fills gaps, so that old news that still goes round never replaces newer.
 *   <li>No peer is believed that somebody is at every address of a machine: whoever dials that
 *       finds itself.
 * </ol>
 */
public final class AddressBook {
  /** More addresses than this are not learned from peers. */
  public static final int MOST_LEARNED = 64;

  private static final long NEVER_SAID = 0;

  private final Map<MemberId, DatedAddress> known = new ConcurrentHashMap<>();
  private final List<Runnable> watchers = new CopyOnWriteArrayList<>();

  /**
   * Where a member is.
   *
   * @param since when that was said, in milliseconds since 1970 or a little more, so that it is
   *     later than what was known; 0 if it has no time
   */
  public record DatedAddress(InetSocketAddress address, long since) {}

  /** Whether an address is every one of a machine, which leads nobody there from elsewhere. */
  public static boolean isEverywhere(InetSocketAddress address) {
    return address.getHostString().matches("[0:.]+");
  }

  /** Notes an address for this process, unresolved or not. */
  public void put(MemberId member, InetSocketAddress address) {
    boolean news;
    synchronized (this) {
      news = !isSame(address, known.get(member));
      if (news) {
        known.put(member, new DatedAddress(address, NEVER_SAID));
      }
    }
    tell(news);
  }

  /** From now on a member is at this address, whatever was said before. */
  public void say(MemberId member, InetSocketAddress address) {
    boolean news;
    synchronized (this) {
      DatedAddress before = known.get(member);
      long later = before == null ? 1 : before.since + 1;
      known.put(member, new DatedAddress(address, Math.max(System.currentTimeMillis(), later)));
      news = !isSame(address, before);
    }
    tell(news);
  }

  /** Takes a word that has gone round, or was kept, if it is later than what is known. */
  public void hear(MemberId member, DatedAddress word) {
    boolean news = false;
    synchronized (this) {
      DatedAddress before = known.get(member);
      boolean later = before == null ? known.size() < MOST_LEARNED : word.since > before.since;
      if (later && !isEverywhere(word.address)) {
        known.put(member, word);
        news = !isSame(word.address, before);
      }
    }
    tell(news);
  }

  private void tell(boolean news) {
    if (news) {
      watchers.forEach(Runnable::run);
    }
  }

  /** The address of a member, if one was told. */
  public Optional<InetSocketAddress> find(MemberId member) {
    return Optional.ofNullable(known.get(member)).map(DatedAddress::address);
  }

  /** A copy of all that is known. */
  public Map<MemberId, InetSocketAddress> all() {
    Map<MemberId, InetSocketAddress> all = new TreeMap<>();
    known.forEach((member, word) -> all.put(member, word.address));
    return all;
  }

  /** What is to go round: all that was said. */
  public SortedMap<MemberId, DatedAddress> said() {
    SortedMap<MemberId, DatedAddress> said = new TreeMap<>(known);
    said.values().removeIf(word -> word.since == NEVER_SAID);
    return said;
  }

  /** Notes what a peer says without a time. */
  public void learn(MemberId peer, Map<MemberId, InetSocketAddress> told) {
    boolean news = false;
    synchronized (this) {
      for (Map.Entry<MemberId, InetSocketAddress> line : told.entrySet()) {
        MemberId about = line.getKey();
        DatedAddress before = known.get(about);
        boolean counts =
            before == null
                ? known.size() < MOST_LEARNED
                : about.equals(peer) && before.since == NEVER_SAID;
        if (counts && !isEverywhere(line.getValue())) {
          known.put(about, new DatedAddress(line.getValue(), NEVER_SAID));
          news |= !isSame(line.getValue(), before);
        }
      }
    }
    tell(news);
  }

  /** Resolved or not makes no difference. */
  private static boolean isSame(InetSocketAddress one, @Nullable DatedAddress other) {
    return other != null
        && one.getHostString().equals(other.address.getHostString())
        && one.getPort() == other.address.getPort();
  }

  /** Has the watcher called after each change, on the thread that made it. */
  public void watch(Runnable watcher) {
    watchers.add(watcher);
  }
}
