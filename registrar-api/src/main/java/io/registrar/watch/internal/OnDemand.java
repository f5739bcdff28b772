package io.registrar.watch.internal;

/** A listener for whose sake a standby should not always read the storage anew. */
public interface OnDemand {
  /** Whether anybody waits for its updates now. */
  boolean isInDemand();
}
