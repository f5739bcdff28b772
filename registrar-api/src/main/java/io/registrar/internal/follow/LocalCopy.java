package io.registrar.internal.follow;

import io.registrar.RegistrarObserver;
import io.registrar.RegistrarOptions;
import io.registrar.internal.header.RegistryHeader;
import io.registrar.internal.recovery.Setup;
import io.registrar.internal.recovery.VerifyingReader;
import io.registrar.internal.witness.UnfitRegistryException;
import io.registrar.internal.witness.Unreadable;
import io.registrar.record.Registry;
import io.registrar.spi.Capability;
import io.registrar.spi.MembershipAdmin;
import io.registrar.spi.MergedChanges;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.watch.Watch;
import io.registrar.watch.internal.LatestRegistry;
import io.registrar.watch.internal.LatestRegistry.State;
import io.registrar.watch.internal.WatchLoop;
import io.registrar.watch.internal.WatchedRecords;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns what this master holds: its copy of the records, how old that is, and, while it stands by,
 * its witness. It outlives terms and the reopening of the storage. Thread-safe.
 *
 * <p>A leader's commits advance the copy. On a standby, a {@link Follower} does so if the storage
 * has a feed, and a {@link HeadWatch} confirms the age and the witness each second. A copy that is
 * too old all the same is read again, but only when somebody asks for it.
 */
public final class LocalCopy {
  private static final Logger LOG = LoggerFactory.getLogger(LocalCopy.class);

  /** How far beyond its maximum age a copy may be while a confirmation is under way. */
  private static final Duration CONFIRMED_WITHIN = Duration.ofSeconds(3);

  /** A registry may have been read whole before it was refused, so that is not repeated at once. */
  private static final Duration UNFIT_FOR = Duration.ofSeconds(5);

  private final LatestRegistry latest = new LatestRegistry();
  private final Duration maxAge;
  private final CachedValue<Long> versionRead;
  private volatile Optional<Source> source = Optional.empty();
  private volatile Optional<Follower> follower = Optional.empty();
  private volatile Optional<HeadWatch> watch = Optional.empty();
  private volatile boolean standsBy;
  private volatile @Nullable UnfitRegistryException unfit;
  private volatile Deadline readAgain = Deadline.after(Duration.ZERO);

  private record Source(Storage storage, Setup setup, CurrentReads current) {
    VerifyingReader reader() {
      return new VerifyingReader(storage, setup);
    }
  }

  public LocalCopy(Duration maxAge) {
    this.maxAge = maxAge;
    this.versionRead = new CachedValue<>(() -> read().version(), maxAge);
  }

  /** With the result, whatever is read or committed becomes this copy. */
  public Setup setup(RegistrarOptions options, RegistrarObserver observer) {
    return new Setup(options, RegistryHeader.NEWEST_LEVEL, latest, observer);
  }

  /** Makes this storage the source of the copy. */
  public void attach(Storage storage, Setup setup) {
    unfit = null;
    source =
        Optional.of(
            new Source(
                storage, setup, new CurrentReads(storage, latest, feeds(storage), this::read)));
  }

  /**
   * Keeps the copy and the witness current until the next takeover. Idempotent.
   *
   * @param eachSecond more for the thread that watches the header
   */
  public synchronized void standBy(Runnable eachSecond) {
    Source from = source.orElse(null);
    if (from == null) {
      return;
    }
    Storage storage = from.storage();
    boolean feeds = feeds(storage);
    boolean watched =
        feeds || storage instanceof MembershipAdmin || from.setup().options().witness().isPresent();
    if (watched && watch.filter(HeadWatch::isRunning).isEmpty()) {
      watch = Optional.of(HeadWatch.start(from.reader(), eachSecond));
    }
    if (feeds && follower.isEmpty()) {
      follower = Optional.of(Follower.start(storage, from.setup(), Optional.empty()));
    }
    standsBy = true;
  }

  /** Ends the standby. The caller recovers with the follower, if there is one, and closes it. */
  public synchronized Optional<Follower> takeOver() {
    standsBy = false;
    watch.ifPresent(HeadWatch::stop);
    Optional<Follower> last = follower;
    follower = Optional.empty();
    return last;
  }

  /** Leaves the storage, and runs its closing. The witness is not written after this returns. */
  public void detach(Runnable closeStorage) {
    Optional<HeadWatch> last;
    Optional<Follower> followed;
    synchronized (this) {
      source = Optional.empty();
      followed = takeOver();
      last = watch;
      watch = Optional.empty();
    }
    followed.ifPresent(Follower::close);
    closeStorage.run();
    last.ifPresent(HeadWatch::awaitEnd);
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
    String refusal = refusal();
    if (!refusal.isEmpty()) {
      throw new UnavailableException(refusal);
    }
    return source().current().read(deadline);
  }

  /** Has a standby's copy read again if it is too old, and waits for that at most this long. */
  public void refresh(Duration wait) {
    if (standsBy && isOlderThan(maxAge)) {
      versionRead.refreshInBackground(wait);
    }
  }

  /** Why a standby with this copy is not in order; empty if it is. Does not block. */
  public String trouble() {
    // Without a feed nobody reads between two questions, so the last attempt counts, not the age.
    boolean readable = standsBy && follower.isEmpty() && versionRead.isWorking(CONFIRMED_WITHIN);
    refresh(Duration.ZERO);
    String outage = watch.map(HeadWatch::outage).orElse("");
    if (!outage.isEmpty()) {
      return outage;
    }
    if (last().isEmpty()) {
      return "it has no copy of the records yet";
    }
    boolean stale = !readable && isOlderThan(maxAge.plus(CONFIRMED_WITHIN));
    return stale ? "it has no current copy of the records" : "";
  }

  /** The records that keep this master from following and leading; empty if it knows of none. */
  public Optional<Unreadable> unreadable() {
    long held = last().map(copy -> copy.registry().version()).orElse(-1L);
    return Stream.of(
            follower.flatMap(Follower::unreadable),
            Optional.ofNullable(unfit).flatMap(UnfitRegistryException::unreadable))
        .flatMap(Optional::stream)
        .filter(found -> found.version() > held)
        .max(Comparator.comparingLong(Unreadable::version));
  }

  /** Notes why a read or a recovery has failed, so that it is not repeated at once. */
  public void refused(UnfitRegistryException why) {
    if (!(why.getCause() instanceof StorageException
        || why.getCause() instanceof TimeoutException)) {
      readAgain = Deadline.after(UNFIT_FOR);
      unfit = why;
    }
  }

  /** Why this master, if elected, would refuse the registry; empty if it would not. */
  public String refusal() {
    return watch.map(HeadWatch::refusal).orElse("");
  }

  /**
   * @throws UnfitRegistryException if the registry is known to have moved; it names the target
   */
  public void requireStillHere() throws UnfitRegistryException {
    Optional<Follower> followed = follower;
    if (followed.isPresent()) {
      followed.get().requireStillHere();
    }
    Optional<HeadWatch> watched = watch;
    if (watched.isPresent()) {
      watched.get().requireStillHere();
    }
  }

  /** Waits for a followed copy, and briefly for any {@link #refusal}; false if none has come. */
  public boolean await(Duration timeout) throws InterruptedException {
    Optional<HeadWatch> watched = watch;
    if (watched.isPresent()) {
      watched.get().awaitReading();
    }
    Optional<Follower> followed = follower;
    return followed.isEmpty() || followed.get().awaitCopy(timeout);
  }

  public <V> Watch watch(
      Supplier<String> whyStale, WatchedRecords<V> selection, Consumer<Watch.Update<V>> listener) {
    return WatchLoop.start(latest, () -> refresh(Duration.ZERO), whyStale, selection, listener);
  }

  /** Lets each watch end. */
  public void close() {
    latest.close();
  }

  private boolean isOlderThan(Duration age) {
    return last().filter(copy -> copy.age().compareTo(age) < 0).isEmpty();
  }

  private static boolean feeds(Storage storage) {
    return storage.capabilities().contains(Capability.CHANGES) || storage instanceof MergedChanges;
  }

  private Source source() throws UnavailableException {
    return source.orElseThrow(() -> new UnavailableException("the storage is not open"));
  }

  /** What it reads also arrives in {@link #latest}. */
  private Registry read() throws StorageException, UnfitRegistryException {
    UnfitRegistryException last = unfit;
    if (last != null && !readAgain.hasPassed()) {
      throw last;
    }
    Source from = source();
    Optional<Follower> followed = follower;
    Optional<Registry> known = last().map(State::registry);
    Duration timeout = from.setup().options().fetchTimeout();
    try {
      Registry found =
          followed.isPresent()
              ? followed.get().read()
              : from.reader().read(timeout, at -> known.filter(it -> it.version() == at));
      unfit = null;
      return found;
    } catch (UnfitRegistryException e) {
      refused(e);
      throw e;
    }
  }
}
