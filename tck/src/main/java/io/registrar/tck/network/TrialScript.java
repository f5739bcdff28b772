package io.registrar.tck.network;

import io.registrar.tck.fault.Deadline;
import java.time.Duration;

/** What the clients do in a {@link FaultTrial}; the network is the trial's business. */
interface TrialScript {
  /** The timeout of a call on a healthy connection. */
  Duration LONG_TIMEOUT = Deadline.scaled(Duration.ofSeconds(20));

  /** The timeout of a call that is expected to run out of time, or may. */
  Duration SHORT_TIMEOUT = Deadline.scaled(Duration.ofSeconds(1));

  /** Brings the registry into the state that the call needs; false if that did not come about. */
  boolean prepare() throws Exception;

  /** The timeout that the call is given. */
  Duration timeout();

  /** Makes the call into which the fault is injected. */
  void call() throws Exception;

  /** Brings about what a waiting call waits for. */
  default void endTheWait() {}

  /** Does what happens meanwhile; the call may be in flight. */
  void interfere() throws Exception;

  /** How long the call stands at its fault at most, while {@link #interfere} has not ended. */
  Duration longestPause();

  /** Lets everybody go on, now that the network is whole, and fails if a rule was broken. */
  void verify() throws Exception;
}
