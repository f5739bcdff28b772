package io.registrar.tck;

import io.registrar.spi.ClosedException;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.OutcomeRules.Outcome;
import io.registrar.tck.history.TroubleReports;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A session holder that continues after engine errors, as a registrar does: with the same session
 * after "unavailable", and a new one after "unknown". Verifies the stored state after each commit.
 */
final class EnduringHolder {
  private final Storage storage;
  private final Duration timeout;
  private final ReportedOutcomes outcomes;
  private final BiConsumer<Integer, Outcome> listener;
  private @Nullable StorageSession session;
  private int last;

  /**
   * Creates a holder for an empty registry.
   *
   * @param timeout of each call
   * @param listener receives each batch's outcome, and again when an unknown outcome is resolved
   */
  EnduringHolder(
      Storage storage,
      Duration timeout,
      ReportedOutcomes outcomes,
      BiConsumer<Integer, Outcome> listener) {
    this.storage = storage;
    this.timeout = timeout;
    this.outcomes = outcomes;
    this.listener = listener;
  }

  /** Tries a new batch, whatever the outcome of the previous one. */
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
    TroubleReports.ask(storage, "after batch " + n + " was told " + outcome);
    verify("right after batch " + n + " was told " + outcome);
    return outcome;
  }

  /**
   * Once the fault is over, checks that the storage stops reporting it. A storage may keep failing
   * until it is reopened, so only a commit that succeeds proves a report wrong.
   */
  void mustSeeTheFaultGone(String when) throws StorageException {
    if (TroubleReports.lingering(storage, when).isEmpty() || (session == null && lead() == null)) {
      return;
    }
    Optional<String> why = TroubleReports.ask(storage, when);
    if (why.isPresent() && commitNext() == Outcome.COMMITTED) {
      throw TroubleReports.outdated(why.get(), when);
    }
  }

  private Outcome commit(StorageSession held, int n) throws StorageException {
    try {
      long version = held.commit(ReportedOutcomes.batch(n), timeout);
      if (version != outcomes.nextVersion()) {
        throw new AssertionError(
            "batch " + n + " became version " + version + " instead of " + outcomes.nextVersion());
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
      // A commit missing from the acquire's snapshot can never take effect.
      outcomes.inDoubt().ifPresent(n -> tell(n, Outcome.NO_EFFECT));
      session = taken;
      return taken;
    } catch (UnavailableException | ClosedException needsAnOpening) {
      return null;
    }
  }

  /** Checks the stored state against the reported outcomes; an unreadable storage passes. */
  private void verify(String when) throws StorageException {
    RegistryContents seen;
    try {
      seen = RegistryContents.drain(storage.read(timeout));
    } catch (UnavailableException | ClosedException needsAnOpening) {
      return;
    }
    allow(seen, when);
  }

  private void allow(RegistryContents seen, String when) {
    outcomes.mustAllow(seen, when).ifPresent(n -> tell(n, Outcome.COMMITTED));
  }

  private void tell(int n, Outcome outcome) {
    outcomes.record(n, outcome);
    listener.accept(n, outcome);
  }
}
