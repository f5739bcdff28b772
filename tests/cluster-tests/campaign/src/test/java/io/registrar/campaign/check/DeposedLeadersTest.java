package io.registrar.campaign.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeposedLeadersTest {
  private static final long SECOND = 1_000_000;

  private final List<Violation> violations = new ArrayList<>();
  private final DeposedLeaders rule = new DeposedLeaders(Duration.ofSeconds(1), violations::add);

  @Test
  void aDeposedMasterHasItsLeaseThePatienceAndAMargin() {
    rule.begins("old", 0);
    rule.acknowledged("new", SECOND, 2 * SECOND);

    rule.ran("old", 9 * SECOND, 11 * SECOND);
    assertThat(violations).isEmpty();

    rule.ran("old", SECOND, 12 * SECOND);
    assertThat(violations).singleElement().asString().contains("old still believes");
  }

  @Test
  void onlyTheTimeThatItRanAfterwardsCounts() {
    rule.begins("old", 0);
    rule.acknowledged("new", 20 * SECOND, 21 * SECOND);

    rule.ran("old", 20 * SECOND, 20 * SECOND);
    rule.ran("old", SECOND, 100 * SECOND);

    assertThat(violations).isEmpty();
  }

  @Test
  void aLateAnswerOfItsPredecessorDeposesNobody() {
    rule.begins("new", 2 * SECOND);
    rule.acknowledged("old", SECOND, 3 * SECOND);
    rule.acknowledged("new", 3 * SECOND, 4 * SECOND);

    rule.ran("new", 50 * SECOND, 60 * SECOND);

    assertThat(violations).isEmpty();
  }

  @Test
  void aNewTermBeginsAfresh() {
    rule.begins("old", 0);
    rule.acknowledged("new", SECOND, 2 * SECOND);
    rule.begins("old", 3 * SECOND);

    rule.ran("old", 50 * SECOND, 60 * SECOND);

    assertThat(violations).isEmpty();
  }
}
