package io.registrar.campaign.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.campaign.check.ExpiryRules.SecondClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each rule of expiry refuses a history that breaks it, and only where it is promised. */
class ExpiryRulesTest {
  private static final long SECOND = 1_000_000;
  private static final Duration KEPT = Duration.ofSeconds(15);
  private static final Tenure TENURE = new Tenure("a", KEPT, "writer", 0, 1_000, 500);
  private static final Lapse EARLY = new Lapse(TENURE, "remover", 15 * SECOND - 1);

  private final List<Violation> violations = new ArrayList<>();
  private final ExpiryRules alone = new ExpiryRules(SecondClock.MONOTONIC, violations::add);
  private final ExpiryRules log = new ExpiryRules(SecondClock.ANOTHER_MASTER, violations::add);

  @Test
  void aRecordGoesAMicrosecondEarly() {
    alone.add(new Lapse(TENURE, "remover", 15 * SECOND));
    assertThat(violations).isEmpty();
    alone.add(EARLY);
    refused("expired early");
  }

  @Test
  void noStepExcusesTheMonotonicClock() {
    alone.step("remover", 30, 0);
    alone.step("other", 30, 0);
    alone.add(EARLY);
    refused("expired early");
  }

  @Test
  void twoMastersAheadExcuseARemoval() {
    log.step("other", 30, -90 * SECOND).accept(-80 * SECOND);
    log.step("remover", 30, 14 * SECOND);
    log.add(EARLY);
    assertThat(violations).isEmpty();
    assertThat(log.summary()).contains("1 under two wrong clocks");
  }

  @Test
  void twoMastersBehindExcuseAStamp() {
    log.step("writer", -30, -SECOND).accept(SECOND);
    log.step("other", -30, -SECOND).accept(SECOND);
    log.add(EARLY);
    assertThat(violations).isEmpty();
  }

  @Test
  void twoWrongClocksExcuseNothingIfTheLeadersIsRight() {
    log.step("writer", 30, 0);
    log.step("other", 30, 0);
    log.step("writer", -30, SECOND);
    log.step("other", -30, 0);
    log.add(EARLY);
    refused("expired early");
  }

  @Test
  void anOppositeOrForgottenStepIsNoSecondWrongClock() {
    log.step("other", 30, -600 * SECOND).accept(-500 * SECOND);
    log.step("other", -30, 0);
    log.step("remover", 30, 0);
    log.add(EARLY);
    refused("expired early");
  }

  @Test
  void aRecordStaysThroughOneTerm() {
    lead("term", 0, 43, TENURE);
    assertThat(violations).isEmpty();
    lead("term", 44, 44, TENURE);
    refused("due stays");
  }

  @Test
  void aRecordStaysThroughTermsShorterThanItsRetention() {
    for (int term = 0; term < 9; term++) {
      lead("term" + term, 20 * term, 20 * term + 10, TENURE);
    }
    assertThat(violations).isEmpty();
    lead("last", 200, 210, TENURE);
    refused("due stays");
  }

  @Test
  void aSlowLeaderOwesNothing() {
    for (long at = 0; at < 200 * SECOND; at += SECOND) {
      alone.add(new Renewal("term", at, at + SECOND, Duration.ZERO, List.of(TENURE)));
    }
    assertThat(violations).isEmpty();
  }

  @Test
  void aStampFromTheFutureWaitsForItsTime() {
    Tenure ahead = new Tenure("a", KEPT, "writer", 0, 1_000, 100 * SECOND);
    lead("term", 0, 142, ahead);
    assertThat(violations).isEmpty();
    lead("term", 143, 143, ahead);
    refused("due stays");
  }

  @Test
  void theWaitBeginsAgainAfterAClockWasBehindButNotAhead() {
    alone.step("writer", -30, SECOND).accept(100 * SECOND);
    alone.step("writer", 30, 110 * SECOND);
    lead("term", 0, 142, TENURE);
    assertThat(violations).isEmpty();
    lead("term", 143, 143, TENURE);
    refused("due stays");
  }

  @Test
  void nothingIsDueWhileTheTwoClocksDisagree() {
    for (long at = 0; at < 200 * SECOND; at += SECOND) {
      log.add(new Renewal("term", at, at, Duration.ofSeconds(20), List.of(TENURE)));
    }
    assertThat(violations).isEmpty();
  }

  private void lead(String term, int first, int last, Tenure found) {
    for (long at = first * SECOND; at <= last * SECOND; at += SECOND) {
      alone.add(new Renewal(term, at, at + 1_000, Duration.ZERO, List.of(found)));
    }
  }

  private void refused(String rule) {
    assertThat(violations).isNotEmpty().allMatch(it -> it.getMessage().contains(rule));
  }
}
