package io.registrar.cluster.calls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** What the callers of {@link CallingService} were told, and what the registry has of them. */
final class Tally {
  private final Map<String, Long> acknowledged = new HashMap<>();
  private final Map<String, Long> stored = new HashMap<>();
  private final Set<String> declined = new HashSet<>();
  private final Set<String> killed = new HashSet<>();
  private long calls;
  private long refusals;

  /** Fails for a call that is unknown or has failed, since all had a leader in time. */
  void hear(String line) {
    String[] words = line.split(" ", 3);
    switch (words[0]) {
      case "acknowledged" -> {
        calls++;
        assertThat(Long.parseLong(words[2]))
            .as("the count of %s, against its acknowledged calls", words[1])
            .isEqualTo(acknowledged.merge(words[1], 1L, Long::sum));
      }
      case "refused" -> {
        refusals++;
        assertThat(words[2]).as(line).isEqualTo("CONFLICT");
      }
      case "declined" -> declined.add(words[1]);
      case "stored" -> stored.put(words[1], Long.valueOf(words[2]));
      default -> throw new AssertionError("a call has ended so: " + line);
    }
  }

  /** Each caller of this process has one call of unknown outcome. */
  void killed(String process) {
    killed.add(process);
  }

  /** The acknowledged ones of all callers. */
  long calls() {
    return calls;
  }

  long calls(String caller) {
    return acknowledged.getOrDefault(caller, 0L);
  }

  long refusals() {
    return refusals;
  }

  boolean wasDeclined(String caller) {
    return declined.contains(caller);
  }

  void requireExactCounts() {
    assertThat(stored.keySet()).containsAll(acknowledged.keySet());
    stored.forEach(
        (caller, count) -> {
          int unknown = killed.contains(caller.substring(0, caller.indexOf('/'))) ? 1 : 0;
          assertThat(count).as(caller).isBetween(calls(caller), calls(caller) + unknown);
        });
  }
}
