package io.registrar.benchmark.scenario;

import io.registrar.Registrar;
import io.registrar.benchmark.harness.Measurements;
import io.registrar.benchmark.harness.Trial;
import io.registrar.benchmark.scenario.InTurns.Figure;
import io.registrar.record.RecordType;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** What it costs to expire 1,000 records of a large registry, and of a small one, on the log. */
final class ExpiryScenario {
  private static final int DUE = 1_000;
  private static final int SMALL = 5_000;
  private static final int WARM_UP_TURNS = 50;
  private static final long POLL_NANOS = 100_000;

  private final RecordType<Lease> type =
      RecordType.json("lease", Lease.class, Lease::id).expiring(this::stamp, Duration.ofDays(1));
  private final Registrar registrar;
  private final int staying;
  private volatile Turn current = new Turn(0, new CompletableFuture<>());

  record Lease(String id, Instant renewed) {}

  /**
   * @param number also the stamp of its records, in seconds since 1970
   */
  private record Turn(int number, CompletableFuture<Long> noticed) {}

  private ExpiryScenario(Trial trial, String name, int size) throws Exception {
    staying = size - DUE;
    registrar =
        Registrar.recover(
            StoreLocation.log(trial.directory().resolve(name)).source().open(),
            RegistrarTarget.options().toBuilder()
                .types(List.of(type))
                .trustedClock(Clock.systemUTC())
                .build());
    for (int first = 0; first < staying; first += DUE) {
      Instant now = Instant.now();
      put(
          IntStream.range(first, Math.min(staying, first + DUE))
              .mapToObj(i -> new Lease("lease-" + i, now))
              .toList());
    }
    // Once these are gone, the term's one scan is over too.
    for (int i = 0; i < WARM_UP_TURNS; i++) {
      putDue();
    }
    awaitRemoval();
  }

  /** The large registry has five times {@code --records}. */
  static void run(Trial trial) throws Exception {
    int size = Math.max(SMALL, 5 * trial.options().records);
    ExpiryScenario large = new ExpiryScenario(trial, "large", size);
    ExpiryScenario small = new ExpiryScenario(trial, "small", SMALL);
    trial.report("records", size);
    InTurns.compare(
        trial, "cost", new Figure("large", large::turn), new Figure("small", small::turn));
  }

  /**
   * Milliseconds from the leader's first look at a due record until the last removal is durable.
   */
  private double turn() throws Exception {
    putDue();
    long start = current.noticed().get();
    awaitRemoval();
    return Measurements.secondsSince(start) * 1e3;
  }

  private Optional<Instant> stamp(Lease lease) {
    // Those of the turn before are looked at once more when they are gone.
    Turn now = current;
    if (lease.renewed().getEpochSecond() == now.number()) {
      now.noticed().complete(System.nanoTime());
    }
    return Optional.of(lease.renewed());
  }

  /** Their ids are spread evenly among the others. */
  private void putDue() throws Exception {
    int turn = current.number() + 1;
    current = new Turn(turn, new CompletableFuture<>());
    put(
        IntStream.range(0, DUE)
            .mapToObj(i -> "lease-" + ((long) i * staying / DUE + turn) + "-" + turn)
            .map(id -> new Lease(id, Instant.ofEpochSecond(turn)))
            .toList());
  }

  private void put(List<Lease> leases) throws Exception {
    RegistrarTarget.requireApplied(
        registrar.applyAndWait(
            edit -> {
              for (Lease lease : leases) {
                edit.put(type, lease);
              }
              return true;
            }));
  }

  private void awaitRemoval() {
    while (registrar.registry().count(type) > staying) { // the scenario's own timeout bounds this
      LockSupport.parkNanos(POLL_NANOS);
    }
  }
}
