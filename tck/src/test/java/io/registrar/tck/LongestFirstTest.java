package io.registrar.tck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** In which order the rules begin. */
class LongestFirstTest {
  @Test
  void theHistoriesBeginFirst() {
    assertThat(order("")).startsWith("rule_H_randomHistoriesAreExplained").hasSizeGreaterThan(50);
  }

  @Test
  void anOrderThatTheRunNamesGoesBefore() {
    assertThat(order(MethodOrderer.MethodName.class.getName()))
        .isSorted()
        .startsWith("rule_10_capabilitiesAndLimitsAreConstant");
  }

  private static List<String> order(String named) {
    TestPlan plan =
        LauncherFactory.create()
            .discover(
                LauncherDiscoveryRequestBuilder.request()
                    .selectors(selectClass(InMemoryTckTest.class))
                    .configurationParameter(MethodOrderer.DEFAULT_ORDER_PROPERTY_NAME, named)
                    .build());
    TestIdentifier engine = plan.getRoots().iterator().next();
    return plan.getDescendants(engine).stream()
        .flatMap(test -> test.getSource().stream())
        .filter(MethodSource.class::isInstance)
        .map(source -> ((MethodSource) source).getMethodName())
        .toList();
  }
}
