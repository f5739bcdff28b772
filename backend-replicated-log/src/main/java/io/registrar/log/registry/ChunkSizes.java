package io.registrar.log.registry;

import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * Sizes the chunks of one snapshot. One entry is in flight at a time, so each chunk takes a round
 * that a commit may have to wait for. A chunk has the larger of two sizes. Not thread-safe.
 *
 * <ol>
 *   <li>Twice the bytes that were committed since the last chunk, so that the snapshot outpaces the
 *       log's growth.
 *   <li>The <em>cheap</em> size, at which a chunk's round is hardly longer than a commit's. Between
 *       distant members a round takes the same time whatever it carries, so a few large chunks
 *       delay fewer writes than many small ones. Each snapshot begins with the smallest size,
 *       because a link may have become thin since the last.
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

  private final LongSupplier committed;
  private long before;
  private long since;
  private int cheap = MIN_BYTES;

  /**
   * @param committed a count of bytes that grows with each commit
   */
  ChunkSizes(LongSupplier committed) {
    this.committed = committed;
    this.before = committed.getAsLong();
  }

  /**
   * The cheap size for the next chunk. The round shows only the links of the fastest majority, so
   * the backlog speaks for the other voters.
   */
  static int cheapAfter(int cheap, Round round) {
    if (round.backlog().orElse(Long.MAX_VALUE) > cheap + USUAL_BACKLOG_BYTES) {
      return MIN_BYTES;
    }
    long limit = round.commitNanos() + round.commitNanos() / 2;
    if (round.nanos() < limit) {
      return Math.min(MAX_CHEAP_BYTES, 2 * cheap);
    }
    // On a link that has turned thin, each further halving would delay the writes once more.
    return round.nanos() < 2 * limit ? Math.max(MIN_BYTES, cheap / 2) : MIN_BYTES;
  }

  /** Call this after each chunk, and just before the next is sized. */
  void saw(Round round) {
    cheap = cheapAfter(cheap, round);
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
    return Math.max(cheap, Math.min(MAX_BYTES, FACTOR * since));
  }
}
