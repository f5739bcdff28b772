package io.registrar.internal;

import org.jspecify.annotations.Nullable;

/**
 * Among the causes of a storage's failure, says that the engine turned this master away for a
 * reason that may pass: it is read-only, or refuses the login or a right. At a first start that
 * suggests a wrong setting. Later it is an outage, as in a failover or after a token has expired. A
 * backend cannot tell which, so the elector decides.
 */
public final class TurnedAway extends Exception {
  private static final long serialVersionUID = 1L;

  public TurnedAway(Throwable why) {
    super(why);
  }

  /** Whether one is among this failure's causes. */
  public static boolean explains(@Nullable Throwable failure) {
    return Causes.find(failure, TurnedAway.class).isPresent();
  }
}
