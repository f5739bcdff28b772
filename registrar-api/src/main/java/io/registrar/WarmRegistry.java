package io.registrar;

import io.registrar.internal.follow.FeedFollower;
import io.registrar.internal.recovery.RegistrarSetup;
import io.registrar.internal.standing.Standing;
import io.registrar.internal.standing.StandingCell;
import io.registrar.internal.witness.UnfitRegistryException;
import io.registrar.record.Registry;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.watch.internal.Lineage;
import java.time.Duration;
import java.util.Optional;

/**
 * [For embedders] A copy of the registry that is kept up to date while another master leads. It is
 * read, decoded and verified once, then updated by every commit. {@link Registrar#recover(Storage,
 * RegistrarOptions, WarmRegistry)} thus processes only the latest commits instead of the whole
 * registry. It needs a storage whose changes can be followed ({@code Capability.CHANGES} or {@link
 * io.registrar.spi.MergedChanges}).
 *
 * <p>It is best-effort and never fences: if the copy is missing or does not match, recovery reads
 * all records. One thread follows the change feed until {@link #close}. Thread-safe.
 *
 * @deprecated {@code LeaderElector.on} keeps such a copy; read it with {@code copy} or {@code
 *     watch}
 */
@Deprecated
public final class WarmRegistry implements AutoCloseable {
  final FeedFollower follower;
  private final StandingCell standing = new StandingCell(new Standing.Rules(Duration.ZERO, false));

  private WarmRegistry(Storage storage, RegistrarOptions options, Optional<Registry> known) {
    RegistrarSetup setup = options.setup();
    known.ifPresent(state -> setup.latest().read(setup.latest().mark(), state, Lineage.NONE));
    follower = new FeedFollower(storage, setup, standing);
  }

  /**
   * Starts following the registry.
   *
   * @param storage the registry's storage; the caller closes it after closing this copy
   * @param options those that this master would lead with
   */
  public static WarmRegistry follow(Storage storage, RegistrarOptions options) {
    return new WarmRegistry(storage, options, Optional.empty());
  }

  /**
   * Starts following from a known state, so that nothing is read and decoded again.
   *
   * @param known the registry as it was, such as a registrar's last view
   */
  public static WarmRegistry follow(Storage storage, RegistrarOptions options, Registry known) {
    return new WarmRegistry(storage, options, Optional.of(known));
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
    try {
      return follower.read();
    } catch (UnfitRegistryException e) {
      throw new RecoveryException(e);
    }
  }

  /** The latest copy, which may be stale. */
  public Optional<Registry> latest() {
    return follower.followed();
  }

  /**
   * Waits for a copy. A master without one should let a master that has one win the election.
   *
   * @return false on timeout, failed validation or close
   */
  public boolean awaitCopy(Duration timeout) throws InterruptedException {
    return follower.awaitCopy(timeout);
  }

  /**
   * Fails if the registry has moved, in which case a standby on this storage can never lead. Does
   * not block.
   *
   * @throws RecoveryException naming the new location
   */
  public void requireStillHere() throws RecoveryException {
    Optional<UnfitRegistryException> move = standing.get().move();
    if (move.isPresent()) {
      throw new RecoveryException(move.get());
    }
  }

  /**
   * Stops following and releases the copy. Waits only for a write of the witness that is under way,
   * and for a bounded time. Idempotent.
   */
  @Override
  public void close() {
    follower.close();
  }
}
