package io.registrar.spring.comparison;

import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The samples that broke the rule. The first of each kind is made as plain as it can be. */
final class Findings {
  private static final int MOST_SHOWN = Integer.getInteger("forwarding.shown", 10);

  private final Set<String> kinds = new HashSet<>();
  private final Map<Sample, String> reports = new LinkedHashMap<>();
  private int count;

  void add(long seed, Comparison found, ShopPair pair) throws Exception {
    count++;
    String kind =
        found.sample().get(Dimension.SETUP).server
            + found.direct().reply().status()
            + found.forwarded().reply().status()
            + found.differences().keySet();
    if (reports.size() < MOST_SHOWN && kinds.add(kind)) {
      Comparison plainest = plainest(found, pair);
      reports.putIfAbsent(plainest.sample(), report(seed, plainest));
    }
  }

  void assertNone() {
    if (count > 0) {
      throw new AssertionError(
          count
              + " requests fared differently through a standby, such as these:\n\n"
              + String.join("\n", reports.values()));
    }
  }

  private static Comparison plainest(Comparison found, ShopPair pair) throws Exception {
    for (Sample plainer : found.sample().plainer()) {
      Comparison other = pair.compare(plainer);
      if (!Collections.disjoint(other.differences().keySet(), found.differences().keySet())) {
        return plainest(other, pair);
      }
    }
    return found;
  }

  private static String report(long seed, Comparison found) {
    var text = new StringBuilder("Seed " + seed + ", reduced to " + found.sample() + "\n");
    text.append("  request: " + found.forwarded().message() + "\n");
    found.differences().forEach((name, values) -> text.append("  " + name + ": " + values + "\n"));
    return text
        + "  repeat: bin/test integrations/spring-boot-tests ForwardedAlikeTest"
        + (Setup.isBoot3() ? " -Pboot-3" : "")
        + " -Dtest.cases=1 -Dtest.seed="
        + seed
        + "\n";
  }
}
