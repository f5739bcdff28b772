package io.registrar.internal.registrar.expiry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.registrar.Ages;
import io.registrar.Operation;
import io.registrar.Outcome;
import io.registrar.Principal;
import io.registrar.Refusal;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.internal.registrar.edit.Draft;
import io.registrar.internal.registrar.edit.DraftOperation;
import io.registrar.internal.registrar.edit.Drafts;
import io.registrar.internal.registrar.time.MeasuringClock;
import io.registrar.internal.registrar.time.StampLags;
import io.registrar.internal.registrar.time.TermClock;
import io.registrar.memory.InMemoryStorage;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.spi.Batch;
import io.registrar.spi.BatchSize;
import io.registrar.spi.Floor;
import io.registrar.spi.LimitExceededException;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.testing.ForwardingSession;
import io.registrar.testing.ForwardingStorage;
import io.registrar.testing.SettableClock;
import io.registrar.testing.TestRegistrar;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ExpiryTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

  record Lease(String id, Optional<Instant> renewed) {}

  private final AtomicInteger stampsRead = new AtomicInteger();
  private final RecordType<Lease> type =
      RecordType.json("lease", Lease.class, Lease::id).expiring(this::stamp, HOUR);

  private Optional<Instant> stamp(Lease lease) {
    stampsRead.incrementAndGet();
    if (lease.id().equals("broken")) {
      throw new IllegalStateException("a fault of the application");
    }
    return lease.renewed();
  }

  private Operation<Boolean> renew(String... ids) {
    return edit -> {
      for (String id : ids) {
        edit.put(type, new Lease(id, Optional.of(edit.now()).filter(now -> !id.equals("kept"))));
      }
      return true;
    };
  }

  @Test
  void theLeaderRemovesWhatIsDueAndListenersSeeIt() {
    try (TestRegistrar registry = TestRegistrar.of(type)) {
      registry.apply(renew("old", "renewed", "kept", "broken"));
      registry.apply(renew(IntStream.range(0, 1200).mapToObj(i -> "n" + i).toArray(String[]::new)));
      Set<String> heard = ConcurrentHashMap.newKeySet();
      registry
          .registrar()
          .watch(
              type,
              update ->
                  update
                      .changes()
                      .forEach(
                          it ->
                              it.after()
                                  .ifPresentOrElse(
                                      now -> heard.add(it.id()), () -> heard.remove(it.id()))));
      await().until(() -> heard.size() == 1204);
      registry.clock().advance(Duration.ofMinutes(40));
      registry.apply(renew("renewed"));
      registry.clock().advance(Duration.ofMinutes(40));
      await().untilAsserted(() -> assertThat(heard).containsOnly("renewed", "kept", "broken"));
    }
  }

  @Test
  void aBacklogTakesFewPassesThroughTheQueue() {
    Records[] records = {Records.EMPTY};
    for (int i = 0; i < 1000; i++) {
      records[0] = with(records[0], "n" + i, START);
    }
    TermClock clock = TermClock.trusting(new SettableClock(START.plus(HOUR.multipliedBy(2))));
    Set<Records> looked = Collections.newSetFromMap(new IdentityHashMap<>());
    Expirer.Writer writer =
        new Expirer.Writer() {
          @Override
          public Records records() {
            looked.add(records[0]);
            return records[0];
          }

          @Override
          public <R> CompletableFuture<Outcome<R>> submit(DraftOperation<R> operation) {
            Draft edit = Drafts.of(records[0], Principal.MASTER, clock.latest(), clock.ages());
            try {
              R result = operation.perform(edit);
              records[0] = edit.records();
              return CompletableFuture.completedFuture(new Outcome.Applied<>(result, 1));
            } catch (Refusal e) {
              return CompletableFuture.failedFuture(e);
            }
          }

          @Override
          public int capacity() {
            return 1;
          }

          @Override
          public CompletableFuture<?> end() {
            return new CompletableFuture<>();
          }

          @Override
          public ForeignCalls calls() {
            return new ForeignCalls();
          }
        };
    new Expirer(
            List.of(queueOf(clock, any -> HOUR).rule),
            new BatchSize(1 << 20, 10),
            clock,
            noStalls(clock),
            System::nanoTime,
            writer)
        .round();

    assertThat(records[0].size()).isZero();
    assertThat(looked).as("a hundred removals").hasSizeLessThan(10);
  }

  @Test
  void aRecordThatIsRenewedAfterItWasFoundDueStays() throws Refusal {
    Records records = with(with(Records.EMPTY, "a", START), "b", START);
    Instant later = START.plus(HOUR).plusSeconds(1);
    Ages ages = Ages.by(new SettableClock(later));
    ExpiryQueue<Lease> queue = queueAt(later, any -> HOUR);
    queue.catchUp(records);
    Draft edit = Drafts.of(with(records, "a", later), Principal.MASTER, later, ages);
    new Removal<>(queue, queue.due(10), 0, new CompletableFuture<>()).perform(edit);
    assertThat(edit.records().all(type)).map(Lease::id).containsExactly("a");
  }

  @Test
  void onlyTheFirstScanReadsAllRecords() {
    Records records = Records.EMPTY;
    for (int i = 0; i < 1000; i++) {
      records = with(records, "n" + i, START);
    }
    ExpiryQueue<Lease> queue = queueAt(START.plus(HOUR), any -> HOUR);
    queue.catchUp(records);
    stampsRead.set(0);
    queue.catchUp(with(records, "n5", START.plusSeconds(1)));
    assertThat(queue.due(10)).isEmpty();
    assertThat(stampsRead).hasValue(2);
  }

  @Test
  void removalBeginsBeforeTheFirstScanHasReadAllRecords() {
    Records records = Records.EMPTY;
    for (int i = 0; i < 25_000; i++) {
      records = with(records, "n" + i, START);
    }
    ExpiryQueue<Lease> queue = queueAt(START.plus(HOUR.multipliedBy(2)), any -> HOUR);
    queue.catchUp(records);
    assertThat(queue.isReading()).isTrue();
    assertThat(queue.due(10)).hasSize(10);

    Records later = with(records.without(type.key("n9999")), "new", START);
    queue.catchUp(later);
    queue.catchUp(later);
    assertThat(queue.due(30_000))
        .map(ExpiryQueue.Stamped::id)
        .hasSize(25_000)
        .contains("new")
        .doesNotContain("n9999");
  }

  @Test
  void onlyARecordThatWaitsForTimeToPassHasItMeasured() {
    ExpiryQueue<Lease> queue = queueAt(START, any -> HOUR);
    Records idle =
        with(with(Records.EMPTY, "ahead", START.plus(HOUR)), "due", START.minusSeconds(3601));
    queue.catchUp(idle);
    assertThat(queue.ageing()).isEmpty();
    queue.catchUp(with(idle, "a", START));
    assertThat(queue.ageing()).containsExactly(HOUR);
  }

  @Test
  void oneClockThatIsAheadExpiresNothing() {
    SettableClock wrong = new SettableClock(START.plus(Duration.ofDays(365)));
    TermClock clock = measuring(wrong);
    Ages ages = clock.ages();
    ExpiryQueue<Lease> queue = queueOf(clock, any -> HOUR);
    queue.catchUp(with(Records.EMPTY, "a", START));
    assertThat(queue.due(10)).as("without a second clock").isEmpty();
    ages.confirm(START);
    assertThat(queue.due(10)).as("against a second clock").isEmpty();
    ages.confirm(wrong.instant());
    assertThat(queue.due(10)).hasSize(1);
  }

  @Test
  void aStorageThatRefusesLargeBatchesGetsSmallerOnes() throws Exception {
    Storage small =
        new ForwardingStorage(new InMemoryStorage()) {
          @Override
          public StorageSession acquire(String owner, Floor floor, Duration timeout)
              throws StorageException {
            return new ForwardingSession(super.acquire(owner, floor, timeout)) {
              @Override
              public long commit(Batch batch, Duration timeout) throws StorageException {
                if (batch.deletes().size() > 3) {
                  throw new LimitExceededException("deletes", 3, batch.deletes().size(), null);
                }
                return super.commit(batch, timeout);
              }
            };
          }
        };
    SettableClock clock = new SettableClock(START);
    var options = RegistrarOptions.leading(new MasterInfo("m", "", "", "")).types(List.of(type));
    try (small;
        Registrar registrar = Registrar.recover(small, options.trustedClock(clock).build())) {
      registrar.applyAndWait(renew("a", "b", "c", "d", "e", "f", "g")).result();
      clock.advance(HOUR.multipliedBy(2));
      await().until(() -> registrar.registry().count(type) == 0);
    }
  }

  @Test
  void aStampThatFailsWithAnErrorOrIsNotPureStopsNoExpiry() {
    AtomicInteger calls = new AtomicInteger();
    RecordType<Lease> failing =
        RecordType.json("failing", Lease.class, Lease::id)
            .expiring(
                lease -> {
                  throw new Error("a fault of the application");
                },
                HOUR);
    RecordType<Lease> unsteady =
        RecordType.json("unsteady", Lease.class, Lease::id)
            .expiring(
                lease -> Optional.of(START.minusSeconds(calls.getAndIncrement() == 0 ? 1 : 0)),
                HOUR);
    try (TestRegistrar registry = TestRegistrar.of(failing, unsteady)) {
      registry.apply(
          edit -> {
            edit.put(failing, new Lease("a", Optional.empty()));
            edit.put(unsteady, new Lease("a", Optional.empty()));
            return true;
          });
      registry.clock().advance(HOUR.multipliedBy(2));
      await().until(() -> registry.registry().count(unsteady) == 0);
    }
  }

  @Test
  void recordsOfSeveralRetentionsGoInOneCommitAndOneForEverStays() throws Refusal {
    Records records = with(with(with(Records.EMPTY, "1", START), "2", START), "ever", START);
    SettableClock later = new SettableClock(START.plus(HOUR));
    TermClock clock = measuring(later);
    Ages ages = clock.ages();
    ages.confirm(later.instant());
    ExpiryQueue<Lease> queue =
        queueOf(
            clock,
            it ->
                it.id().equals("ever")
                    ? ChronoUnit.FOREVER.getDuration()
                    : Duration.ofSeconds(Long.parseLong(it.id())));
    queue.catchUp(records);
    Draft edit = Drafts.of(records, Principal.MASTER, later.instant(), ages);
    new Removal<>(queue, queue.due(10), 0, new CompletableFuture<>()).perform(edit);
    assertThat(edit.records().all(type)).map(Lease::id).containsExactly("ever");
  }

  @Test
  void aRetentionMustBePositive() {
    assertThatThrownBy(() -> type.expiring(this::stamp, Duration.ZERO))
        .hasMessageContaining("must be positive");
  }

  private ExpiryQueue<Lease> queueAt(Instant now, Function<Lease, Duration> retention) {
    return queueOf(TermClock.trusting(new SettableClock(now)), retention);
  }

  private ExpiryQueue<Lease> queueOf(TermClock clock, Function<Lease, Duration> retention) {
    return new ExpiryQueue<>(
        new ExpiryRule<>(type, this::stamp, retention, Optional.empty()),
        clock,
        noStalls(clock),
        new ForeignCalls());
  }

  private static Stalls noStalls(TermClock clock) {
    return new Stalls(List.of(), clock, System::nanoTime, () -> 0);
  }

  private static TermClock measuring(SettableClock local) {
    var lags = StampLags.of(Records.EMPTY, System::nanoTime, CompletableFuture::completedFuture);
    return new MeasuringClock(local, System::nanoTime, lags, Records.EMPTY, "term", List.of());
  }

  private Records with(Records records, String id, Instant at) {
    return records.with(type, new Lease(id, Optional.of(at)));
  }
}
