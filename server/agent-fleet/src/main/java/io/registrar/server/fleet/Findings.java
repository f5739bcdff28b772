package io.registrar.server.fleet;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** What a check has found. Not thread-safe. */
final class Findings {
  private static final int MAX_SHOWN = 20;

  private final Map<String, String> registry = new LinkedHashMap<>();
  private final List<String> problems = new ArrayList<>();
  private int certain;
  private int either;
  private int problemCount;

  /** Agents that the master legitimately marked unreachable for not re-registering. */
  int markedUnreachable;

  /** The number of agents outside this fleet, which are not compared. */
  int others;

  /** Records a property of the whole registry. */
  void about(String what, String value) {
    registry.put(what, value);
  }

  /** Counts an agent that matches its acknowledged state or, if unanswered, a possible one. */
  void agreed(boolean acknowledged) {
    if (acknowledged) {
      certain++;
    } else {
      either++;
    }
  }

  void problem(String sentence) {
    problemCount++;
    if (problems.size() < MAX_SHOWN) {
      problems.add(sentence);
    }
  }

  boolean isClean() {
    return problemCount == 0;
  }

  /** The first problems found, up to the display limit. */
  List<String> problems() {
    return List.copyOf(problems);
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%,d match, %,d consistent with an unanswered request, %,d marked unreachable after a"
            + " failover, %,d wrong; %,d agents outside this fleet ignored (%s)",
        certain,
        either,
        markedUnreachable,
        problemCount,
        others,
        registry.entrySet().stream()
            .map(entry -> entry.getKey() + " " + entry.getValue())
            .collect(Collectors.joining(", ")));
  }
}
