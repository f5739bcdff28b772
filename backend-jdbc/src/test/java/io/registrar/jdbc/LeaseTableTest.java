package io.registrar.jdbc;

import static io.registrar.jdbc.LeaseSite.A;
import static io.registrar.jdbc.LeaseSite.B;
import static io.registrar.jdbc.LeaseSite.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.jdbc.LeaseSite.Engine;
import io.registrar.jdbc.internal.BoundedConnection;
import io.registrar.jdbc.internal.Dialect;
import io.registrar.jdbc.internal.election.LeaseMonitor;
import io.registrar.jdbc.internal.election.LeaseTable;
import io.registrar.spi.RegistryName;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The database's half of rule 8.1: it keeps a lease for its whole length, and for one term. */
@Tag("slow")
class LeaseTableTest {
  private static final Duration ENDLESS = Duration.ofHours(1);
  private static final Duration BRIEF = Duration.ofMillis(250);

  private Dialect dialect;

  @ParameterizedTest
  @MethodSource(LeaseSite.ENGINES)
  void aRivalWaitsAWholeLeaseAfterEachKindOfWrite(Engine engine) throws Exception {
    on(
        engine,
        handle -> {
          LeaseTable brief = table(BRIEF);
          LeaseTable rival = table(ENDLESS);
          // A slow first call would hide a lease that is too short.
          ofAnotherRegistry().take(handle, A, Optional.empty());
          for (String write : List.of("the first win", "a later win")) {
            Deadline lease = Deadline.after(BRIEF);
            brief.take(handle, A, Optional.empty()).orElseThrow();
            long term = insist(handle, rival);
            assertThat(lease.left()).as("left of %s", write).isZero();
            rival.release(handle, term);
          }
          long term = insist(handle, rival);
          Deadline lease = Deadline.after(BRIEF);
          assertThat(brief.renew(handle, term)).isTrue();
          insist(handle, rival);
          assertThat(lease.left()).as("left of a renewal").isZero();
        });
  }

  @ParameterizedTest
  @MethodSource(LeaseSite.ENGINES)
  void aLateStatementChangesNoOtherLease(Engine engine) throws Exception {
    on(
        engine,
        handle -> {
          LeaseTable leases = table(ENDLESS);
          insist(handle, ofAnotherRegistry());
          LeaseTable.Held foreign = ofAnotherRegistry().read(handle).orElseThrow();
          long first = insist(handle, leases);
          LeaseTable.Held seen = leases.read(handle).orElseThrow();

          assertThat(leases.renew(handle, first)).isTrue();
          assertThat(leases.take(handle, A, Optional.of(seen)))
              .as("taken though renewed")
              .isEmpty();
          assertThat(leases.take(handle, B, Optional.empty())).as("taken by a namesake").isEmpty();
          assertThat(leases.endUnrenewed(handle, seen)).as("deposed though renewed").isFalse();

          leases.release(handle, first);
          assertThat(leases.renew(handle, first)).as("renewed after its release").isFalse();

          insist(handle, leases);
          LeaseTable.Held next = leases.read(handle).orElseThrow();
          assertThat(leases.renew(handle, first)).as("renewed in the next term").isFalse();
          leases.release(handle, first);
          assertThat(leases.read(handle)).contains(next);
          assertThat(ofAnotherRegistry().read(handle)).contains(foreign);
        });
  }

  @Test
  void aLeaseCountsAsAbandonedTenLeasesAfterItsLatestChange() {
    LeaseMonitor monitor = new LeaseMonitor(BRIEF.dividedBy(10));
    for (String end : List.of("first", "renewed")) {
      Deadline tenLeases = Deadline.after(BRIEF);
      io.registrar.tck.fault.Deadline.after(SOON)
          .await("it is abandoned", () -> monitor.isAbandoned(end));
      assertThat(tenLeases.left()).isZero();
    }
  }

  /** Bids without a pause, and so wins at the first moment that the database allows. */
  private static long insist(Handle handle, LeaseTable leases) {
    for (Deadline end = Deadline.after(SOON); !end.hasPassed(); ) {
      var term = leases.take(handle, B, Optional.empty());
      if (term.isPresent()) {
        return term.getAsLong();
      }
    }
    throw new AssertionError("the lease has not become free within " + SOON);
  }

  private LeaseTable table(Duration lease) {
    return new LeaseTable(dialect, RegistryName.DEFAULT, lease);
  }

  private LeaseTable ofAnotherRegistry() {
    return new LeaseTable(dialect, new RegistryName("another"), ENDLESS);
  }

  private void on(Engine engine, Consumer<Handle> test) throws Exception {
    try (JdbcStorage storage = (JdbcStorage) LeaseSite.of(engine).open("600secs");
        BoundedConnection connection = storage.database().borrow(Deadline.after(SOON))) {
      dialect = storage.database().dialect();
      connection.query(
          Deadline.after(SOON.multipliedBy(2)),
          handle -> {
            test.accept(handle);
            return true;
          });
    }
  }
}
