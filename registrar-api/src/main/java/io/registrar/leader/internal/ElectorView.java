package io.registrar.leader.internal;

import io.registrar.internal.follow.LocalCopy;
import io.registrar.leader.LeaderElector;
import io.registrar.spi.Storage;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * What our own admin port and meters see of an elector, beyond its promised methods. Thread-safe.
 */
public interface ElectorView {
  /** The explanation of a standby that lacks nothing but its vote. */
  String NO_VOTE = "it does not vote, or is behind";

  static ElectorView of(LeaderElector elector) {
    return ((Source) elector).view();
  }

  /** Every elector is one. */
  interface Source {
    ElectorView view();
  }

  /** Where the registry is now; a move changes that. */
  Placement placement();

  /** The storage that was opened last, which may be closed by now. */
  Optional<Storage> lastStorage();

  LocalCopy copy();

  Terms terms();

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

  /** The one object of a class that all who attach to this elector share. */
  <T> T shared(Class<T> type, Supplier<T> first);
}
