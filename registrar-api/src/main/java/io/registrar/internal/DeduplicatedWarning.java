package io.registrar.internal;

import org.slf4j.Logger;

/**
 * Logs a repeated failure only when its reason changes, ignoring numbers in it. One thread warns;
 * any thread may read.
 */
public final class DeduplicatedWarning {
  private final Logger log;
  private String lastLogged = "";
  private volatile String latest = "";

  public DeduplicatedWarning(Logger log) {
    this.log = log;
  }

  public void warn(String what, String reason) {
    latest = reason;
    String pattern = reason.replaceAll("[0-9]+", "N");
    if (!pattern.equals(lastLogged)) {
      log.warn("{}: {}", what, reason);
    }
    lastLogged = pattern;
  }

  /** Resets after a success, so that the next failure is logged. */
  public void reset() {
    lastLogged = "";
    latest = "";
  }

  /** Clears the latest reason for a retry, but still suppresses a repeat of it. */
  public void retrying() {
    latest = "";
  }

  /** The latest reason; empty after a success or during a retry. */
  public String latest() {
    return latest;
  }
}
