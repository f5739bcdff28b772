package io.registrar.campaign.check;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that current reads end in time, and that they and refusals miss nothing that was
 * acknowledged before them.
 *
 * <p>A read ends within its limit of 2 s and a margin of 1 s, not counting the time for which its
 * process stood still.
 */
final class CurrentReadRules {
  // By the time of its answer, each call that acknowledged a later position than all before it.
  private final TreeMap<Long, Call> furthest = new TreeMap<>();

  CurrentReadRules(List<Call> calls) {
    calls.stream()
        .filter(call -> call.acknowledged().isPresent())
        .sorted(Comparator.comparing(Call::ended))
        .forEachOrdered(
            call -> {
              if (furthest.isEmpty()
                  || position(call) > position(furthest.lastEntry().getValue())) {
                furthest.put(call.ended(), call);
              }
            });
  }

  void check(CurrentRead read) {
    if (read.took().compareTo(CurrentRead.LIMIT.plus(CurrentRead.MARGIN)) > 0) {
      throw new Violation("a current read outlasted its time limit of " + CurrentRead.LIMIT, read);
    }
    Map.Entry<Long, Call> before = furthest.lowerEntry(read.began());
    if (before != null
        && read.state().filter(it -> it.position() < position(before.getValue())).isPresent()) {
      throw new Violation("a current read misses an acknowledged write", read, before.getValue());
    }
  }

  void checkRefusal(Call call) {
    Map.Entry<Long, Call> before = furthest.lowerEntry(call.began());
    if (before != null
        && call.answer() instanceof Answer.Refused refused
        && refused.position() < position(before.getValue())) {
      throw new Violation("a refusal overlooks an acknowledged write", call, before.getValue());
    }
  }

  private static long position(Call call) {
    return call.acknowledged().orElseThrow().position();
  }
}
