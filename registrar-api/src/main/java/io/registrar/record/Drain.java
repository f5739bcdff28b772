package io.registrar.record;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import java.util.Optional;

/**
 * [For embedders] The draining of an agent's tasks.
 *
 * @param state its progress
 * @param maxGracePeriod how long each task may take to stop, 0 or more; if absent, the task's own
 *     grace period applies
 * @param markGone whether it is to be marked gone once it is empty
 */
public record Drain(State state, Optional<Duration> maxGracePeriod, boolean markGone) {
  /** The progress of a drain. */
  public enum State {
    /** Tasks are still ending. */
    @JsonProperty("DRAINING")
    DRAINING,
    /** It is empty. */
    @JsonProperty("DRAINED")
    DRAINED
  }

  /**
   * @throws IllegalArgumentException if the state is missing or the grace period negative
   */
  public Drain {
    if (state == null) {
      throw new IllegalArgumentException("a drain must have a state");
    }
    maxGracePeriod = maxGracePeriod == null ? Optional.empty() : maxGracePeriod;
    if (maxGracePeriod.isPresent() && maxGracePeriod.get().isNegative()) {
      throw new IllegalArgumentException(
          "a grace period must be 0 or more; got " + maxGracePeriod.get());
    }
  }

  /** A completed copy of this drain. */
  public Drain done() {
    return new Drain(State.DRAINED, maxGracePeriod, markGone);
  }
}
