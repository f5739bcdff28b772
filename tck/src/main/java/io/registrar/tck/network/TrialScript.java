package io.registrar.tck.network;

import io.registrar.tck.fault.Deadline;
import java.time.Duration;

/** The clients' actions in a {@link FaultTrial}. The trial itself controls the network. */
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

  /** Triggers the event that a blocked call is waiting for. */
  default void endTheWait() {}

  /** Runs the {@link Interference}; the call may be in flight. */
  void interfere() throws Exception;

  /** Returns how long the call may stay paused while {@link #interfere} runs. */
  Duration longestPause();

  /** Runs the clients again on the restored network, and fails if a rule was broken. */
  void verify() throws Exception;
}
