package io.registrar.tck.history;

import io.registrar.record.Digest;
import io.registrar.spi.RecordKey;
import java.util.Map;
import java.util.Optional;

/**
 * One call of a client, with the times of the monotonic clock at which it was made and had ended,
 * in nanoseconds; {@link #NEVER} if it was not seen to end.
 */
sealed interface Call {
  long NEVER = Long.MAX_VALUE;

  int client();

  long invoked();

  long completed();

  /**
   * What a snapshot showed: its label, its records' digest, and the batch that its header names.
   *
   * @param byKey the digest of each record, to name one that differs; another process sends none
   */
  record Seen(long version, Digest records, long headOp, Optional<Map<RecordKey, Digest>> byKey) {
    Seen(long version, Digest records, long headOp) {
      this(version, records, headOp, Optional.empty());
    }

    @Override
    public String toString() {
      return "version " + version + " with the header of batch " + headOp;
    }
  }

  /** An acquire that gave a session. */
  record Acquired(int client, long invoked, long completed, long epoch, Seen seen)
      implements Call {}

  /** An acquire that failed; it may have fenced. */
  record AcquireFailed(int client, long invoked, long completed) implements Call {}

  record Read(int client, long invoked, long completed, Seen seen) implements Call {}

  /**
   * A commit.
   *
   * @param base the version that the session knew
   * @param version the version that was acknowledged, 0 if none was
   */
  record Commit(
      int client,
      long epoch,
      int op,
      long base,
      long invoked,
      long completed,
      Outcome outcome,
      long version)
      implements Call {}

  /** A {@code readHead}, which shows no records. */
  record HeadRead(int client, long invoked, long completed, long version, long headOp)
      implements Call {}

  /** A feed event, with the state of the follower's copy after applying it. */
  record Step(int client, long invoked, long completed, Seen seen, ObservedFeed.Kind kind)
      implements Call {}

  /** A confirm that returned, or said that its session is fenced. */
  record Confirm(int client, long epoch, long invoked, long completed, boolean fenced)
      implements Call {}

  /** A commit's outcome as reported to its caller. */
  enum Outcome {
    COMMITTED,
    NO_EFFECT,
    FENCED,
    UNKNOWN
  }
}
