package io.registrar.log.registry;

import io.registrar.log.internal.port.LogMember;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * Says when a snapshot is due because a member distrusts a segment. A snapshot makes that segment
 * obsolete, at whichever member it lies. Notes come on any thread; the rest is {@link
 * LogCompactor}'s.
 */
final class Mending {
  /** A disk that spoils all it gets must not keep the log busy with snapshots. */
  private static final Duration PAUSE = Duration.ofSeconds(10);

  private static final int PAUSE_FACTOR = 10;

  private static final byte[] WANTED = {NoteKind.SNAPSHOT_WANTED.code(), -1, -1};

  private final LogMember log;
  private final LongSupplier nanos;
  private final AtomicBoolean asked = new AtomicBoolean();
  private long pausedUntil;
  private long began;

  Mending(LogMember log, LongSupplier nanos) {
    this.log = log;
    this.nanos = nanos;
    this.pausedUntil = nanos.getAsLong();
  }

  static String warningOf(Path distrusted) {
    return "a read of "
        + distrusted
        + " has failed. Do not stop this master until the leader's next checkpoint has replaced it";
  }

  /** Notes may be lost, and the leader may change, so this is repeated and goes to all. */
  void askIfNeeded() {
    if (log.distrustedSegment().isPresent()) {
      log.peers().known().forEach(peer -> log.peers().sendNote(peer, WANTED));
    }
  }

  void onNote(MemberId from, Bytes note) {
    if (NoteKind.SNAPSHOT_WANTED.matches(note)) {
      asked.set(true);
    }
  }

  /** Forgets the requests so far, because a member repeats its own until it is mended. */
  boolean takeDue() {
    began = nanos.getAsLong();
    boolean wanted = asked.getAndSet(false) || log.distrustedSegment().isPresent();
    return wanted && began - pausedUntil >= 0;
  }

  /** Begins the pause, once the snapshot that {@link #takeDue} called for has been written. */
  void written() {
    long now = nanos.getAsLong();
    pausedUntil = now + PAUSE.toNanos() + PAUSE_FACTOR * (now - began);
  }
}
