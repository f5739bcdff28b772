package io.registrar.internal.registrar.commit;

/** Hears whether writes get through. Any thread may call it, and it must not block. */
public interface CommitListener {
  /** A batch is durable. Its callers have not been answered yet. */
  void committed();

  /** A write could not reach the storage, or found the queue full. */
  void failed();

  /** Whether some records are leases, whose renewals must not wait for a slow batch. Constant. */
  boolean anyTypeHasGrace();
}
