package io.registrar;

import io.registrar.spi.ChangeEvent;
import io.registrar.spi.HeadLookup.Head;
import io.registrar.spi.Storage;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Records the latest commit that a standby has followed in its witness, once a period at most. */
final class FollowedHead {
  static final Duration PERIOD = Duration.ofSeconds(1);

  private final Storage storage;
  private final RegistrarOptions options;
  private boolean closed;

  // Confined to the thread that follows.
  private @Nullable Head unrecorded;
  private long recordedAt = System.nanoTime() - PERIOD.toNanos();

  FollowedHead(Storage storage, RegistrarOptions options) {
    this.storage = storage;
    this.options = options;
  }

  void saw(ChangeEvent.Committed commit) {
    unrecorded = new Head(commit.version(), commit.epoch(), commit.batch().header());
  }

  void recordIfDue() throws RecoveryException {
    Head head = unrecorded;
    if (head != null && System.nanoTime() - recordedAt >= PERIOD.toNanos()) {
      unrecorded = null;
      record(RegistryValidation.of(storage, options), head);
      recordedAt = System.nanoTime();
    }
  }

  private synchronized void record(RegistryValidation validation, Head head)
      throws RecoveryException {
    if (!closed) {
      validation.saw(head);
    }
  }

  /** Nothing is written after this returns, so the work directory can be released. */
  synchronized void close() {
    closed = true;
  }
}
