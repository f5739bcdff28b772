package io.registrar.spring;

import io.registrar.leader.LeaderHealth;
import java.util.Map;

/** What the health indicator says, in terms that Boot 3 and Boot 4 share. */
record HealthReport(String status, Map<String, Object> details) {
  static HealthReport of(LeaderHealth now) {
    if (now.isInOrder()) {
      return new HealthReport("UP", Map.of("state", now.state()));
    }
    return new HealthReport(
        now.state() == LeaderHealth.State.ENDED ? "DOWN" : "OUT_OF_SERVICE",
        Map.of("state", now.state(), "problem", now.explanation()));
  }
}
