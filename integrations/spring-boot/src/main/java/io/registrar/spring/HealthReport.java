package io.registrar.spring;

import io.registrar.internal.elector.view.StarterHooks;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderHealth;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What the health indicator says, in terms that Boot 3 and Boot 4 share. */
record HealthReport(String status, Map<String, Object> details) {
  static HealthReport of(LeaderElector elector, ForwardingState forwarding) {
    LeaderHealth now = elector.health();
    Map<String, Object> details = new LinkedHashMap<>(Map.of("state", now.state()));
    if (StarterHooks.of(elector).neverLeads()) {
      details.put("neverLeads", true);
    }
    forwarding.surprise().ifPresent(text -> details.put("forwarding", text));
    List<String> warnings = elector.warnings();
    if (!warnings.isEmpty()) {
      details.put("warnings", warnings);
    }
    if (now.isInOrder()) {
      return new HealthReport("UP", details);
    }
    details.put("problem", now.explanation());
    return new HealthReport(
        now.state() == LeaderHealth.State.ENDED ? "DOWN" : "OUT_OF_SERVICE", details);
  }
}
