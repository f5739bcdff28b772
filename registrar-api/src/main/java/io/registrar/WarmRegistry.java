package io.registrar;

import io.registrar.internal.Daemons;
import io.registrar.record.Records;
import io.registrar.record.RecordsFollower;
import io.registrar.record.Registry;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.ClosedException;
import io.registrar.spi.SharedArrays;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * [For embedders] A copy of the registry that is kept up to date while another master leads. It is
 * read, decoded and verified once, then updated by every commit. {@link Registrar#recover(Storage,
 * RegistrarOptions, WarmRegistry)} thus processes only the latest commits instead of the whole
 * registry. It needs a storage whose changes can be followed ({@code Capability.CHANGES}).
 *
 * <p>It is best-effort and never fences: if the copy is missing or does not match, recovery reads
 * all records. One thread follows the change feed until {@link #close}. Thread-safe.
 */
public final class WarmRegistry implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(WarmRegistry.class);

  /** Short, because closing the storage waits for this read. */
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(1);

  private static final long PAUSE_MILLIS = 200;

  /** Longer than applying a backlog takes, and shorter than rereading all records. */
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(2);

  private final Storage storage;
  private final RegistrarOptions options;
  private final RegistryReader reader;
  private final RecordsFollower follower;
  private final WarmCopy copy = new WarmCopy();
  private final FollowedHead followed;
  private final AtomicReference<@Nullable ChangeFeed> open = new AtomicReference<>();
  private volatile Optional<RecoveryException> moved = Optional.empty();

  private WarmRegistry(Storage storage, RegistrarOptions options) {
    this.storage = storage;
    this.options = options;
    this.followed = new FollowedHead(storage, options);
    this.reader = new RegistryReader(storage, options);
    this.follower = new RecordsFollower(options.types());
  }

  /**
   * Starts following the registry.
   *
   * @param storage the registry's storage; the caller closes it after closing this copy
   * @param options those that this master would lead with
   */
  public static WarmRegistry follow(Storage storage, RegistrarOptions options) {
    return follow(storage, options, Optional.empty());
  }

  /**
   * Starts following from a known state, so that nothing is read and decoded again.
   *
   * @param known the registry as it was, such as a registrar's last view
   */
  public static WarmRegistry follow(Storage storage, RegistrarOptions options, Registry known) {
    return follow(storage, options, Optional.of(known));
  }

  private static WarmRegistry follow(
      Storage storage, RegistrarOptions options, Optional<Registry> known) {
    WarmRegistry warm = new WarmRegistry(storage, options);
    Daemons.start("registrar-warm-copy", () -> warm.run(known));
    return warm;
  }

  /**
   * The registry with every commit that was acknowledged before the call, as {@link
   * RegistryReader#read()} returns it. If the copy is current or catches up soon, only the header
   * is read.
   *
   * @throws StorageException if it could not be read; {@code UnavailableException} may be transient
   * @throws RecoveryException if what was read must not be served
   */
  public Registry read() throws StorageException, RecoveryException {
    return reader.read(options.fetchTimeout(), this::since);
  }

  private Optional<Registry> since(long version) {
    try {
      return copy.await(version, CATCH_UP_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  /** The latest copy, which may be stale. */
  public Optional<Registry> latest() {
    return copy.latest();
  }

  /**
   * Waits for a copy. A master without one should let a master that has one win the election.
   *
   * @return false on timeout, failed validation or close
   */
  public boolean awaitCopy(Duration timeout) throws InterruptedException {
    return copy.await(timeout);
  }

  /**
   * Fails if the registry has moved, in which case a standby on this storage can never lead. Does
   * not block.
   *
   * @throws RecoveryException naming the new location
   */
  public void requireStillHere() throws RecoveryException {
    if (moved.isPresent()) {
      throw moved.get();
    }
  }

  /** The records at exactly this version; waits briefly for the copy to catch up. */
  Optional<Records> at(long version) {
    return since(version).filter(copy -> copy.version() == version).map(Registry::records);
  }

  private void run(Optional<Registry> known) {
    String loggedReason = "";
    Optional<Registry> resumeFrom = known;
    try {
      while (!copy.isClosed()) {
        try {
          Registry from = resumeFrom.isPresent() ? resumeFrom.get() : reader.read(READ_TIMEOUT);
          resumeFrom = Optional.empty();
          moved = Optional.empty();
          follow(from);
          loggedReason = "";
        } catch (UnavailableException | ClosedException e) {
          LOG.debug("the warm copy of the registry is temporarily unavailable", e);
        } catch (StorageException | RecoveryException | IllegalArgumentException e) {
          moved = move(e).or(() -> moved);
          String reason = String.valueOf(e.getMessage());
          if (!reason.equals(loggedReason)) { // do not log every retry
            LOG.warn("cannot maintain a warm copy of the registry: {}", reason);
          }
          loggedReason = reason;
          copy.refuse();
        }
        copy.drop();
        copy.pause(PAUSE_MILLIS);
      }
    } catch (InterruptedException e) {
      LOG.debug("interrupted; no longer updating the warm copy", e);
    }
  }

  private static Optional<RecoveryException> move(Exception failure) {
    return failure instanceof RecoveryException refusal
            && RegistryMovedException.in(refusal).isPresent()
        ? Optional.of(refusal)
        : Optional.empty();
  }

  /** Applies changes until the feed requires a new snapshot or this is closed. */
  private void follow(Registry read)
      throws StorageException, RecoveryException, InterruptedException {
    Registry now = read;
    copy.keep(now);
    try (ChangeFeed feed = storage.changes(now.version())) {
      open.set(feed);
      // Either a concurrent close sees the feed, or this thread sees the close.
      boolean running = !copy.isClosed();
      while (running) {
        Optional<ChangeEvent> event = next(feed);
        if (event.isPresent() && event.get() instanceof ChangeEvent.Committed commit) {
          failIfMoved(commit);
          Records after = follower.after(now.records(), commit.batch());
          now = new Registry(commit.version(), commit.epoch(), after);
          copy.keep(now);
          followed.saw(commit);
        }
        followed.recordIfDue();
        running =
            !copy.isClosed() && !(event.orElse(null) instanceof ChangeEvent.StartFromSnapshot);
      }
    }
  }

  /**
   * Detects a move's final commit in the feed. Its leader is terminating, and if that costs the
   * source its quorum, the header can no longer be read from the storage.
   */
  private void failIfMoved(ChangeEvent.Committed commit) throws RecoveryException {
    boolean mayBeLast = commit.batch().deletes().contains(RegistryHeader.NO_RECORD);
    if (mayBeLast && RegistryHeader.read(commit.batch().header()).state() == RegistryState.MOVED) {
      RegistryValidation.of(storage, options)
          .check(commit.batch().header(), commit.epoch(), commit.version());
    }
  }

  /** Empty if the storage is unavailable; the feed later resumes where it stopped. */
  private Optional<ChangeEvent> next(ChangeFeed feed)
      throws StorageException, InterruptedException {
    try {
      return Optional.of(SharedArrays.next(feed, FollowedHead.PERIOD));
    } catch (UnavailableException e) {
      LOG.debug("the change feed is temporarily unavailable", e);
      copy.pause(PAUSE_MILLIS);
      return Optional.empty();
    }
  }

  /**
   * Stops following and releases the copy. Waits only for a write of the witness that is under way,
   * and for a bounded time. Idempotent.
   */
  @Override
  public void close() {
    copy.close();
    followed.close();
    ChangeFeed feed = open.get();
    if (feed != null) {
      feed.close();
    }
  }
}
