package io.registrar.log.registry;

import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/**
 * What time it is at the other members: each says so to whoever tells it that it leads ({@link
 * LeaderAnnouncer}), by a note of its own. Thread-safe.
 */
final class PeerClocks {
  /**
   * A release that does not know these notes takes them for a malformed leader announcement, and
   * ignores them.
   */
  private static final int MARK = 0x02ffff00;

  private static final int BYTES = Integer.BYTES + Long.BYTES;

  /** A member that has said nothing for so long may have been removed. */
  private static final Duration VALID = Duration.ofMinutes(5);

  private final Clock own;
  private final BiConsumer<MemberId, byte[]> send;
  private final Map<MemberId, Said> said = new ConcurrentHashMap<>();

  private record Said(Instant time, long at) {
    Duration age() {
      return Duration.ofNanos(System.nanoTime() - at);
    }
  }

  PeerClocks(Clock own, BiConsumer<MemberId, byte[]> send) {
    this.own = own;
    this.send = send;
  }

  /** A note has come from another member of this log. Never blocks. */
  void noted(MemberId from, Bytes note) {
    ByteBuffer bytes = ByteBuffer.wrap(note.toArray());
    if (bytes.remaining() == BYTES && bytes.getInt() == MARK) {
      said.put(from, new Said(Instant.ofEpochMilli(bytes.getLong()), System.nanoTime()));
    } else if (LeaderAnnouncer.tellsOfLeader(note)) {
      send.accept(from, ByteBuffer.allocate(BYTES).putInt(MARK).putLong(own.millis()).array());
    }
  }

  /** The earliest of them. */
  Optional<Instant> earliest() {
    return said.values().stream()
        .filter(one -> one.age().compareTo(VALID) < 0)
        .map(one -> one.time().plus(one.age()))
        .min(Comparator.naturalOrder());
  }
}
