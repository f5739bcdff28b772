package io.registrar.log.registry;

import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import io.registrar.spi.UnavailableException;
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
 * Tracks the wall clocks of the other members. Each replies to a leader announcement ({@link
 * LeaderAnnouncer}) with a note that carries its time. Thread-safe.
 */
final class PeerClocks {
  /** The start of a note; {@link NoteKind} explains the bytes after the first. */
  private static final int MARK = NoteKind.CLOCK.code() << 24 | 0xffff00;

  private static final int BYTES = Integer.BYTES + Long.BYTES;

  /**
   * A member that has been silent this long may have been removed. The next note frees its sample.
   */
  private static final Duration VALID = Duration.ofMinutes(5);

  private final Clock own;
  private final BiConsumer<MemberId, byte[]> send;
  private final Map<MemberId, Sample> samples = new ConcurrentHashMap<>();

  private record Sample(Instant time, long at) {
    Duration age() {
      return Duration.ofNanos(System.nanoTime() - at);
    }
  }

  PeerClocks(Clock own, BiConsumer<MemberId, byte[]> send) {
    this.own = own;
    this.send = send;
  }

  /** Handles a note from another member of this log. Never blocks. */
  void onNote(MemberId from, Bytes note) {
    ByteBuffer bytes = ByteBuffer.wrap(note.toArray());
    if (bytes.remaining() == BYTES && bytes.getInt() == MARK) {
      samples.values().removeIf(one -> one.age().compareTo(VALID) >= 0);
      samples.put(from, new Sample(Instant.ofEpochMilli(bytes.getLong()), System.nanoTime()));
    } else if (LeaderAnnouncer.announcesLeader(note)) {
      send.accept(from, ByteBuffer.allocate(BYTES).putInt(MARK).putLong(own.millis()).array());
    }
  }

  /** For a leader, whose peers are about to reply: it must not conclude that there is no clock. */
  Instant requireEarliest() throws UnavailableException {
    return earliest()
        .orElseThrow(() -> new UnavailableException("no other member has told its time yet"));
  }

  /** The earliest current time among the other members. */
  Optional<Instant> earliest() {
    return samples.values().stream()
        .filter(one -> one.age().compareTo(VALID) < 0)
        .map(one -> one.time().plus(one.age()))
        .min(Comparator.naturalOrder());
  }
}
