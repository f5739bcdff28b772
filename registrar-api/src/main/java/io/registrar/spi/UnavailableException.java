package io.registrar.spi;

import org.jspecify.annotations.Nullable;

/**
 * [For embedders and backend authors] The storage could not be reached, or not in time; try again.
 *
 * <p>An embedder gets it from an elector that cannot give the lead, the leader or the records now.
 * It is no {@link io.registrar.RegistrarException}: an operation that meets the same outage fails
 * with {@link io.registrar.UnreachableException}.
 *
 * <p>In a backend, a commit that fails this way certainly had no effect and never will (rule 5.1),
 * and the session remains usable. An {@code acquire} that fails this way leaves no session, but may
 * have fenced earlier ones.
 */
public final class UnavailableException extends StorageException {
  private static final long serialVersionUID = 1L;

  public UnavailableException(String message) {
    this(message, null);
  }

  public UnavailableException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
