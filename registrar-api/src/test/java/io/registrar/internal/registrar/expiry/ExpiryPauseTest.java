package io.registrar.internal.registrar.expiry;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.internal.registrar.expiry.SimulatedClients.Stamped;
import io.registrar.record.RecordType;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** For how long a backlog of removals pauses beside a lease of another kind, in virtual time. */
class ExpiryPauseTest {
  private static final RecordType<Stamped> JOBS = SimulatedClients.expiring("job", 1);
  private static final int BACKLOG = 800;
  private static final long ON_EXPIRY_MILLIS = 100;

  @Test
  void aShortLeasePausesRemovalForAboutAQuarterOfItsLength() {
    assertThat(secondsOfFirstPause(Duration.ofSeconds(12), Duration.ofSeconds(1))).isBetween(3, 4);
  }

  @Test
  void aLongLeasePausesRemovalForAboutTenSecondsOnly() {
    assertThat(secondsOfFirstPause(Duration.ofMinutes(4), Duration.ofSeconds(1))).isBetween(10, 11);
  }

  @Test
  void aPassOfMoreThanTenSecondsIsFollowedByAsLongAPause() {
    assertThat(secondsOfFirstPause(Duration.ofMinutes(4), Duration.ofSeconds(20)))
        .isBetween(20, 22);
  }

  /** Callers wait up to 4 s behind each pass, which extends the lease by a minute. */
  @Test
  void aBacklogPausesUntilItsOwnExtensionHasEndedIfThatKeepsADeadLease() {
    RecordType<Stamped> leases =
        SimulatedClients.expiring("lease", 20).withGrace(Duration.ofSeconds(20));
    ScriptedTerm term = new ScriptedTerm(List.of(leases, JOBS), 40, ON_EXPIRY_MILLIS);
    term.time.repeat(() -> 100, () -> term.writer.submitIfRoom(edit -> true));
    term.put(leases, 1, Duration.ZERO);
    term.put(JOBS, BACKLOG, Duration.ZERO);
    term.secondsUntilARoundRemoves(leases);
    assertThat(term.time.now()).isLessThan(50_000);
  }

  @Test
  void aRemovalThatWaitsBehindOthersKeepsTheExtensionThatItWasQueuedUnder() {
    RecordType<Stamped> leases =
        SimulatedClients.expiring("lease", 4).withGrace(Duration.ofSeconds(4));
    ScriptedTerm term = new ScriptedTerm(List.of(JOBS, leases), 200, ON_EXPIRY_MILLIS);
    term.put(leases, 1, Duration.ZERO);
    term.put(JOBS, 200, Duration.ZERO);
    term.library.round();
    term.pass(5_000);
    term.writer.submitIfRoom(term.writer.taking(500));
    term.writer.submitIfRoom(edit -> true).join();

    term.library.round(); // 20 s, in which the renewal could not have got through
    assertThat(term.writer.records().count(JOBS.kind())).isZero();
    assertThat(term.writer.records().count(leases.kind())).isOne();
  }

  private int secondsOfFirstPause(Duration lease, Duration pass) {
    RecordType<Stamped> leases =
        SimulatedClients.expiring("lease", lease.toSeconds()).withGrace(lease);
    ScriptedTerm term =
        new ScriptedTerm(
            List.of(leases, JOBS), (int) (pass.toMillis() / ON_EXPIRY_MILLIS), ON_EXPIRY_MILLIS);
    term.put(leases, 1, Duration.ZERO);
    term.put(JOBS, BACKLOG, Duration.ZERO);
    term.secondsUntilARoundRemoves(JOBS);
    return term.secondsUntilARoundRemoves(JOBS);
  }
}
