package io.registrar.tck.network;

import java.util.List;

/** Words for the conditions that a test has aimed at, but has not brought about. */
final class Undecided {
  private Undecided() {}

  /** The end of a line of the report; empty if there is no such condition. */
  static String suffix(List<String> conditions) {
    return conditions.isEmpty() ? "" : "; not decided: " + String.join(" / ", conditions);
  }
}
