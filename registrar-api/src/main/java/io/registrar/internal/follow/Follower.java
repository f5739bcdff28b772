package io.registrar.internal.follow;

import io.registrar.internal.Daemons;
import io.registrar.internal.recovery.KnownRecords;
import io.registrar.internal.recovery.Setup;
import io.registrar.internal.recovery.VerifyingReader;
import io.registrar.internal.witness.UnfitRegistryException;
import io.registrar.internal.witness.Unreadable;
import io.registrar.record.Records;
import io.registrar.record.Registry;
import io.registrar.spi.ClosedException;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.watch.internal.LatestRegistry;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a verified copy of the registry by the storage's change feed, on a thread of its own. It
 * reads all records when the feed cannot continue the copy. Never fences. Thread-safe.
 */
public final class Follower implements KnownRecords, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Follower.class);

  /** Spares a storage whose feed breaks again and again. */
  private static final Duration REREAD_PERIOD = Duration.ofSeconds(5);

  private static final long PROBE_MILLIS = 1_000;

  /** Longer than applying a backlog takes, and shorter than rereading all records. */
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(2);

  private final Setup setup;
  private final VerifyingReader reader;
  private final WarmCopy copy = new WarmCopy();
  private final ChangeFollower follower;
  private volatile Optional<UnfitRegistryException> moved = Optional.empty();
  private volatile Optional<Unreadable> unreadable = Optional.empty();
  private volatile boolean awaitsRepair;

  // Confined to the thread that follows.
  private Optional<Registry> given;
  private long brokenAt = -1;
  private long readAt = System.nanoTime() - REREAD_PERIOD.toNanos();
  private boolean sparing;
  private boolean feedWorked;

  private Follower(Storage storage, Setup setup, Optional<Registry> known) {
    this.setup = setup;
    this.reader = new VerifyingReader(storage, setup);
    this.follower = new ChangeFollower(storage, setup, copy);
    this.given = known;
  }

  /**
   * @param known a state to go on from, so that nothing is read again
   */
  public static Follower start(Storage storage, Setup setup, Optional<Registry> known) {
    Follower warm = new Follower(storage, setup, known);
    Daemons.start("registrar-warm-copy", warm::run);
    return warm;
  }

  /**
   * With every commit acknowledged before the call. Reads only the header if the copy is current.
   */
  public Registry read() throws StorageException, UnfitRegistryException {
    prepare();
    Optional<Unreadable> known = unreadable;
    if (awaitsRepair && known.isPresent()) {
      throw new UnfitRegistryException(known.get(), null);
    }
    return reader.read(setup.options().fetchTimeout(), this::since);
  }

  /** A second read of all records beside the first would end later, and take twice the heap. */
  @Override
  public void prepare() {
    try {
      copy.awaitLoad(setup.options().fetchTimeout());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private Optional<Registry> since(long version) {
    try {
      return copy.await(version, CATCH_UP_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  public Optional<Registry> latest() {
    return copy.latest();
  }

  public boolean awaitCopy(Duration timeout) throws InterruptedException {
    return copy.await(timeout);
  }

  public void requireStillHere() throws UnfitRegistryException {
    if (moved.isPresent()) {
      throw moved.get();
    }
  }

  /** Waits briefly for the copy to catch up. */
  @Override
  public Optional<Records> at(long version) {
    Optional<Registry> found = since(version).filter(it -> it.version() == version);
    if (found.isEmpty() && version > 0) {
      LOG.warn(
          "the takeover reads all records: {}",
          copy.latest()
              .map(it -> "the copy is at version " + it.version() + ", the storage at " + version)
              .orElseGet(copy::whyNone));
    }
    return found.map(Registry::records);
  }

  private void run() {
    String logged = "";
    try {
      while (!copy.isClosed()) {
        try {
          followOrAwaitRepair();
          logged = "";
        } catch (UnavailableException | ClosedException e) {
          LOG.debug("the warm copy of the registry is temporarily unavailable", e);
          copy.drop(String.valueOf(e.getMessage()));
        } catch (StorageException | UnfitRegistryException | IllegalArgumentException e) {
          moved = move(e).or(() -> moved);
          String reason = String.valueOf(e.getMessage());
          if (!reason.equals(logged)) { // do not log every retry
            LOG.warn("cannot maintain a warm copy of the registry: {}", reason);
          }
          logged = reason;
          abandon(reason, follower.merges());
          copy.giveUp();
        }
        copy.pause(ChangeFollower.PAUSE_MILLIS);
      }
    } catch (InterruptedException e) {
      LOG.debug("interrupted; no longer updating the warm copy", e);
    } finally {
      copy.drop("the thread that kept the copy has ended");
    }
  }

  private void followOrAwaitRepair()
      throws StorageException, UnfitRegistryException, InterruptedException {
    try {
      followOnce();
    } catch (UnfitRegistryException e) {
      Unreadable found = e.unreadable().orElseThrow(() -> e);
      if (unreadable.filter(before -> before.keys().equals(found.keys())).isEmpty()) {
        LOG.error("this master cannot follow or lead: {}", found.explanation());
      }
      unreadable = Optional.of(found);
      awaitsRepair = true;
      try {
        abandon(found.explanation(), true);
        copy.giveUp();
        follower.awaitRepair(found, left -> unreadable = Optional.of(left));
      } finally {
        awaitsRepair = false;
      }
    }
  }

  /** The records that keep it from following; empty if there are none. */
  public Optional<Unreadable> unreadable() {
    return unreadable;
  }

  /** Follows from the newest state in this process, or else from a read of all records. */
  private void followOnce() throws StorageException, UnfitRegistryException, InterruptedException {
    Optional<Registry> from = given.or(() -> published().filter(it -> it.version() != brokenAt));
    given = Optional.empty();
    if (from.isEmpty()) {
      if (sparing && !isRereadWorthwhile()) {
        copy.giveUp();
        copy.pause(PROBE_MILLIS);
        return;
      }
      copy.beginLoad();
      readAt = System.nanoTime();
      feedWorked = false;
      from = Optional.of(reader.read(reader.backgroundTimeout()));
      moved = Optional.empty();
      unreadable = Optional.empty();
    }
    ChangeFollower.Break why = follower.follow(from.get());
    feedWorked |= !copy.latest().equals(from);
    abandon(why.explanation, follower.merges() || why == ChangeFollower.Break.MISMATCH);
  }

  /** It is not while the feed would break again at the next commit. */
  private boolean isRereadWorthwhile() throws StorageException, InterruptedException {
    return System.nanoTime() - readAt >= REREAD_PERIOD.toNanos()
        && (!follower.merges() || feedWorked || follower.isFeedKept());
  }

  private void abandon(String why, boolean spareTheStorage) {
    brokenAt = published().map(Registry::version).orElse(-1L);
    sparing = spareTheStorage;
    copy.drop(why);
  }

  private Optional<Registry> published() {
    return setup.latest().state().map(LatestRegistry.State::registry);
  }

  private static Optional<UnfitRegistryException> move(Exception failure) {
    return failure instanceof UnfitRegistryException refusal && refusal.hasMoved()
        ? Optional.of(refusal)
        : Optional.empty();
  }

  @Override
  public void close() {
    copy.close();
    follower.close();
  }
}
