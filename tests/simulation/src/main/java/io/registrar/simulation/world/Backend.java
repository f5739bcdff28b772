package io.registrar.simulation.world;

import io.registrar.leader.StorageSource;
import io.registrar.spi.Batch;

/** The storage of a cluster. It tells a {@link Listener} of each commit of a master, in order. */
public interface Backend {
  interface Listener {
    void committed(long version, Batch batch);
  }

  /** Whether it gives the leader a second clock. */
  boolean hasClock();

  /**
   * Without this, readers of the current records share one read, for as long as its caller waits.
   */
  default boolean hasHeadLookup() {
    return true;
  }

  /** What the flags of a process say that starts on this host now. */
  StorageSource flagsFor(Host host);

  /** Somebody has seen this version, so the listener must have heard of it. */
  default void catchUpWith(long version) {}
}
