package io.registrar.internal.elector.follow;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.RegistrarObserver;
import io.registrar.RegistrarOptions;
import io.registrar.internal.base.thread.ContextLoader;
import io.registrar.internal.base.value.Formats;
import io.registrar.internal.elector.standing.Standing;
import io.registrar.internal.elector.standing.Standing.Phase;
import io.registrar.internal.elector.standing.StandingCell;
import io.registrar.internal.elector.standing.StandingEvent;
import io.registrar.internal.elector.standing.Trouble;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.internal.registrar.recovery.RegistrarSetup;
import io.registrar.internal.registrar.recovery.VerifyingReader;
import io.registrar.internal.registrar.watch.LatestRegistry;
import io.registrar.internal.registrar.watch.LatestRegistry.State;
import io.registrar.internal.registrar.watch.Receiver;
import io.registrar.internal.registrar.watch.WatchLoop;
import io.registrar.internal.registrar.watch.WatchedRecords;
import io.registrar.internal.registrar.witness.UnfitRegistryException;
import io.registrar.internal.registrar.witness.WitnessDirectory;
import io.registrar.record.MasterInfo;
import io.registrar.record.MigrationMark;
import io.registrar.record.Migrator;
import io.registrar.record.Registry;
import io.registrar.spi.Capability;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.watch.Watch;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns what this master holds: its copy of the records, how old that is, and, while it stands by,
 * its witness. It outlives terms and the reopening of the storage. Thread-safe.
 *
 * <p>A leader's commits advance the copy. On a standby, a {@link FeedFollower} does so if the
 * storage has a feed, and a {@link HeadMonitor} confirms the age and the witness each second. A
 * copy that is too old all the same is read again, but only when somebody asks for it.
 */
public final class LocalCopy {
  private static final Logger LOG = LoggerFactory.getLogger(LocalCopy.class);

  /** A registry may have been read whole before it was refused, so that is not repeated at once. */
  private static final Duration UNFIT_FOR = Duration.ofSeconds(5);

  private final LatestRegistry latest = LatestRegistry.withRecentKeys();
  private final ContextLoader embedders = ContextLoader.current();
  private final StandingCell standing;
  private final WitnessDirectory directory;
  private final Duration maxAge;
  private final CachedValue<Long> versionRead;
  private volatile Optional<Source> source = Optional.empty();
  private volatile Optional<Standby> standby = Optional.empty();
  private volatile Optional<RefusedRead> lastRefusal = Optional.empty();

  @GuardedBy("this")
  private Optional<HeadMonitor> lastMonitor = Optional.empty();

  /** The threads of a standby, as far as its storage gives them work. */
  private record Standby(Optional<FeedFollower> follower, Optional<HeadMonitor> monitor) {}

  private record RefusedRead(UnfitRegistryException why, Deadline readAgain) {}

  private record Source(Storage storage, RegistrarSetup setup, CatchUpReads current) {
    VerifyingReader reader() {
      return new VerifyingReader(storage, setup);
    }
  }

  public LocalCopy(StandingCell standing) {
    this(standing, WitnessDirectory.BY_PATH);
  }

  public LocalCopy(StandingCell standing, WitnessDirectory directory) {
    this.directory = directory;
    this.standing = standing;
    this.maxAge = standing.get().rules().copyAge();
    this.versionRead = new CachedValue<>(() -> read().version(), maxAge);
  }

  /** With the result, whatever is read or committed becomes this copy. */
  public RegistrarSetup setup(
      RegistrarOptions options, RegistrarObserver observer, ForeignCalls calls) {
    return new RegistrarSetup(options, Formats.NEWEST_LEVEL, latest, observer, calls, directory)
        .migrating();
  }

  /** Makes this storage the source of the copy. */
  public void attach(Storage storage, RegistrarSetup setup) {
    lastRefusal = Optional.empty();
    // Between a term and the standby that follows it, the copy is about to catch up too.
    BooleanSupplier catchesUp =
        () -> follower().isPresent() || (feeds(storage) && standing.get().phase() != Phase.ENDED);
    source =
        Optional.of(
            new Source(storage, setup, new CatchUpReads(storage, latest, catchesUp, this::read)));
  }

  /**
   * Keeps the copy and the witness current until the next takeover. Called again, it replaces the
   * threads that have ended.
   *
   * @param votes whether this master's member does; empty if the storage has no members
   */
  public synchronized void standBy(Supplier<Optional<Boolean>> votes) {
    Source from = source.orElse(null);
    if (from == null) {
      return;
    }
    standing.report(StandingEvent.Step.THREADS_RESTARTED);
    Storage storage = from.storage();
    boolean feeds = feeds(storage);
    boolean monitored =
        feeds
            || storage.membershipAdmin().isPresent()
            || from.setup().options().witness().isPresent();
    if (monitored && lastMonitor.filter(HeadMonitor::isWorking).isEmpty()) {
      lastMonitor.ifPresent(HeadMonitor::stop);
      lastMonitor = Optional.of(new HeadMonitor(from.reader(), votes, standing));
    }
    Optional<FeedFollower> follower = follower();
    if (feeds && follower.filter(FeedFollower::isWorking).isEmpty()) {
      follower.ifPresent(FeedFollower::close);
      follower = Optional.of(new FeedFollower(storage, from.setup(), standing));
    }
    standby = Optional.of(new Standby(follower, lastMonitor.filter(running -> monitored)));
  }

  /** Ends the standby. The caller recovers with the follower, if there is one, and closes it. */
  public synchronized Optional<FeedFollower> takeOver() {
    Optional<FeedFollower> last = follower();
    standby = Optional.empty();
    lastMonitor.ifPresent(HeadMonitor::stop);
    return last;
  }

  /** Leaves the storage, and runs its closing. The witness is not written after this returns. */
  public void detach(Runnable closeStorage) {
    Optional<HeadMonitor> last;
    Optional<FeedFollower> followed;
    synchronized (this) {
      source = Optional.empty();
      followed = takeOver();
      last = lastMonitor;
      lastMonitor = Optional.empty();
    }
    followed.ifPresent(FeedFollower::close);
    standing.report(StandingEvent.Step.STORAGE_CLOSED);
    closeStorage.run();
    last.ifPresent(HeadMonitor::awaitEnd);
  }

  /** For those who wait for the copy's changes on a thread of their own. */
  public LatestRegistry latest() {
    return latest;
  }

  /** The copy, however old. Does not block. */
  public Optional<State> last() {
    return latest.state();
  }

  /**
   * The copy, read again if it is too old; the old one if that fails.
   *
   * @throws UnavailableException if there is none
   */
  public State get() throws UnavailableException {
    try {
      if (isOlderThan(maxAge)) {
        versionRead.get();
      }
      return last().orElseThrow();
    } catch (UnavailableException e) {
      LOG.debug("cannot refresh the copy", e); // callers see its age
      return last().orElseThrow(() -> e);
    }
  }

  /** The records with every commit that was acknowledged before the call, by one attempt. */
  public Registry current(Deadline deadline) throws StorageException, InterruptedException {
    Optional<Trouble> refusal = standing.get().againstServing();
    if (refusal.isPresent()) {
      throw new UnavailableException(refusal.get().words());
    }
    return source().current().read(deadline);
  }

  /** Has a standby's copy read again if it is too old, and waits for that at most this long. */
  public void refresh(Duration wait) {
    if (standby.isPresent() && isOlderThan(maxAge)) {
      versionRead.refreshInBackground(wait);
    }
  }

  /** Whether a takeover would begin a conversion, or might. Does not block. */
  public boolean awaitsConversion() {
    Migrator migrator = latest.migrator();
    return !migrator.isEmpty()
        && last()
            .map(State::stored)
            .map(
                it ->
                    it.version() > 0
                        && migrator.isPending(it.records())
                        && !MigrationMark.in(it.records()).isConverting())
            .orElse(true);
  }

  /** A sentence for operators while a migration is pending or running. */
  public Optional<String> migrationProgress() {
    return latest.migrator().progress(last().map(it -> it.stored().records()));
  }

  /** A look at the copy, for the standing; empty if there is no copy. Does not block. */
  public Optional<StandingEvent> inspect(MasterInfo self) {
    boolean readsWork =
        standby.filter(it -> it.follower().isEmpty()).isPresent()
            && versionRead.isWorking(Standing.CONFIRMED_WITHIN);
    return last()
        .map(
            copy ->
                new StandingEvent.CopySeen(
                    copy.registry().version(),
                    copy.age(),
                    readsWork,
                    copy.registry().get(MasterInfo.TYPE, MasterInfo.LEADING),
                    self));
  }

  /** Notes why a read or a recovery has failed, so that it is not repeated at once. */
  public void refused(UnfitRegistryException why) {
    if (!(why.getCause() instanceof StorageException
        || why.getCause() instanceof TimeoutException)) {
      lastRefusal = Optional.of(new RefusedRead(why, Deadline.after(UNFIT_FOR)));
    }
    if (why.unreadable().isPresent()) {
      standing.report(new StandingEvent.RegistryRefused(why, System.nanoTime()));
    }
  }

  /** Waits for a followed copy, and briefly for the first check; false if no copy has come. */
  public boolean await(Duration timeout) throws InterruptedException {
    Optional<HeadMonitor> monitored = standby.flatMap(Standby::monitor);
    if (monitored.isPresent()) {
      monitored.get().awaitReading();
    }
    Optional<FeedFollower> followed = follower();
    return followed.isEmpty() || followed.get().awaitCopy(timeout);
  }

  public <V> Watch watch(
      Supplier<String> whyStale,
      WatchedRecords<V> selection,
      Receiver<V> listener,
      ForeignCalls calls) {
    try (var loader = embedders.orCallers().enter()) {
      return WatchLoop.start(
          latest, () -> refresh(Duration.ZERO), whyStale, selection, listener, calls);
    }
  }

  /** Lets each watch end. */
  public void close() {
    latest.close();
  }

  private boolean isOlderThan(Duration age) {
    return last().filter(copy -> copy.age().compareTo(age) < 0).isEmpty();
  }

  private static boolean feeds(Storage storage) {
    return storage.capabilities().contains(Capability.CHANGES) || storage.mergedFeed().isPresent();
  }

  private Optional<FeedFollower> follower() {
    return standby.flatMap(Standby::follower);
  }

  private Source source() throws UnavailableException {
    return source.orElseThrow(() -> new UnavailableException("the storage is not open"));
  }

  /** What it reads also arrives in {@link #latest}. */
  private Registry read() throws StorageException, UnfitRegistryException {
    Optional<RefusedRead> last = lastRefusal;
    if (last.isPresent() && !last.get().readAgain().hasPassed()) {
      throw last.get().why();
    }
    long begun = System.nanoTime();
    Source from = source();
    Optional<FeedFollower> followed = follower();
    Optional<Registry> known = last().map(State::stored);
    Duration timeout = from.setup().options().fetchTimeout();
    try (var loader = embedders.enter()) { // any thread may have asked for this
      Registry found =
          followed.isPresent()
              ? followed.get().read()
              : from.reader().read(timeout, at -> known.filter(it -> it.version() == at));
      standing.report(new StandingEvent.RecordsRead(begun));
      return latest.shown(found);
    } catch (UnfitRegistryException e) {
      e.unreadable().ifPresent(records -> FeedFollower.logIfNew(records, e, standing));
      refused(e);
      throw e;
    }
  }
}
