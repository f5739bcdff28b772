package io.registrar.internal.registrar.time;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Principal;
import io.registrar.Refusal;
import io.registrar.internal.registrar.edit.Draft;
import io.registrar.internal.registrar.edit.DraftOperation;
import io.registrar.internal.registrar.edit.Drafts;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.spi.StoredRecord;
import io.registrar.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the ledger costs, and what a confirmed time and a deadline make of it. */
class MeasuringClockTest {
  private static final Instant BEGIN = Instant.parse("2030-01-01T00:00:00Z");
  private static final Duration DAY = Duration.ofDays(1);
  private static final RecordType<Instant> EXPIRING =
      RecordType.json("expiring", Instant.class, Instant::toString);
  private static final RecordType<Instant> PLAIN =
      RecordType.json("plain", Instant.class, Instant::toString);

  private final SettableClock wall = new SettableClock(BEGIN);
  private long nanos;
  private Records records = Records.EMPTY;
  private int terms;
  private int saves;
  private MeasuringClock clock = takeOver();

  private MeasuringClock takeOver() {
    records = TimeLedger.handedOn(records, "" + terms, Optional.of("" + ++terms));
    var lags = StampLags.of(records, () -> nanos, CompletableFuture::completedFuture);
    return new MeasuringClock(wall, () -> nanos, lags, records, "" + terms, List.of("expiring"));
  }

  private Instant commit(DraftOperation<?> operation) throws Refusal {
    Draft edit = Drafts.of(records, Principal.MASTER, wall.instant(), clock.ages());
    operation.perform(edit);
    clock.afterOperation(edit);
    saves += edit.changed().contains(TimeLedger.KEY) ? 1 : 0;
    records = edit.records();
    return edit.now();
  }

  private Instant write(RecordType<Instant> type) throws Refusal {
    return commit(
        edit -> {
          edit.put(type, edit.now());
          return true;
        });
  }

  private void lead(long seconds) throws Refusal {
    var kept = new TreeSet<>(records.count("expiring") > 0 ? List.of(DAY) : List.<Duration>of());
    for (long i = 0; i < seconds; i++) {
      wall.advance(Duration.ofSeconds(1));
      nanos += 1_000_000_000;
      Optional<DraftOperation<Boolean>> note = clock.tick(records, kept);
      if (note.isPresent()) {
        commit(note.get());
      }
    }
  }

  @Test
  void aRegistryInWhichNothingCanExpireWritesNothing() throws Refusal {
    write(PLAIN);
    lead(3_600);
    assertThat(clock.atEnd()).isEmpty();
    assertThat(saves).isZero();
  }

  @Test
  void aRegistryWhoseStampsAnotherMachineVouchesForWritesNoLedger() throws Refusal {
    clock.ages().read(wall.instant());
    write(EXPIRING);
    lead(3_600);
    assertThat(clock.atEnd()).isEmpty();
    assertThat(saves).isZero();
  }

  @Test
  void aLedgerFromBeforeTheFirstReadingIsRemoved() throws Refusal {
    write(EXPIRING);
    clock.ages().read(wall.instant());
    lead(1);
    assertThat(TimeLedger.isIn(records)).isFalse();
  }

  @Test
  void anIdleLeaderWritesHardlyAnything() throws Refusal {
    write(EXPIRING);
    lead(59);
    assertThat(saves).as("with the record itself").isOne();
    lead(DAY.toSeconds());
    assertThat(saves).isLessThan(20);
    assertThat(records.valueBytes(TimeLedger.KEY)).isLessThan(400);
  }

  @Test
  void theLedgerStaysSmallThroughAnyNumberOfTerms() throws Refusal {
    for (int i = 0; i < 300; i++) {
      write(EXPIRING);
      lead(2);
      wall.advance(Duration.ofHours(1));
      clock = takeOver();
    }
    assertThat(records.valueBytes(TimeLedger.KEY)).isLessThan(5_000);
  }

  @Test
  void aConfirmedTimeDoesNotAgeAStampOfAClockThatWasSetBack() throws Refusal {
    lead(100);
    wall.advance(Duration.ofSeconds(-40));
    Instant stamp = write(EXPIRING);
    wall.advance(Duration.ofSeconds(40));
    Duration kept = Duration.ofSeconds(20);
    clock.ages().confirm(wall.instant());
    assertThat(clock.ages().oldBefore(kept)).isBeforeOrEqualTo(stamp);

    clock = takeOver();
    clock.ages().confirm(wall.instant());
    assertThat(clock.ages().oldBefore(kept)).isBeforeOrEqualTo(stamp);
    lead(21);
    assertThat(clock.ages().oldBefore(kept)).isAfter(stamp);
  }

  @Test
  void aConfirmedTimeDoesNotVouchForThisTermsOwnSlowClock() throws Refusal {
    wall.advance(Duration.ofSeconds(-40));
    clock = takeOver();
    Instant stamp = write(EXPIRING);
    wall.advance(Duration.ofSeconds(40));
    clock.ages().confirm(wall.instant());
    Cutoff cutoff = clock.cutoff(Duration.ofSeconds(20));
    assertThat(cutoff.before()).isBeforeOrEqualTo(stamp);
    assertThat(cutoff.limitedBy()).isEqualTo(Cutoff.Bound.DOUBTED_STAMPS);
  }

  @Test
  void aReadingThatCameLateDoesNotVouchForAClockThatWasSetBack() throws Refusal {
    wall.advance(Duration.ofSeconds(-40));
    clock.ages().read(wall.instant());
    Instant stamp = write(EXPIRING);
    wall.advance(Duration.ofSeconds(40));
    clock = takeOver();
    clock.ages().read(wall.instant());
    assertThat(clock.ages().oldBefore(Duration.ofSeconds(20))).isBeforeOrEqualTo(stamp);
  }

  @Test
  void aDeadlineIsNotReachedByAStepOfTheClock() throws Refusal {
    Instant stamp = write(EXPIRING);
    wall.advance(DAY.multipliedBy(2));
    assertThat(clock.untilReached(stamp)).isZero();
    assertThat(clock.untilReached(stamp.plus(DAY))).isEqualTo(DAY);
  }

  @ParameterizedTest
  @CsvSource({"600, 600, true", "600, 30, false", "30, 600, false", "86400, 600, false"})
  void downtimeCountsOnlyIfBothClocksAgreeOnIt(long byWall, long byMonotonic, boolean old)
      throws Refusal {
    Instant stamp = write(EXPIRING);
    wall.advance(Duration.ofSeconds(byWall));
    nanos += byMonotonic * 1_000_000_000;
    clock = takeOver();

    assertThat(clock.ages().oldBefore(Duration.ofSeconds(20)).isAfter(stamp)).isEqualTo(old);
    assertThat(clock.ages().oldBefore(Duration.ofSeconds(601))).isBeforeOrEqualTo(stamp);
  }

  @Test
  void aStampOfAClockThatWasSetBackForAWhileKeepsItsRetention() throws Refusal {
    write(EXPIRING);
    nanos += 500_000_000_000L;
    wall.advance(Duration.ofSeconds(1));
    Instant behind = write(EXPIRING);
    wall.advance(Duration.ofSeconds(509));
    nanos += 10_000_000_000L;
    clock = takeOver();

    assertThat(clock.ages().oldBefore(Duration.ofSeconds(60))).isBeforeOrEqualTo(behind);
  }

  @Test
  void theFirstFormatIsRead() {
    String stored =
        """
        {"term":"1","stretches":[{"millis":90000,"from":1893455000000,"trust":"UNCHECKED"},\
        {"millis":0,"from":1893455090000,"trust":"SURE"}],"ledMillis":90000,"ledBeforeMillis":0}""";
    var ledger = new StoredRecord(TimeLedger.KEY, stored.getBytes(UTF_8));
    records = Records.load(List.of(ledger), List.of());
    assertThat(takeOver().ages().oldBefore(Duration.ofSeconds(60)))
        .isEqualTo(Instant.ofEpochMilli(1893455030000L));
  }
}
