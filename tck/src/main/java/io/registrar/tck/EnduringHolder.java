package io.registrar.tck;

import io.registrar.spi.ClosedException;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.OutcomeRules.Outcome;
import io.registrar.tck.fault.Deadline;
import java.time.Duration;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The holder of a session who goes on with it after errors of the engine, as a registrar does: the
 * same session after "unavailable", the next one after "unknown". Looks after each commit at what
 * is there.
 */
final class EnduringHolder {
  private final Storage storage;
  private final Duration timeout;
  private final ReportedOutcomes told;
  private final BiConsumer<Integer, Outcome> listener;
  private @Nullable StorageSession session;
  private int last;

  /**
   * A holder of a registry that nobody has written.
   *
   * @param timeout what each call is given
   * @param listener told of each batch what became of it, and of one in doubt again when it is
   *     settled
   */
  EnduringHolder(
      Storage storage,
      Duration timeout,
      ReportedOutcomes told,
      BiConsumer<Integer, Outcome> listener) {
    this.storage = storage;
    this.timeout = timeout;
    this.told = told;
    this.listener = listener;
  }

  /** Tries one batch after the other until so many were acknowledged, or the time has passed. */
  void commitUntilAcknowledged(int count, Duration longest) throws StorageException {
    Deadline end = Deadline.after(longest);
    for (int left = count; left > 0 && !end.hasPassed(); ) {
      left -= commitNext() == Outcome.COMMITTED ? 1 : 0;
    }
  }

  /** Tries the next batch, which is another one than the one before, whatever became of that. */
  Outcome commitNext() throws StorageException {
    StorageSession held = session == null ? lead() : session;
    if (held == null) {
      return Outcome.NO_EFFECT;
    }
    int n = ++last;
    long began = System.nanoTime();
    Outcome outcome = commit(held, n);
    OutcomeRules.mustBeInTime("commit", timeout, began);
    tell(n, outcome);
    look("right after batch " + n + " was told " + outcome);
    return outcome;
  }

  private Outcome commit(StorageSession held, int n) throws StorageException {
    try {
      long version = held.commit(ReportedOutcomes.batch(n), timeout);
      if (version != told.nextVersion()) {
        throw new AssertionError(
            "batch " + n + " became version " + version + " instead of " + told.nextVersion());
      }
      return Outcome.COMMITTED;
    } catch (UnavailableException e) {
      return Outcome.NO_EFFECT;
    } catch (CommitUnknownException e) {
      session = null;
      return Outcome.UNKNOWN;
    }
  }

  private @Nullable StorageSession lead() throws StorageException {
    try {
      StorageSession taken = storage.acquire("enduring", Floor.NONE, timeout);
      allow(RegistryContents.drain(taken.snapshot()), "at the fence of the next session");
      // What the fence does not show can never come.
      told.inDoubt().ifPresent(n -> tell(n, Outcome.NO_EFFECT));
      session = taken;
      return taken;
    } catch (UnavailableException | ClosedException needsAnOpening) {
      return null;
    }
  }

  /** What is there must be what was told; a storage that cannot be read now says nothing wrong. */
  private void look(String when) throws StorageException {
    RegistryContents seen;
    try {
      seen = RegistryContents.drain(storage.read(timeout));
    } catch (UnavailableException | ClosedException needsAnOpening) {
      return;
    }
    allow(seen, when);
  }

  private void allow(RegistryContents seen, String when) {
    told.mustAllow(seen, when).ifPresent(n -> tell(n, Outcome.COMMITTED));
  }

  private void tell(int n, Outcome outcome) {
    told.told(n, outcome);
    listener.accept(n, outcome);
  }
}
