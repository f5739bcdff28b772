package io.registrar.leader;

import org.slf4j.Logger;

/**
 * Warns of what is tried again all the time: once for each reason, whatever numbers are in it. One
 * thread warns, any may ask.
 */
final class DeduplicatedWarning {
  private final Logger log;
  private String told = "";
  private volatile String latest = "";

  DeduplicatedWarning(Logger log) {
    this.log = log;
  }

  void say(String what, String reason) {
    latest = reason;
    String sort = reason.replaceAll("[0-9]+", "N");
    if (!sort.equals(told)) {
      log.warn("{}: {}", what, reason);
    }
    told = sort;
  }

  /** It has succeeded: the next failure is new. */
  void isOver() {
    told = "";
    latest = "";
  }

  /** It is tried again, and has not failed so far. */
  void isTriedAgain() {
    latest = "";
  }

  /** The latest reason; empty if it is over, or is tried again. */
  String latest() {
    return latest;
  }
}
