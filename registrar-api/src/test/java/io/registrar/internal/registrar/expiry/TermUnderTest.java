package io.registrar.internal.registrar.expiry;

import io.registrar.Ages;
import io.registrar.Outcome;
import io.registrar.Refusal;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.internal.registrar.edit.Draft;
import io.registrar.internal.registrar.edit.DraftOperation;
import io.registrar.internal.registrar.request.Receipt;
import io.registrar.internal.registrar.time.MeasuringClock;
import io.registrar.internal.registrar.time.StampLags;
import io.registrar.internal.registrar.time.TimeLedger;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.spi.BatchSize;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/** The library's part in a simulated term, put together as a registrar does it. */
final class TermUnderTest {
  private final MeasuringClock clock;
  private final Stalls stalls;
  private final Expirer expirer;
  private final SimulatedWriter writer;

  TermUnderTest(
      List<RecordType<?>> types,
      BatchSize usual,
      Clock wall,
      LongSupplier nanoTime,
      SimulatedWriter writer,
      int number,
      long onExpiryMillis) {
    this.writer = writer;
    writer.takeOver(it -> TimeLedger.handedOn(it, "" + (number - 1), Optional.of("" + number)));
    List<String> kinds = new ArrayList<>(List.of(Receipt.KIND));
    List<ExpiryRule<?>> rules = new ArrayList<>();
    for (RecordType<?> type : types) {
      kinds.add(type.kind());
      rules.add(ruleOf(type, onExpiryMillis));
    }
    StampLags lags = StampLags.of(writer.records(), nanoTime, writer::submit);
    clock = new MeasuringClock(wall, nanoTime, lags, writer.records(), "" + number, kinds);
    stalls = new Stalls(types, clock, nanoTime, writer::heldUpMillis);
    stalls.handedOut();
    writer.reportTo(stalls);
    ForeignCalls calls = new ForeignCalls();
    CompletableFuture<Void> end = new CompletableFuture<>();
    expirer =
        new Expirer(
            rules,
            usual,
            clock,
            stalls,
            nanoTime,
            new Expirer.Writer() {
              @Override
              public Records records() {
                return writer.records();
              }

              @Override
              public <R> CompletableFuture<Outcome<R>> submit(DraftOperation<R> operation) {
                return writer.submit(operation);
              }

              @Override
              public int capacity() {
                return Integer.MAX_VALUE;
              }

              @Override
              public CompletableFuture<?> end() {
                return end;
              }

              @Override
              public ForeignCalls calls() {
                return calls;
              }
            });
  }

  private <V> ExpiryRule<V> ruleOf(RecordType<V> type, long millis) {
    RecordType.Expiry<V> when = type.expiry().orElseThrow();
    return new ExpiryRule<>(
        type,
        when.stamp(),
        any -> when.retention(),
        millis == 0 ? Optional.empty() : Optional.of(any -> writer.taking(millis)));
  }

  Ages ages() {
    return clock.ages();
  }

  void afterOperation(Draft edit) throws Refusal {
    clock.afterOperation(edit);
  }

  void read(Instant otherMachine) {
    clock.ages().read(otherMachine);
  }

  void eachTenth() {
    stalls.measure();
  }

  void eachSecond() {
    clock.ages().saveLags();
  }

  void round() {
    expirer.round();
  }

  List<Overdue> overdue() {
    return expirer.overdue();
  }

  void close() {
    clock.atEnd().ifPresent(writer::submit);
  }
}
