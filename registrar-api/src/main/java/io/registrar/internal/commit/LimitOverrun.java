package io.registrar.internal.commit;

import io.registrar.Termination;
import io.registrar.spi.DurationText;
import java.time.Duration;
import java.util.Optional;

/**
 * The cause of an end at the operation limit: the one {@code FAULT} that leaves the process sound.
 * It is kept beside its {@link Termination}, whose reasons are a promised set, and whose cause is
 * promised to be a storage's exception.
 */
public final class LimitOverrun {
  public final Termination termination;

  LimitOverrun(Duration limit) {
    termination =
        new Termination(
            Termination.Reason.FAULT,
            "an operation or an observer has not returned within the operation limit of "
                + DurationText.format(limit)
                + "; the log shows where it is stuck",
            Optional.empty());
  }

  /** False if another end came first, such as the failure of the commit that was in flight. */
  @SuppressWarnings("ReferenceEquality") // equal words do not make the same cause
  boolean caused(Termination end) {
    return end == termination;
  }
}
