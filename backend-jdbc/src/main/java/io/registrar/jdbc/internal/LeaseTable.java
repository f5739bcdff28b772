package io.registrar.jdbc.internal;

import io.registrar.spi.Candidate;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;

/** One registry's lease, under the database's clock: masters' clocks are never compared. */
public interface LeaseTable {
  /** The lease, unless it has expired. */
  Optional<Held> held(Handle handle);

  /**
   * Takes the lease if it has expired, and returns the new term.
   *
   * @param abandoned an end with which it is taken even so
   */
  OptionalLong take(Handle handle, Candidate candidate, Optional<String> abandoned);

  /** Extends the lease to one period from now; false if it was lost. */
  boolean renew(Handle handle, long term);

  /** Releases this term's lease, so that the next candidate wins. */
  int release(Handle handle, long term);

  /**
   * @param end its expiry as the server prints it; each renewal changes it
   */
  record Held(Candidate holder, String end) {}
}
