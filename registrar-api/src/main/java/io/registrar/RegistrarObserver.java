package io.registrar;

import java.time.Duration;
import java.util.Optional;

/**
 * [For embedders] Receives a registrar's events, for metrics. Called on the registrar's threads and
 * on callers' threads, so it must not block. Its exceptions are logged and otherwise ignored.
 */
public interface RegistrarObserver {
  /** Ignores all events. */
  RegistrarObserver NONE = new RegistrarObserver() {};

  /**
   * The registry was recovered.
   *
   * @param fetch how long it took to acquire it and to read all records
   * @param records how many records there were
   * @param bytes how many bytes their values took
   */
  default void recovered(Duration fetch, long records, long bytes) {}

  /** A batch of operations was answered. */
  default void answered(BatchReport report) {}

  /** Operations failed, or were not accepted. */
  default void failed(Failure failure, int operations) {}

  /**
   * Statistics of one batch.
   *
   * @param operations how many operations were in it
   * @param unchanged how many of them changed nothing
   * @param refused how many of them were refused
   * @param records how many records it put or deleted
   * @param bytes its size as limits count it; 0 if nothing was written
   * @param store how long the commit took; empty if nothing was written
   */
  record BatchReport(
      int operations,
      int unchanged,
      int refused,
      int records,
      long bytes,
      Optional<Duration> store) {}

  /** How operations fail. */
  enum Failure {
    /** The queue was full. */
    BUSY,
    /** The storage could not be reached; no effect. */
    UNREACHABLE,
    /** Another leader has taken over. */
    FENCED,
    /** It cannot be known whether they took effect. */
    OUTCOME_UNKNOWN,
    /** The storage failed permanently. */
    STORAGE_FAILED,
    /** The registrar had ended before. */
    ENDED,
    /** An operation or the registrar threw an unexpected exception. */
    FAULT
  }
}
