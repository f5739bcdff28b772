package io.registrar.log.registry;

import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * Sizes the chunks of snapshots. One entry is in flight at a time, so each chunk takes a round that
 * a commit may have to wait for. A chunk has the larger of two sizes. Not thread-safe.
 *
 * <ol>
 *   <li>Twice the bytes that were committed since the last chunk, so that the snapshot outpaces the
 *       log's growth.
 *   <li>The {@link Cheap} size, at which a chunk's round is hardly longer than a commit's. Between
 *       distant members a round takes about the same time whatever it carries, so a few large
 *       chunks delay fewer writes than many small ones.
 * </ol>
 */
final class ChunkSizes implements LongSupplier {
  static final int MIN_BYTES = 32 << 10;

  /** With one more value of the largest size, a chunk still fits into an entry. */
  static final int MAX_BYTES = 1 << 20;

  /** A link may turn thin at any time, and heartbeats must then share it with such a chunk. */
  static final int MAX_CHEAP_BYTES = 256 << 10;

  /** A member that keeps up may leave this much unacknowledged, besides the last chunk. */
  static final int USUAL_BACKLOG_BYTES = 64 << 10;

  private static final int FIRST_HOLD = 8;
  private static final int LONGEST_HOLD = 512;
  private static final int FACTOR = 2;

  /**
   * What was seen of one chunk.
   *
   * @param nanos how long its round took
   * @param commitNanos the shortest round of a recent commit; 0 if there was no commit
   * @param backlog afterwards, the most bytes under way to any voter; empty if heartbeats cannot
   *     overtake entries on the way to some voter
   */
  record Round(long nanos, long commitNanos, OptionalLong backlog) {}

  /**
   * The cheap size doubles after each cheap round, and shrinks after two slow ones in a row. A
   * single slow round is usually a garbage collection.
   *
   * <p>TCP's congestion window often allows one size but not its double, and each attempt at the
   * double then costs further rounds. So a size that has failed is tried again only after a hold.
   * Each failure makes the next hold four times as long, until the largest size has been cheap.
   *
   * @param slowRounds how many slow rounds in a row this size has had
   * @param failed the size that has failed last
   * @param hold how many more chunks must stay below that size
   * @param nextHold the hold after the next failure
   */
  record Cheap(int bytes, int slowRounds, int failed, int hold, int nextHold) {
    static final Cheap FIRST = new Cheap(MIN_BYTES, 0, 0, 0, FIRST_HOLD);

    /** The state after a chunk of the given size, which is at least the cheap one. */
    Cheap after(long size, Round round) {
      // A round shows only the fastest majority, so the backlog speaks for the other voters.
      if (round.backlog().orElse(Long.MAX_VALUE) > size + USUAL_BACKLOG_BYTES) {
        return shrunkTo(MIN_BYTES);
      }
      long limit = round.commitNanos() + round.commitNanos() / 2;
      if (round.nanos() < limit) {
        return grown();
      }
      if (size > bytes) {
        return this; // the commits asked for a larger chunk, which says nothing about this size
      }
      if (round.nanos() >= 2 * limit) { // the link may have turned thin, and writes are waiting
        return shrunkTo(MIN_BYTES);
      }
      return slowRounds == 0 ? new Cheap(bytes, 1, failed, hold, nextHold) : shrunkTo(bytes / 2);
    }

    private Cheap grown() {
      if (bytes == MAX_CHEAP_BYTES) {
        return new Cheap(bytes, 0, 0, 0, FIRST_HOLD);
      }
      boolean held = hold > 0 && 2 * bytes >= failed;
      return new Cheap(held ? bytes : 2 * bytes, 0, failed, Math.max(0, hold - 1), nextHold);
    }

    private Cheap shrunkTo(int smaller) {
      return bytes == MIN_BYTES
          ? this
          : new Cheap(smaller, 0, bytes, nextHold, Math.min(LONGEST_HOLD, 4 * nextHold));
    }
  }

  private final LongSupplier committed;
  private long before;
  private long since;
  private Cheap cheap = Cheap.FIRST;

  /**
   * @param committed a count of bytes that grows with each commit
   */
  ChunkSizes(LongSupplier committed) {
    this.committed = committed;
  }

  /** Each snapshot begins with the smallest size, because a link may have turned thin. */
  void beginSnapshot() {
    before = committed.getAsLong();
    since = 0;
    cheap = new Cheap(MIN_BYTES, 0, cheap.failed(), cheap.hold(), cheap.nextHold());
  }

  /** Call this after each chunk, and just before the next is sized. */
  void saw(Round round) {
    cheap = cheap.after(size(), round);
  }

  /**
   * Whether the next chunk should let further commits pass: some were made just before the last
   * chunk or since, and so few bytes that the snapshot outpaces them all the same.
   */
  boolean shouldYield() {
    long recent = Math.max(since, committed.getAsLong() - before);
    return recent > 0 && recent < MAX_BYTES / FACTOR;
  }

  /** The size of the next chunk. */
  @Override
  public long getAsLong() {
    long now = committed.getAsLong();
    since = now - before;
    before = now;
    return size();
  }

  private long size() {
    return Math.max(cheap.bytes(), Math.min(MAX_BYTES, FACTOR * since));
  }
}
