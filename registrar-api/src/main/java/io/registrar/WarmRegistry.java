package io.registrar;

import io.registrar.internal.Daemons;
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
 * [For embedders] A copy of the registry that is kept up to date while another master leads. It is
 * read, decoded and verified once, then updated by every commit. {@link Registrar#recover(Storage,
 * RegistrarOptions, WarmRegistry)} thus processes only the latest commits instead of the whole
 * registry. It needs a storage whose changes can be followed ({@code Capability.CHANGES} or {@link
 * io.registrar.spi.MergedChanges}).
 *
 * <p>It is best-effort and never fences: if the copy is missing or does not match, recovery reads
 * all records. One thread follows the change feed until {@link #close}. Thread-safe.
 */
public final class WarmRegistry implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(WarmRegistry.class);

  /** Spares a storage whose feed breaks again and again. */
  private static final Duration REREAD_PERIOD = Duration.ofSeconds(5);

  private static final long PROBE_MILLIS = 1_000;

  /** Longer than applying a backlog takes, and shorter than rereading all records. */
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(2);

  private final RegistrarOptions options;
  private final RegistryReader reader;
  private final WarmCopy copy = new WarmCopy();
  private final ChangeFollower follower;
  private volatile Optional<RecoveryException> moved = Optional.empty();

  // Confined to the thread that follows.
  private Optional<Registry> given;
  private long brokenAt = -1;
  private long readAt = System.nanoTime() - REREAD_PERIOD.toNanos();
  private boolean sparing;
  private boolean feedWorked;

  private WarmRegistry(Storage storage, RegistrarOptions options, Optional<Registry> known) {
    this.options = options;
    this.reader = new RegistryReader(storage, options);
    this.follower = new ChangeFollower(storage, options, copy);
    this.given = known;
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
    WarmRegistry warm = new WarmRegistry(storage, options, known);
    Daemons.start("registrar-warm-copy", warm::run);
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
    awaitLoad();
    return reader.read(options.fetchTimeout(), this::since);
  }

  /** A second read of all records beside the first would end later, and take twice the heap. */
  void awaitLoad() {
    try {
      copy.awaitLoad(options.fetchTimeout());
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
          followOnce();
          logged = "";
        } catch (UnavailableException | ClosedException e) {
          LOG.debug("the warm copy of the registry is temporarily unavailable", e);
          copy.drop(String.valueOf(e.getMessage()));
        } catch (StorageException | RecoveryException | IllegalArgumentException e) {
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

  /** Follows from the newest state in this process, or else from a read of all records. */
  private void followOnce() throws StorageException, RecoveryException, InterruptedException {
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
    return options.latest().state().map(LatestRegistry.State::registry);
  }

  private static Optional<RecoveryException> move(Exception failure) {
    return failure instanceof RecoveryException refusal
            && RegistryMovedException.in(refusal).isPresent()
        ? Optional.of(refusal)
        : Optional.empty();
  }

  /**
   * Stops following and releases the copy. Waits only for a write of the witness that is under way,
   * and for a bounded time. Idempotent.
   */
  @Override
  public void close() {
    copy.close();
    follower.close();
  }
}
