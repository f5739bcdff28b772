package io.registrar.log.internal.runtime.loop;

import io.registrar.internal.base.disk.OpenedDirectory;
import io.registrar.log.internal.storage.RecordStore;
import io.registrar.spi.support.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Knows whether another directory is at the path of a replica's store. The store goes on in its own
 * directory, but the next start would not find what it writes there. Thread-safe.
 */
public final class DirectoryWatch {
  /** Writes check no more often, so that they get no slower. */
  private static final Duration FRESH = Duration.ofMillis(100);

  /** A commit that is in flight when the directory is found still gets its outcome. */
  private static final Duration VOTES_END_AFTER = Duration.ofMillis(500);

  private record Found(Path another, Deadline votesEnd) {}

  private final RecordStore store;
  private volatile Optional<Found> found = Optional.empty();
  private volatile Deadline stale = Deadline.after(Duration.ZERO);

  DirectoryWatch(RecordStore store) {
    this.store = store;
  }

  /** Looks now. May block on the disk. */
  public Optional<Path> check() {
    Optional<Path> another = store.anotherDirectory();
    Deadline votesEnd = found.map(Found::votesEnd).orElseGet(() -> Deadline.after(VOTES_END_AFTER));
    found = another.map(path -> new Found(path, votesEnd));
    stale = Deadline.after(FRESH);
    return another;
  }

  /** Whether the last check has found another directory. Does not block. */
  public boolean hasFoundAnother() {
    return found.isPresent();
  }

  /** Why a write must be refused; empty if it need not. Looks at the disk only to confirm that. */
  public Optional<String> refusal() {
    return found.isEmpty() ? Optional.empty() : check().map(OpenedDirectory::describe);
  }

  /** For the thread that writes to the disk anyway. */
  void checkIfStale() {
    if (stale.hasPassed()) {
      check();
    }
  }

  /** Ends the replica before other members count on a vote that its next start would lack. */
  void requireMayVote() throws IOException {
    Optional<Found> overdue = found.filter(it -> it.votesEnd().hasPassed());
    if (overdue.isPresent()) {
      throw new IOException(OpenedDirectory.describe(overdue.get().another()));
    }
  }
}
