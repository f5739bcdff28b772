package io.registrar.internal.elector.view;

import io.registrar.internal.elector.candidacy.PendingRepair;
import io.registrar.internal.elector.follow.LocalCopy;
import io.registrar.internal.elector.named.Calls;
import io.registrar.internal.elector.standing.Standing;
import io.registrar.internal.elector.storage.Placement;
import io.registrar.internal.elector.term.Terms;
import io.registrar.leader.LeaderElector;
import io.registrar.spi.Candidate;
import io.registrar.spi.Storage;
import io.registrar.spi.UnavailableException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * What our own admin port and meters see of an elector, beyond its promised methods. Thread-safe.
 */
public interface ElectorView extends LeaderElector, StarterHooks {
  /** See {@link StarterHooks#of}. */
  static ElectorView of(LeaderElector elector) {
    return (ElectorView) StarterHooks.of(elector);
  }

  /** Where the registry is now; a move changes that. */
  Placement placement();

  /** The storage that was opened last, which may be closed by now. */
  Optional<Storage> lastStorage();

  /** Returns the master's current role and health. Does not block. */
  Standing standing();

  /** The leader, if it is another master and the storage has said so lately. For operators. */
  Optional<Candidate> recentLeader() throws UnavailableException;

  LocalCopy localCopy();

  Terms terms();

  Calls calls();

  PendingRepair repair();

  /** Shows this master to operators under another address than to its clients. */
  void showAs(String address);

  /**
   * Runs a listener now, and whenever a storage was opened or a term has begun. It must not block.
   *
   * @return removes the listener
   */
  Runnable follow(Runnable listener);

  /** Completes when the elector is closed; the storage is closed after the dependent actions. */
  CompletableFuture<Void> closing();

  /** Returns this elector's single instance of a class, which the first caller creates. */
  <T> T shared(Class<T> type, Supplier<T> first);
}
