package io.registrar.internal.expiry;

import io.registrar.Ages;
import io.registrar.Principal;
import io.registrar.Refusal;
import io.registrar.internal.edit.Draft;
import io.registrar.internal.expiry.ExpiryOracle.Change;
import io.registrar.record.JsonCodec;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.spi.BatchSize;
import io.registrar.spi.RecordKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/** Terms, clocks and clients around the library's expiry, on one thread and by one seed. */
final class ExpirySimulation {
  /** What a term has for clocks. At least one of the two that decide is right. */
  enum Clocks {
    ONE_RIGHT(false),
    WALL_WRONG(false),
    MONOTONIC_WRONG(false),
    TWO_RIGHT(true),
    WALL_WRONG_OF_TWO(true),
    OTHER_WRONG(true);

    final boolean hasOther;

    Clocks(boolean hasOther) {
      this.hasOther = hasOther;
    }
  }

  enum End {
    CLOSED,
    KILLED,
    KILLED_AFTER_COMMIT
  }

  /**
   * @param inFlight how many receipts are being written at all times
   * @param check runs each second
   */
  record Term(
      long millis, Clocks clocks, End end, long commitMillis, int inFlight, Runnable check) {}

  record Stamped(String id, Instant at) {}

  private static final JsonCodec<Stamped> CODEC = JsonCodec.of(Stamped.class);

  final Random random;
  final ExpiryOracle oracle = new ExpiryOracle();
  private final Timeline time = new Timeline();
  private final Map<RecordKey, Long> written = new HashMap<>();
  private final List<RecordType<Stamped>> types;
  private final BatchSize usual;
  private Records records = Records.EMPTY;
  private SimulatedWriter writer;
  private int terms;
  private int receipts;
  private long ledBefore;
  private long begun;

  ExpirySimulation(Random random, long leaseSeconds, long sessionSeconds) {
    this.random = random;
    types = List.of(expiring("lease", leaseSeconds), expiring("session", sessionSeconds));
    usual = new BatchSize(1 << 20, random.nextInt(1, 6));
  }

  private static RecordType<Stamped> expiring(String kind, long seconds) {
    return RecordType.of(kind, CODEC, Stamped::id)
        .expiring(it -> Optional.of(it.at()), Duration.ofSeconds(seconds));
  }

  /** For how long all leaders together have led. */
  long led() {
    return ledBefore + time.now() - begun;
  }

  void pause(long millis) {
    time.skip(millis);
    begun += millis;
  }

  void lead(Term term) {
    FaultyClock wall = new FaultyClock(time);
    FaultyClock other = new FaultyClock(time);
    switch (term.clocks) {
      case WALL_WRONG, WALL_WRONG_OF_TWO -> wall.misbehave(random);
      case OTHER_WRONG -> other.misbehave(random);
      default -> {}
    }
    long speed =
        term.clocks == Clocks.MONOTONIC_WRONG ? random.nextLong(500_000, 5_000_000) : 1_000_000;
    long origin = random.nextLong();
    LongSupplier nanoTime = () -> origin + (time.now() - begun) * speed;
    writer = new SimulatedWriter(time, oracle, records, term.commitMillis);
    var library = new TermUnderTest(List.copyOf(types), usual, wall, nanoTime, writer, ++terms);
    surround(wall, library.ages(), library::afterOperation);
    if (term.clocks.hasOther) {
      boolean late = term.clocks != Clocks.TWO_RIGHT && random.nextBoolean();
      time.after(random.nextLong(late ? 20_000 : 100), () -> read(other, library));
    }
    eachSecond(library::eachSecond);
    eachSecond(term.check);
    startClients(term.inFlight);
    time.after(term.millis, () -> end(term.end, library));
    for (long pause = 200; !writer.hasEnded(); pause = 1_000) {
      long next = time.now() + pause;
      time.after(pause, () -> {});
      time.runUntil(() -> writer.hasEnded() || time.now() >= next);
      if (!writer.hasEnded()) {
        library.round();
      }
    }
    finish();
  }

  /** A release that measures no time leads, stamps by its wall clock, and removes nothing. */
  void leadAsEarlierRelease(long millis, Clocks clocks) {
    terms++;
    FaultyClock wall = new FaultyClock(time);
    if (clocks == Clocks.WALL_WRONG) {
      wall.misbehave(random);
    }
    writer = new SimulatedWriter(time, oracle, records, 5);
    surround(wall, Ages.by(wall), edit -> {});
    startClients(0);
    time.after(millis, writer::end);
    time.runUntil(writer::hasEnded);
    finish();
  }

  private void finish() {
    records = writer.records();
    ledBefore = led();
    begun = time.now();
    time.skip(0);
  }

  private void end(End how, TermUnderTest library) {
    if (how == End.CLOSED) {
      library.close();
      writer.submit(edit -> true).thenRun(writer::end);
    } else if (how == End.KILLED) {
      writer.end();
    } else {
      writer.endAfterCommit();
    }
  }

  private void read(FaultyClock other, TermUnderTest library) {
    library.read(other.instant().minusMillis(random.nextInt(4) == 0 ? random.nextInt(900) : 0));
    time.after(random.nextLong(2_000, 60_000), () -> read(other, library));
  }

  private void eachSecond(Runnable task) {
    time.after(
        1_000,
        () -> {
          task.run();
          eachSecond(task);
        });
  }

  private void startClients(int inFlight) {
    for (int i = 0; i < inFlight; i++) {
      flood();
    }
    if (inFlight > 0 || random.nextInt(4) > 0) { // some terms are idle
      time.after(random.nextInt(2) * random.nextInt(1_000), this::write);
    }
  }

  private void flood() {
    writeReceipt(1).thenRun(this::flood);
  }

  /** Few ids, so that many writes are renewals. */
  private void write() {
    if (random.nextInt(3) == 0) {
      writeReceipt(random.nextBoolean() ? 2 : 20);
    } else {
      RecordType<Stamped> type = types.get(random.nextInt(types.size()));
      String id = "r" + random.nextInt(12);
      writer.submit(
          edit -> {
            edit.put(type, new Stamped(id, edit.now()));
            written.put(type.key(id), type.expiry().orElseThrow().retention().toMillis());
            return true;
          });
    }
    time.after(random.nextInt(3_000), this::write);
  }

  private CompletableFuture<?> writeReceipt(long seconds) {
    String id = "k" + receipts++;
    return writer.submit(
        edit -> {
          edit.put(Receipt.TYPE, new Receipt(id, "", "1", edit.now(), seconds));
          written.put(Receipt.TYPE.key(id), seconds * 1_000);
          return true;
        });
  }

  private interface LastStep {
    void take(Draft edit) throws Refusal;
  }

  private void surround(FaultyClock wall, Ages ages, LastStep last) {
    writer.surround(
        new SimulatedWriter.Around() {
          @Override
          public Draft begin(Records before) {
            return new Draft(before, Principal.MASTER, wall.instant(), ages);
          }

          @Override
          public List<Change> end(Draft edit) throws Refusal {
            last.take(edit);
            return changesOf(edit);
          }
        });
  }

  private List<Change> changesOf(Draft edit) {
    List<Change> changes = new ArrayList<>();
    for (RecordKey key : edit.changed()) {
      Long retention = written.get(key);
      if (retention != null) {
        boolean ahead = edit.now().isAfter(time.instant());
        changes.add(
            edit.records().valueBytes(key) < 0
                ? new ExpiryOracle.Expiry(key, time.now())
                : new ExpiryOracle.Write(key, time.now(), led(), retention, ahead));
      }
    }
    return changes;
  }
}
