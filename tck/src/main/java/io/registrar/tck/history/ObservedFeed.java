package io.registrar.tck.history;

import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.tck.fault.Deadline;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * [Internal] A feed of an {@link ObservedRegistry}: applies each step to a copy of the records,
 * which the model compares with that version. Driven by one thread at a time.
 */
public final class ObservedFeed {
  /** A feed that is at most this many small commits behind must go on (rule 9.3). */
  private static final int KEPT = 100;

  private final ObservedRegistry registry;
  private final Storage storage;
  private final Kind kind;
  private @Nullable ChangeFeed feed;
  private State copy;
  private boolean gaveUp;
  private volatile boolean forgotten;
  private String lastAnswer = "none";

  /** [Internal] The two kinds of feed. */
  public enum Kind {
    EACH_COMMIT,
    MERGED;

    String rules() {
      return this == MERGED ? "9.3, 9.5" : "9.1";
    }
  }

  /**
   * Follows a storage from the present version. The first step opens the feed.
   *
   * @param source where the copy is read from
   */
  public ObservedFeed(
      ObservedRegistry registry, Storage storage, Kind kind, Storage source, Duration timeout) {
    this.registry = registry;
    this.storage = storage;
    this.kind = kind;
    copy =
        ObservedRegistry.patiently("4.2", "a read", timeout, () -> registry.state(source, timeout));
  }

  /** Asks for one step, and answers whether there was one. */
  public boolean step(Duration timeout) {
    long invoked = System.nanoTime();
    try {
      ChangeEvent event = registry.timed("a feed's next", timeout, () -> open().next(timeout));
      lastAnswer = event.getClass().getSimpleName();
      if (event instanceof ChangeEvent.StartFromSnapshot) {
        gaveUp = true;
      } else if (gaveUp) {
        throw new Finding("9.2, 9.4", "after StartFromSnapshot came " + event);
      } else if (event instanceof ChangeEvent.Committed step) {
        long by = step.version() - copy.version();
        if (by < 1 || (by > 1 && kind == Kind.EACH_COMMIT)) {
          throw new Finding(
              kind.rules(), "a step from " + copy.version() + " to " + step.version());
        }
        copy = copy.after(step.batch(), step.version());
        registry.add(
            new Call.Step(
                ObservedRegistry.client(), invoked, System.nanoTime(), copy.seen(), kind));
        return true;
      }
    } catch (StorageException e) {
      lastAnswer = e.toString();
      registry.mustBeAllowed("a feed", storage, e);
    }
    return false;
  }

  /**
   * Allows the feed to give up, because the engine is about to compact its history. Thread-safe.
   */
  public void mayGiveUp() {
    forgotten = true;
  }

  /** The engine has crashed, after which a merged feed may give up (rule 9.4). */
  public void mayHaveLostItsJournal() {
    if (kind == Kind.MERGED) {
      mayGiveUp();
    }
  }

  /** Takes steps up to a version, or until a call brings none. */
  public void follow(long version, Duration timeout) {
    boolean moves = true;
    while (moves && copy.version() < version) {
      moves = step(timeout);
    }
  }

  /**
   * Fails unless the feed gets to the latest version, or says with reason that it cannot.
   *
   * @param largest the largest batch that was committed since it began
   */
  public void mustReach(long latest, BatchKind largest, Duration time) {
    io.registrar.spi.support.Deadline end = io.registrar.spi.support.Deadline.after(time);
    while (!gaveUp && copy.version() < latest) {
      if (step(Deadline.scaled(Duration.ofSeconds(2)))) {
        end = io.registrar.spi.support.Deadline.after(time);
      } else if (end.hasPassed()) {
        throw ObservedRegistry.late(
            kind.rules(),
            "the feed stays at version "
                + copy.version()
                + " of "
                + latest
                + " for "
                + time
                + "; its last answer: "
                + lastAnswer);
      } else {
        LockSupport.parkNanos(5_000_000);
      }
    }
    if (gaveUp && !forgotten && largest == BatchKind.SMALL && latest - copy.version() <= KEPT) {
      throw new Finding(
          kind.rules(), "the feed gave up at version " + copy.version() + " of " + latest);
    }
  }

  private ChangeFeed open() throws StorageException {
    if (feed == null) {
      feed =
          kind == Kind.MERGED
              ? storage.mergedFeed().orElseThrow().mergedChanges(copy.version())
              : storage.changes(copy.version());
    }
    return feed;
  }
}
