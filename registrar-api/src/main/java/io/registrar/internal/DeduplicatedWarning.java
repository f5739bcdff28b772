package io.registrar.internal;

import org.slf4j.Logger;

/**
 * Logs a repeated failure only when its reason changes, ignoring numbers in it. Not thread-safe.
 */
public final class DeduplicatedWarning {
  private final Logger log;
  private String lastLogged = "";

  public DeduplicatedWarning(Logger log) {
    this.log = log;
  }

  public void warn(String what, String reason) {
    if (isNew(reason)) {
      log.warn("{}: {}", what, reason);
    }
  }

  /** For a failure that nobody expected, whose stack tells more than its message. */
  public void warn(String what, RuntimeException fault) {
    if (isNew(fault.toString())) {
      log.warn(what, fault);
    }
  }

  private boolean isNew(String reason) {
    String before = lastLogged;
    lastLogged = reason.replaceAll("[0-9]+", "N");
    return !lastLogged.equals(before);
  }

  /** Resets after a success, so that the next failure is logged. */
  public void reset() {
    lastLogged = "";
  }
}
