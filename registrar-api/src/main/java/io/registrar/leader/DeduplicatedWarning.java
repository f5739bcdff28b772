package io.registrar.leader;

import org.slf4j.Logger;

/**
 * Logs a repeated failure only when its reason changes, ignoring numbers in it. One thread warns;
 * any thread may read.
 */
final class DeduplicatedWarning {
  private final Logger log;
  private String lastLogged = "";
  private volatile String latest = "";

  DeduplicatedWarning(Logger log) {
    this.log = log;
  }

  void warn(String what, String reason) {
    latest = reason;
    String pattern = reason.replaceAll("[0-9]+", "N");
    if (!pattern.equals(lastLogged)) {
      log.warn("{}: {}", what, reason);
    }
    lastLogged = pattern;
  }

  /** Resets after a success, so that the next failure is logged. */
  void reset() {
    lastLogged = "";
    latest = "";
  }

  /** Clears the latest reason for a retry, but still suppresses a repeat of it. */
  void retrying() {
    latest = "";
  }

  /** The latest reason; empty after a success or during a retry. */
  String latest() {
    return latest;
  }
}
