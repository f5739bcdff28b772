package io.registrar.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.benchmark.scenario.Scenarios;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ResultTableTest {
  private final ResultTable table =
      new ResultTable(
          List.of(
              "| row | figure |",
              "|---|---|",
              "| one | {a.x} and {a.x/b.x} |",
              "| two | {c.x} of {options.records} |"));

  @Test
  void rowSelectsAllItsScenariosAndScenarioOnlyItself() {
    assertThat(table.scenarios(List.of())).containsExactly("a", "b", "c");
    assertThat(table.scenarios(List.of("one"))).containsExactly("a", "b");
    assertThat(table.scenarios(List.of("b"))).containsExactly("b");
  }

  @Test
  void rendersFiguresAndRatiosOfSelectedRows() {
    assertThat(table.render(List.of("one"), Map.of("a.x", 1500.2, "b.x", 1000.0)))
        .endsWith("|---|---|\n| one | 1,500 and 1.50 |");
  }

  @Test
  void missingFigureKeepsTheOthers() {
    assertThat(table.render(List.of(), Map.of("a.x", 2.5))).contains("| one | 2.50 and n/a |");
  }

  @Test
  void templateNamesExactlyTheScenariosThatExist() throws IOException {
    List<String> existing = new ArrayList<>(Scenarios.BY_NAME.keySet());
    existing.addAll(List.of("calls-etcd", "paced-jraft", "turns"));
    assertThat(ResultTable.load().scenarios(List.of()))
        .map(ScenarioRunner::plain)
        .hasSameElementsAs(existing);
  }
}
