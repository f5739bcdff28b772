package io.registrar.internal.registrar.expiry;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.internal.registrar.expiry.Overdue.Why;
import io.registrar.internal.registrar.expiry.SimulatedClients.Stamped;
import io.registrar.record.RecordType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What callers and operators notice of many records that are due at once, in virtual time. */
class BacklogTest {
  private static final RecordType<Stamped> JOBS = SimulatedClients.expiring("job", 1);
  private static final RecordType<Stamped> LEASES =
      SimulatedClients.expiring("lease", 12).withGrace(Duration.ofMinutes(1));

  /** Ten removals of 100 ms make a pass, so the backlog is ten seconds of work. */
  private final ScriptedTerm term = new ScriptedTerm(List.of(LEASES, JOBS), 10, 100);

  @BeforeEach
  void letAHundredJobsFallDue() {
    term.put(JOBS, 100, Duration.ZERO);
    term.library.round();
  }

  @Test
  void itGoesWithoutAPauseWhileNobodyHoldsALease() {
    term.secondsUntilARoundRemoves(JOBS);

    assertThat(term.writer.records().count(JOBS.kind())).isZero();
  }

  @Test
  void itPausesAfterAQuarterOfALeaseThatIsHeld() {
    term.put(LEASES, 1, Duration.ZERO);

    term.secondsUntilARoundRemoves(JOBS);

    assertThat(term.writer.records().count(JOBS.kind())).isEqualTo(70);
  }

  @Test
  void aCallerWaitsForOnePassAtMost() {
    List<Long> waits = new ArrayList<>();
    term.time.repeat(
        () -> 300,
        () -> {
          long asked = term.time.now();
          term.writer.submit(edit -> true).thenRun(() -> waits.add(term.time.now() - asked));
        });

    term.secondsUntilARoundRemoves(JOBS);

    assertThat(Collections.max(waits)).isBetween(100L, 1_500L);
  }

  @Test
  void itIsReportedWhileItLasts() {
    Set<Why> reported = new HashSet<>();
    term.time.repeat(() -> 500, () -> term.library.overdue().forEach(it -> reported.add(it.why())));

    term.secondsUntilARoundRemoves(JOBS);

    assertThat(reported).containsExactly(Why.BACKLOG);
    assertThat(term.library.overdue()).isEmpty();
  }
}
