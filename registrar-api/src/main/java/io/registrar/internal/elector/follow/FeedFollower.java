package io.registrar.internal.elector.follow;

import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.message.DeduplicatedWarning;
import io.registrar.internal.base.thread.GrowingPause;
import io.registrar.internal.base.thread.Reports;
import io.registrar.internal.elector.standing.Standing;
import io.registrar.internal.elector.standing.StandingCell;
import io.registrar.internal.elector.standing.StandingEvent;
import io.registrar.internal.elector.standing.Trouble;
import io.registrar.internal.registrar.calls.CallSite;
import io.registrar.internal.registrar.recovery.KnownRecords;
import io.registrar.internal.registrar.recovery.RegistrarSetup;
import io.registrar.internal.registrar.recovery.VerifyingReader;
import io.registrar.internal.registrar.watch.LatestRegistry;
import io.registrar.internal.registrar.witness.UnfitRegistryException;
import io.registrar.internal.registrar.witness.Unreadable;
import io.registrar.record.Records;
import io.registrar.record.Registry;
import io.registrar.spi.ClosedException;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a verified copy of the registry by the storage's change feed, on a thread of its own. It
 * reads all records when the feed cannot continue the copy. Never fences. Thread-safe.
 */
public final class FeedFollower implements KnownRecords, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FeedFollower.class);

  /** Spares a storage whose feed breaks again and again. */
  private static final Duration REREAD_PERIOD = Duration.ofSeconds(5);

  /** An unreadable record is tried again after so long, and then at doubling intervals. */
  private static final Duration FIRST_REPAIR_WAIT = Duration.ofSeconds(10);

  private static final Duration LONGEST_REPAIR_WAIT = Duration.ofMinutes(5);

  private static final Duration PROBE = Duration.ofSeconds(1);

  /** Longer than applying a backlog takes, and shorter than rereading all records. */
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(2);

  private static final String NO_COPY = "cannot maintain a warm copy of the registry";
  private static final Set<Stage> EXPECTING = Set.of(Stage.LOADING, Stage.BETWEEN_ATTEMPTS);
  private static final Work CLOSED = new Work(Stage.GIVEN_UP, "the copy was closed");

  private final RegistrarSetup setup;
  private final LatestRegistry latest;
  private final StandingCell standing;
  private final VerifyingReader reader;
  private final StandbyThread thread;
  private final CommitApplier follower;
  private volatile Work work =
      new Work(Stage.LOADING, "this master has not finished reading its copy");

  // Confined to the thread that follows.
  private final DeduplicatedWarning warning = new DeduplicatedWarning(LOG);
  private long brokenAt = -1;
  private long readAt = System.nanoTime() - REREAD_PERIOD.toNanos();
  private final GrowingPause repairWait = new GrowingPause(FIRST_REPAIR_WAIT, LONGEST_REPAIR_WAIT);
  private boolean sparing;
  private boolean feedWorked;

  private enum Stage {
    LOADING,
    FOLLOWING,
    /** The storage is unavailable, or the feed has just broken. */
    BETWEEN_ATTEMPTS,
    /** No copy is to be expected soon. */
    GIVEN_UP,
    AWAITING_REPAIR
  }

  /** What the thread is doing, and why it last had no current copy. */
  private record Work(Stage stage, String whyNone) {}

  /** Starts following, from the latest state of the setup if it has one. */
  public FeedFollower(Storage storage, RegistrarSetup setup, StandingCell standing) {
    this.setup = setup;
    this.latest = setup.latest();
    this.standing = standing;
    this.reader = new VerifyingReader(storage, setup);
    this.thread = new StandbyThread("registrar-warm-copy", standing, this::run);
    this.follower = new CommitApplier(storage, setup, thread);
    thread.start();
  }

  /**
   * With every commit acknowledged before the call. Reads only the header if the copy is current.
   */
  public Registry read() throws StorageException, UnfitRegistryException {
    prepare();
    Optional<Unreadable> known = standing.get().unreadable();
    if (work.stage == Stage.AWAITING_REPAIR && known.isPresent()) {
      throw new UnfitRegistryException(known.get(), null);
    }
    return reader.read(setup.options().fetchTimeout(), this::since);
  }

  /** A second read of all records beside the first would end later, and take twice the heap. */
  @Override
  public void prepare() {
    Deadline end = Deadline.after(setup.options().fetchTimeout());
    while (work.stage == Stage.LOADING
        && !end.hasPassed()
        && !latest.isClosed()
        && !Thread.currentThread().isInterrupted()
        && setup.calls().watcher.blocked().stream().noneMatch(it -> it.place() == CallSite.CODEC)) {
      awaitQuietly(() -> work.stage != Stage.LOADING, end.atMost(PROBE).left());
    }
  }

  private Optional<Registry> since(long version) {
    awaitQuietly(
        () -> followed().filter(copy -> copy.version() < version).isEmpty(), CATCH_UP_TIMEOUT);
    return followed().filter(copy -> copy.version() >= version);
  }

  private void awaitQuietly(BooleanSupplier condition, Duration most) {
    try {
      latest.await(condition, most);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** The copy, while the feed continues it. */
  public Optional<Registry> followed() {
    return work.stage == Stage.FOLLOWING ? published() : Optional.empty();
  }

  /** Waits for a copy; false on timeout, close, or if none is to be expected soon. */
  public boolean awaitCopy(Duration timeout) throws InterruptedException {
    latest.await(() -> !EXPECTING.contains(work.stage), timeout);
    return followed().isPresent();
  }

  /** Waits briefly for the copy to catch up. */
  @Override
  public Optional<Records> at(long version) {
    Optional<Registry> found = since(version).filter(it -> it.version() == version);
    if (found.isEmpty() && version > 0) {
      String why =
          followed()
              .map(it -> "the copy is at version " + it.version() + ", the storage at " + version)
              .orElse(work.whyNone);
      Reports.add(() -> LOG.warn("the takeover reads all records: {}", why));
    }
    return found.map(Registry::records);
  }

  private void run() {
    try {
      do {
        attempt();
      } while (thread.pause(CommitApplier.PAUSE));
    } finally {
      enter(Stage.GIVEN_UP, "the thread that kept the copy has ended");
    }
  }

  private void attempt() {
    try {
      followOrAwaitRepair();
      warning.reset();
    } catch (UnavailableException | ClosedException e) {
      LOG.debug("the warm copy of the registry is temporarily unavailable", e);
      Duration limit = setup.options().fetchTimeout();
      if (work.stage == Stage.LOADING
          && Duration.ofNanos(System.nanoTime() - readAt).compareTo(limit.dividedBy(2)) > 0) {
        warning.warn(
            NO_COPY, e.getMessage() + "; a large registry may need a longer fetch timeout");
      }
      enter(Stage.BETWEEN_ATTEMPTS, String.valueOf(e.getMessage()));
    } catch (StorageException | UnfitRegistryException | IllegalArgumentException e) {
      if (e instanceof UnfitRegistryException refusal && refusal.hasMoved()) {
        thread.report(new StandingEvent.RegistryRefused(refusal, System.nanoTime()));
      }
      if (!isRefusedAlready(Causes.message(e))) {
        thread.report(new StandingEvent.CopyRefused(Causes.message(e)));
        warning.warn(NO_COPY, Causes.message(e));
      }
      abandon(Stage.GIVEN_UP, Causes.message(e), follower.merges());
    } catch (RuntimeException e) { // says nothing against the copy, so that is continued
      warning.warn(NO_COPY, e);
      enter(Stage.GIVEN_UP, e.toString());
    }
  }

  /** The {@link HeadMonitor} logs a refusal of the header. It may still be at its first check. */
  private boolean isRefusedAlready(String why) {
    Predicate<Standing> same =
        now ->
            now.againstServing()
                .filter(it -> it.kind() == Trouble.Kind.REGISTRY_REFUSED && it.detail().equals(why))
                .isPresent();
    try {
      Predicate<Standing> checked =
          now -> now.againstServing().isPresent() || !now.has(Trouble.Kind.NOT_REACHED);
      return same.test(standing.await(checked, Deadline.after(Duration.ofSeconds(1))));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void followOrAwaitRepair() throws StorageException, UnfitRegistryException {
    try (ReadAhead ahead = new ReadAhead(follower::feedAfter)) {
      followOnce(ahead);
    } catch (UnfitRegistryException e) {
      Unreadable found = e.unreadable().orElseThrow(() -> e);
      logIfNew(found, e, standing);
      report(found);
      abandon(Stage.AWAITING_REPAIR, found.explanation(), true);
      follower.awaitRepair(found, Deadline.after(repairWait.next()), this::report);

      enter(Stage.GIVEN_UP, found.explanation());
    }
  }

  /** Whichever read meets the records first logs them, because only it has the cause's stack. */
  static void logIfNew(Unreadable found, UnfitRegistryException refusal, StandingCell standing) {
    if (standing.get().unreadable().filter(it -> it.keys().equals(found.keys())).isEmpty()) {
      LOG.error("this master cannot follow or lead: {}", found.explanation(), refusal.getCause());
    }
  }

  private void report(Unreadable records) {
    var refusal = new UnfitRegistryException(records, null);
    thread.report(new StandingEvent.RegistryRefused(refusal, System.nanoTime()));
  }

  /** Follows from the newest state in this process, or else from a read of all records. */
  private void followOnce(ReadAhead ahead) throws StorageException, UnfitRegistryException {
    Optional<Registry> from = published().filter(it -> it.version() != brokenAt);
    if (from.isEmpty()) {
      if (sparing && !isRereadWorthwhile()) {
        enter(Stage.GIVEN_UP, work.whyNone);
        thread.pause(PROBE);
        return;
      }
      enter(Stage.LOADING, work.whyNone);
      readAt = System.nanoTime();
      feedWorked = false;
      from = Optional.of(reader.readAll(reader.backgroundTimeout(), ahead::begin));
      brokenAt = -1;
      repairWait.reset();
      thread.report(new StandingEvent.RecordsRead(readAt));
    }
    enter(Stage.FOLLOWING, work.whyNone);
    CommitApplier.Break why = follower.follow(from.get(), ahead);
    feedWorked |= follower.hasAdvanced();
    abandon(
        Stage.BETWEEN_ATTEMPTS,
        why.explanation,
        follower.merges() || why == CommitApplier.Break.MISMATCH);
  }

  /**
   * Whether to read all records again, which burdens the storage and so is done once in {@link
   * #REREAD_PERIOD} at most. A feed of merged changes must also have worked since the last read, or
   * have the latest commit. Otherwise the leader may not keep the feed, and its next commit would
   * make the new copy useless.
   */
  private boolean isRereadWorthwhile() throws StorageException {
    return System.nanoTime() - readAt >= REREAD_PERIOD.toNanos()
        && (!follower.merges() || feedWorked || follower.isFeedKept());
  }

  private void abandon(Stage next, String why, boolean spareTheStorage) {
    brokenAt = published().map(Registry::version).orElse(-1L);
    sparing = spareTheStorage;
    enter(next, why);
  }

  private void enter(Stage next, String whyNone) {
    synchronized (this) {
      work = thread.isStopped() ? CLOSED : new Work(next, whyNone);
    }
    latest.wakeAll();
  }

  private Optional<Registry> published() {
    return latest.state().map(LatestRegistry.State::stored);
  }

  boolean isWorking() {
    return thread.isWorking();
  }

  @Override
  public void close() {
    thread.stop();
    enter(CLOSED.stage, CLOSED.whyNone);
    follower.close();
  }
}
