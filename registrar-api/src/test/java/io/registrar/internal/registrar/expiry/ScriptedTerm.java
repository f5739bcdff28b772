package io.registrar.internal.registrar.expiry;

import io.registrar.Principal;
import io.registrar.Refusal;
import io.registrar.internal.registrar.edit.Draft;
import io.registrar.internal.registrar.edit.Drafts;
import io.registrar.internal.registrar.expiry.ExpiryOracle.Change;
import io.registrar.internal.registrar.expiry.SimulatedClients.Stamped;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.spi.BatchSize;
import java.time.Duration;
import java.util.List;

/** One term in virtual time, in which only that happens which a test asks for. */
final class ScriptedTerm {
  final Timeline time = new Timeline();
  final FaultyClock wall = new FaultyClock(time);
  final SimulatedWriter writer = new SimulatedWriter(time, new ExpiryOracle(), Records.EMPTY, 1);
  final TermUnderTest library;

  ScriptedTerm(RecordType<?>... types) {
    this(List.of(types), 100, 0);
  }

  ScriptedTerm(List<RecordType<?>> types, int keysInABatch, long onExpiryMillis) {
    library =
        new TermUnderTest(
            types,
            new BatchSize(1 << 20, keysInABatch),
            wall,
            () -> (time.now() - 1_000_000) * 1_000_000, // System.nanoTime may be negative too.
            writer,
            1,
            onExpiryMillis);
    writer.surround(
        new SimulatedWriter.Around() {
          @Override
          public Draft begin(Records records) {
            return Drafts.of(
                records,
                Principal.MASTER,
                wall.instant(),
                library.ages(),
                types.toArray(RecordType<?>[]::new));
          }

          @Override
          public Records end(Draft edit, List<Change> changes) throws Refusal {
            library.afterOperation(edit);
            return edit.records();
          }
        });
    time.repeat(() -> 100, library::eachTenth);
  }

  /** Commits so many records, with stamps that lie so far ahead. */
  void put(RecordType<Stamped> type, int records, Duration ahead) {
    writer
        .submit(
            edit -> {
              for (int i = 0; i < records; i++) {
                edit.put(type, new Stamped("r" + i, edit.now().plus(ahead)));
              }
              return true;
            })
        .join();
  }

  /** Lets time pass without a round of expiry. */
  void pass(long millis) {
    long end = time.now() + millis;
    time.after(millis, () -> {});
    time.runUntil(() -> time.now() >= end);
  }

  void lead(int seconds) {
    for (int i = 0; i < seconds; i++) {
      pass(1_000);
      library.round();
    }
  }

  int secondsUntilARoundRemoves(RecordType<?> type) {
    long before = writer.records().count(type.kind());
    for (int seconds = 1; seconds < 300; seconds++) {
      lead(1);
      if (writer.records().count(type.kind()) < before) {
        return seconds;
      }
    }
    throw new AssertionError("none of " + before + " records of " + type.kind() + " was removed");
  }
}
