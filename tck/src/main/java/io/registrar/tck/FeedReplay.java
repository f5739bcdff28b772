package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.ClosedException;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.Floor;
import io.registrar.spi.LimitExceededException;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.internal.TooLate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Assertions;

/** The contents of a new registry at each version, which replaying a feed must reproduce. */
final class FeedReplay {
  private static final long PAUSE_NANOS = 10_000_000;

  private final TreeMap<Long, RegistryContents> states =
      new TreeMap<>(Map.of(0L, RegistryContents.EMPTY));
  private final Set<ChangeFeed> givenUp = new HashSet<>();
  private final Map<Long, Long> epochs = new TreeMap<>();
  private final List<ChangeEvent.Committed> collected = new CopyOnWriteArrayList<>();

  long version() {
    return states.lastKey();
  }

  RegistryContents latest() {
    return states.lastEntry().getValue();
  }

  void commit(StorageSession session, Batch... batches) throws StorageException {
    for (Batch batch : batches) {
      commit(session, batch, RegistryUnderTest.timeout(batch));
    }
  }

  /** Commits, and then overwrites the batch's arrays, as a caller may (rule 1.4). */
  private void commit(StorageSession session, Batch batch, Duration timeout)
      throws StorageException {
    long epoch = session.epoch();
    long version = session.commit(batch, timeout);
    states.put(version, latest().after(batch, version));
    if (epoch == session.epoch()) {
      epochs.put(version, epoch);
    }
    batch.puts().forEach(put -> Arrays.fill(put.value(), (byte) '?'));
  }

  /** Tries a commit once; after an unknown outcome, {@link #settle} must come next. */
  OutcomeRules.Outcome attempt(StorageSession session, Batch batch, Duration timeout)
      throws StorageException {
    try {
      commit(session, batch, timeout);
      return OutcomeRules.Outcome.COMMITTED;
    } catch (UnavailableException | LimitExceededException e) {
      return OutcomeRules.Outcome.NO_EFFECT;
    } catch (CommitUnknownException e) {
      return OutcomeRules.Outcome.UNKNOWN;
    }
  }

  /** A new session, whose snapshot shows what became of a commit in doubt (rule 5.3). */
  StorageSession settle(Storage storage) throws StorageException {
    StorageSession session = storage.acquire("tck", Floor.NONE, RegistryUnderTest.timeout());
    adopt(RegistryContents.drain(session.snapshot()));
    return session;
  }

  /** Records a new session's snapshot as the expected state of its version, and returns it. */
  RegistryContents adopt(RegistryContents fence) {
    states.put(fence.version(), fence);
    return fence;
  }

  /** Returns the next event. If the storage is unavailable, pauses and returns {@code Quiet}. */
  static ChangeEvent poll(ChangeFeed feed, Duration timeout) throws StorageException {
    try {
      return feed.next(timeout);
    } catch (UnavailableException resumedByTheNextCall) {
      LockSupport.parkNanos(PAUSE_NANOS);
      return new ChangeEvent.Quiet();
    }
  }

  /**
   * Fails unless a feed that has delivered this version delivers all later ones, or says that they
   * are no longer retained.
   *
   * @return after which version a new feed can start, if this one gave up; otherwise {@code after}
   */
  long mustFollow(ChangeFeed feed, long after, String who) throws StorageException {
    // Compared only at the end, so that a feed that reuses its arrays is noticed.
    List<ChangeEvent.Committed> told = new ArrayList<>();
    long oldest = after;
    Deadline end = Deadline.after(ConnectionRules.WORKS);
    // A call that runs out of time must not lose the event that it was fetching.
    Duration timeout = Duration.ofMillis(1);
    for (long at = after; at < version(); ) {
      if (end.hasPassed()) {
        throw new TooLate(who + " delivers nothing after version " + at);
      }
      ChangeEvent event = poll(feed, timeout);
      timeout = RegistryUnderTest.timeout();
      if (event instanceof ChangeEvent.Committed commit) {
        Assertions.assertEquals(at + 1, commit.version(), who + ": the version after " + at);
        told.add(commit);
        end = Deadline.after(ConnectionRules.WORKS);
        at++;
        end = Deadline.after(ConnectionRules.WORKS);
      } else if (event instanceof ChangeEvent.StartFromSnapshot from) {
        oldest = from.oldestVersion();
        // A feed that had given up before this call repeats its old answer.
        boolean isBehind = oldest > at || givenUp.contains(feed);
        Assertions.assertTrue(
            isBehind && oldest <= version(), who + " at " + at + " says " + event);
        givenUp.add(feed);
        Assertions.assertInstanceOf(from.getClass(), feed.next(timeout), "told after " + from);
        break;
      }
    }
    mustMatch(after, told, who, false);
    return oldest;
  }

  /**
   * Runs {@link #mustFollow} on a new feed and, if that gives up, from the version that it offers.
   */
  void mustCatchUp(Storage storage, long after, String who) throws StorageException {
    try (ChangeFeed feed = storage.changes(after)) {
      long oldest = mustFollow(feed, after, who);
      if (oldest != after) {
        mustTellAll(storage, oldest);
      }
    }
  }

  /** Fails unless a new feed delivers every later commit. */
  void mustTellAll(Storage storage, long after) throws StorageException {
    try (ChangeFeed feed = storage.changes(after)) {
      for (long at = after; at < version(); at++) {
        mustTellNext(feed, at);
      }
    }
  }

  /** Fails unless the next call delivers the commit after this version; returns its batch. */
  Batch mustTellNext(ChangeFeed feed, long after) throws StorageException {
    ChangeEvent told = feed.next(RegistryUnderTest.timeout());
    if (!(told instanceof ChangeEvent.Committed commit)) {
      throw new AssertionError("the commit after " + after + " was to be told, and not " + told);
    }
    mustMatch(after, List.of(commit), "a feed", false);
    return commit.batch();
  }

  /** Collects events on another thread, which also sees one that is published and taken back. */
  AutoCloseable collect(ChangeFeed feed) throws Exception {
    Workers workers = new Workers();
    AtomicBoolean over = new AtomicBoolean();
    Future<?> following = workers.startAndAwait(() -> collectUntil(over, feed));
    return () -> {
      try (workers) {
        // The delay gives a wrongly published commit time to arrive.
        LockSupport.parkNanos(Deadline.scaled(OutcomeRules.STRAGGLES).toNanos());
        over.set(true);
        Workers.result(following);
      } catch (ClosedException needsReopening) {
        // Rule 7.3 allows that after an engine's error; what was delivered before is compared.
      }
    };
  }

  private boolean collectUntil(AtomicBoolean over, ChangeFeed feed) throws StorageException {
    ChangeEvent event = new ChangeEvent.Quiet();
    while (!over.get() && !(event instanceof ChangeEvent.StartFromSnapshot)) {
      event = poll(feed, Duration.ofMillis(100));
      if (event instanceof ChangeEvent.Committed commit) {
        collected.add(commit);
      }
    }
    return true;
  }

  /** Whether a feed has answered {@link #mustFollow} with {@code StartFromSnapshot}. */
  boolean sawGivingUp() {
    return !givenUp.isEmpty();
  }

  boolean hasCollected() {
    return !collected.isEmpty();
  }

  /** Compares what was collected from version 0 on, and returns the last version of it. */
  long mustMatchCollected(String who) {
    mustMatch(0, collected, who, false);
    return collected.size();
  }

  /** Fails unless each event, applied to the state before it, gives the state of its version. */
  void mustMatch(long after, List<ChangeEvent.Committed> told, String who, boolean merged) {
    RegistryContents state = Objects.requireNonNull(states.get(after));
    for (ChangeEvent.Committed commit : told) {
      String what = who + " delivered version " + commit.version();
      RegistryContents durable = states.get(commit.version());
      if (durable == null) {
        throw new AssertionError(what + ", which never took effect");
      }
      if (!merged) {
        Assertions.assertEquals(
            states.higherKey(state.version()), commit.version(), what + " out of order");
      }
      state = state.after(commit.batch(), commit.version());
      state.mustBe(durable, what + ", but not as it took effect");
      long epoch = epochs.getOrDefault(commit.version(), commit.epoch());
      // A merged step has a snapshot's epoch, which an acquire may have raised since the commit.
      long expected = merged ? Math.max(epoch, commit.epoch()) : epoch;
      Assertions.assertEquals(expected, commit.epoch(), what + " with another epoch");
    }
  }
}
