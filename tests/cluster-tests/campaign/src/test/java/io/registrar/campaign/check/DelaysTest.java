package io.registrar.campaign.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.campaign.check.Delays.Measure;
import java.util.List;
import org.junit.jupiter.api.Test;

class DelaysTest {
  private static final long MILLI = 1_000;
  private static final long END = 20_000 * MILLI;
  private static final List<String> MATTER = List.of("a", "b");

  private final Delays delays = new Delays();

  @Test
  void shortDelaysWithinASecondAddUp() {
    delays.add("b", Measure.STARVED, 150 * MILLI, END - 700 * MILLI);
    assertThat(delays.excuse(MATTER, END)).isEmpty();

    delays.add("b", Measure.STARVED, 150 * MILLI, END - 200 * MILLI);
    assertThat(delays.excuse(MATTER, END)).get().asString().startsWith("b had a thread wait");
  }

  @Test
  void aStallThatIsReportedAfterTheEndCountsUpToIt() {
    delays.add("a", Measure.STOOD_STILL, 3_000 * MILLI, END + 2_000 * MILLI);

    assertThat(delays.excuse(MATTER, END)).isPresent();
    assertThat(delays.lost(MATTER, 0, END)).isEqualTo(1_000 * MILLI);
  }

  @Test
  void anotherProcessOrAnotherTimeIsNoExcuse() {
    delays.add("a", Measure.STOOD_STILL, 2_000 * MILLI, END - 8_000 * MILLI);
    delays.add("victim", Measure.STOOD_STILL, 2_000 * MILLI, END);
    delays.add("a", Measure.STOOD_STILL, 2_000 * MILLI, END + 2_000 * MILLI);

    assertThat(delays.excuse(MATTER, END)).isEmpty();
  }

  @Test
  void twoMeasuresOfOneDelayCountOnce() {
    delays.add("a", Measure.STOOD_STILL, 200 * MILLI, END);
    delays.add("a", Measure.STARVED, 200 * MILLI, END);

    assertThat(delays.excuse(MATTER, END)).isEmpty();
    assertThat(delays.lost(MATTER, 0, END)).isEqualTo(200 * MILLI);
  }
}
