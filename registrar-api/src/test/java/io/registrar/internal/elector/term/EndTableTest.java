package io.registrar.internal.elector.term;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.checkout.Checkout;
import io.registrar.internal.elector.term.NextStep.Displaced;
import io.registrar.internal.registrar.commit.Ending;
import io.registrar.leader.AfterLostLead;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The table in {@code registrar-api/docs/endings.md} says what {@link NextStep} decides. */
class EndTableTest {
  private static final String HEADER =
      "| What happens | `reason()` | With `STANDBY` | With `EXIT` |";

  private record Row(String what, String reasons, String withStandby, String withExit) {}

  @Test
  void eachRowSaysWhatTheMasterDoes() throws Exception {
    Map<String, List<EndReason>> samples = new EndSamples().byRow;
    List<Row> table = table();
    assertThat(table).hasSameSizeAs(samples.keySet());
    samples.forEach(
        (firstWords, ends) -> {
          List<Row> rows = table.stream().filter(it -> it.what().startsWith(firstWords)).toList();
          assertThat(rows).as("the rows that begin with '%s'", firstWords).hasSize(1);
          check(rows.get(0), ends);
        });
  }

  private static void check(Row row, List<EndReason> ends) {
    assertThat(ends.stream().map(it -> "`" + it.reason() + "`").distinct())
        .as(row.what())
        .containsExactlyInAnyOrder(row.reasons().split(", "));
    for (EndReason why : ends) {
      assertThat(List.of(next(why, AfterLostLead.STANDBY), next(why, AfterLostLead.EXIT)))
          .as("%s %s", row.what(), why)
          .containsExactly(row.withStandby(), row.withExit());
    }
  }

  @Test
  void everyEndingHasARow() throws Exception {
    List<EndReason> all = new EndSamples().byRow.values().stream().flatMap(List::stream).toList();
    assertThat(all).extracting(EndReason::ending).contains(Ending.values());
  }

  /** In the table's words. An elector that ends reports its end as under {@code EXIT}. */
  private static String next(EndReason why, AfterLostLead choice) {
    return switch (NextStep.after(why, choice, () -> Displaced.NONE, false).action()) {
      case END -> "ends: `" + why.end(AfterLostLead.EXIT).next() + "`";
      case FOLLOW_MOVE -> "leads the target";
      case REOPEN -> "reopens";
      case PAUSE -> "stands by";
    };
  }

  private static List<Row> table() throws IOException {
    return Files.readAllLines(Checkout.file("registrar-api/docs/endings.md")).stream()
        .dropWhile(line -> !line.equals(HEADER))
        .takeWhile(line -> line.startsWith("|"))
        .skip(2)
        .map(line -> line.split(" ?\\| ?", -1))
        .map(cells -> new Row(cells[1], cells[2], cells[3], cells[4]))
        .toList();
  }
}
