package io.registrar.internal.expiry;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Principal;
import io.registrar.Refusal;
import io.registrar.internal.edit.Draft;
import io.registrar.internal.expiry.ExpiryOracle.Change;
import io.registrar.internal.expiry.SimulatedClients.Stamped;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.spi.BatchSize;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** For how long a backlog of removals pauses beside a lease of another kind, in virtual time. */
class ExpiryPauseTest {
  private static final RecordType<Stamped> JOBS = SimulatedClients.expiring("job", 1);
  private static final int BACKLOG = 800;
  private static final long ON_EXPIRY_MILLIS = 100;

  private final Timeline time = new Timeline();
  private final SimulatedWriter writer =
      new SimulatedWriter(time, new ExpiryOracle(), Records.EMPTY, 1);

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

  private int secondsOfFirstPause(Duration lease, Duration pass) {
    RecordType<Stamped> leases =
        SimulatedClients.expiring("lease", lease.toSeconds()).withGrace(lease);
    TermUnderTest term = lead(leases, (int) (pass.toMillis() / ON_EXPIRY_MILLIS));
    writer
        .submit(
            edit -> {
              edit.put(leases, new Stamped("worker", edit.now()));
              for (int i = 0; i < BACKLOG; i++) {
                edit.put(JOBS, new Stamped("j" + i, edit.now()));
              }
              return true;
            })
        .join();
    secondsUntilARoundRemoves(term);
    return secondsUntilARoundRemoves(term);
  }

  private int secondsUntilARoundRemoves(TermUnderTest term) {
    long before = writer.records().count(JOBS.kind());
    for (int seconds = 1; seconds < 100; seconds++) {
      long next = time.now() + 1_000;
      time.after(1_000, () -> {});
      time.runUntil(() -> time.now() >= next);
      term.round();
      if (writer.records().count(JOBS.kind()) < before) {
        return seconds;
      }
    }
    throw new AssertionError("none of " + before + " jobs was removed");
  }

  private TermUnderTest lead(RecordType<Stamped> leases, int removalsInAPass) {
    TermUnderTest term =
        new TermUnderTest(
            List.of(leases, JOBS),
            new BatchSize(1 << 20, removalsInAPass),
            new FaultyClock(time),
            () -> time.now() * 1_000_000,
            writer,
            1,
            ON_EXPIRY_MILLIS);
    writer.surround(
        new SimulatedWriter.Around() {
          @Override
          public Draft begin(Records records) {
            return new Draft(records, Principal.MASTER, time.instant(), term.ages());
          }

          @Override
          public Records end(Draft edit, List<Change> changes) throws Refusal {
            term.afterOperation(edit);
            return edit.records();
          }
        });
    time.repeat(() -> 100, term::eachTenth);
    return term;
  }
}
