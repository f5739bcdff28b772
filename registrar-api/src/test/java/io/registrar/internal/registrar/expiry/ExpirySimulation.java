package io.registrar.internal.registrar.expiry;

import io.registrar.Ages;
import io.registrar.AuditLimits;
import io.registrar.Principal;
import io.registrar.Refusal;
import io.registrar.internal.registrar.audit.AuditRing;
import io.registrar.internal.registrar.edit.Draft;
import io.registrar.internal.registrar.edit.Drafts;
import io.registrar.internal.registrar.expiry.ExpiryOracle.Change;
import io.registrar.internal.registrar.time.TimeLedger;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.spi.BatchSize;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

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

  /** What happens in a history besides the clients' writes. */
  enum With {
    /** An operator confirms the time in some terms. */
    CONFIRMED_TIMES,
    AGENTS,
    /** Clients put a value again, right behind its removal. */
    REPEATED_PUTS,
    WORKERS,
    STALLS,
    HICCUPS,
    /** Workers share request threads, and each renews several leases one after another. */
    SHARED_THREADS,
    /** Many workers die at once, and their type's operation takes time. */
    MASS_DEATH,
    /** Callers submit many slow operations at once. */
    BURSTS,
    /** Callers keep the queue longer than a stall, all the time. */
    LONG_QUEUE
  }

  /**
   * @param inFlight how many receipts are being written at all times
   * @param check runs each second
   */
  record Term(
      long millis, Clocks clocks, End end, long commitMillis, int inFlight, Runnable check) {}

  final Random random;
  final ExpiryOracle oracle = new ExpiryOracle();
  final SimulatedWorkers workers;
  final LeasePromise promise;
  private final List<Consumer<SimulatedStalls>> inEachTerm = new ArrayList<>();
  private final Set<With> with;
  private final Timeline time = new Timeline();
  private final Map<RecordKey, Long> retentions = new HashMap<>();
  private final SimulatedClients clients;
  private final SimulatedAgents agents;
  private final BatchSize usual;
  private final Map<StoredRecord, ExpiryOracle.Write> firstWrites = new HashMap<>();
  private Records records = Records.EMPTY;
  private SimulatedWriter writer;
  private LeaseDeadline deadline;
  private int terms;
  private int lastUnsavedTerm;
  private boolean confirmed;
  private long ledBefore;
  private long begun;

  /** The last leader's monotonic clock, which runs on through a stop unless the machine boots. */
  private LongSupplier uptime = () -> 0;

  ExpirySimulation(Random random, long leaseSeconds, long sessionSeconds, With... with) {
    this(
        random, leaseSeconds, sessionSeconds, random.nextLong(4, 13), random.nextLong(4, 16), with);
  }

  private ExpirySimulation(
      Random random,
      long leaseSeconds,
      long sessionSeconds,
      long retentionSeconds,
      long graceSeconds,
      With[] with) {
    this.random = random;
    this.with = Set.of(with);
    clients = new SimulatedClients(random, time, retentions, leaseSeconds, sessionSeconds);
    workers =
        new SimulatedWorkers(
            random, time, oracle.living(), retentions, retentionSeconds, graceSeconds);
    promise = new LeasePromise(time, workers);
    agents = new SimulatedAgents(random, time);
    usual =
        new BatchSize(
            1 << 20,
            this.with.contains(With.MASS_DEATH) ? random.nextInt(20, 600) : random.nextInt(1, 6));
  }

  /** A simulation whose workers' type has this retention and this grace. */
  static ExpirySimulation ofLeases(
      Random random, long retentionSeconds, long graceSeconds, With... with) {
    return new ExpirySimulation(random, 3, 12, retentionSeconds, graceSeconds, with);
  }

  /** Adds workers that may lose a lease outside the promise's conditions, and some that die. */
  void renewInTurn(WorkersInTurn.Shape shape) {
    oracle.promiseOnly(promise);
    inEachTerm(
        stalls -> {
          promise.termBegins();
          new WorkersInTurn(shape, time, writer, workers, promise).start(random);
          workers.keepDying(writer);
        });
  }

  void inEachTerm(Consumer<SimulatedStalls> start) {
    inEachTerm.add(start);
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
    List<RecordType<?>> types = new ArrayList<>(clients.types);
    types.add(workers.type);
    lead(term, types, () -> clients.start(writer, term.inFlight));
  }

  /** Release 1.10.0 measures time alike, but drops what the ledger says of the two clocks. */
  void leadAsLastRelease(Term term) {
    dropOrigin();
    lead(term);
    dropOrigin();
  }

  private void dropOrigin() {
    RecordType<TimeLedger> type =
        RecordType.json(TimeLedger.KEY.kind(), TimeLedger.class, any -> TimeLedger.KEY.id());
    Optional<TimeLedger> found = records.bytes(TimeLedger.KEY).map(type.codec()::decode);
    if (found.isPresent()) {
      TimeLedger it = found.get();
      records =
          records
              .without(TimeLedger.KEY)
              .with(
                  type,
                  new TimeLedger(
                      it.term(), it.stretches(), it.ledMillis(), it.ledBeforeMillis(), null));
    }
  }

  /** A tool, or a version of the application that knows no expiring type, leads. */
  void leadWithoutTypes(Term term) {
    lead(term, List.of(), () -> clients.startWithReceipts(writer));
  }

  private void lead(Term term, List<RecordType<?>> types, Runnable startClients) {
    FaultyClock wall = new FaultyClock(time);
    FaultyClock other = new FaultyClock(time);
    switch (term.clocks) {
      case WALL_WRONG, WALL_WRONG_OF_TWO -> {
        wall.misbehave(random);
        oracle.wallIsWrong(terms + 1);
      }
      case OTHER_WRONG -> other.misbehave(random);
      default -> {}
    }
    long speed =
        term.clocks == Clocks.MONOTONIC_WRONG ? random.nextLong(500_000, 5_000_000) : 1_000_000;
    long afterABoot = random.nextLong();
    long origin = afterABoot % 4 == 0 ? afterABoot : uptime.getAsLong();
    long started = time.now();
    LongSupplier nanoTime = () -> origin + (time.now() - started) * speed;
    uptime = nanoTime;
    writer = new SimulatedWriter(time, oracle, records, term.commitMillis);
    deadline = new LeaseDeadline(workers, usual.keys());
    deadline.graceBegins(led());
    writer.onWait(millis -> deadline.callerWaited(millis, led()));
    long onExpiry = with.contains(With.MASS_DEATH) ? random.nextLong(1, 21) : 0;
    var library = new TermUnderTest(types, usual, wall, nanoTime, writer, ++terms, onExpiry);
    surround(wall, library.ages(), library::afterOperation);
    if (term.clocks.hasOther) {
      boolean late = term.clocks != Clocks.TWO_RIGHT && random.nextBoolean();
      time.after(random.nextLong(late ? 20_000 : 100), () -> read(other, wall, library));
    }
    time.repeat(() -> 100, library::eachTenth);
    time.repeat(() -> 1_000, library::eachSecond);
    time.repeat(() -> 1_000, term.check);
    startClients.run();
    startOthers(library, wall);
    time.after(term.millis, () -> end(term.end, library));
    runRounds(library, !types.isEmpty() && with.contains(With.REPEATED_PUTS));
    lastUnsavedTerm =
        term.end == End.CLOSED && !with.contains(With.STALLS) ? lastUnsavedTerm : terms;
    finish();
  }

  private void startOthers(TermUnderTest library, FaultyClock wall) {
    if (with.contains(With.CONFIRMED_TIMES) && random.nextBoolean()) {
      time.after(
          random.nextLong(20_000),
          () -> {
            confirmed = true;
            library.ages().confirm(time.instant());
          });
    }
    if (with.contains(With.AGENTS)) {
      agents.start(writer, library.ages(), wall);
    }
    if (with.contains(With.WORKERS)) {
      workers.start(writer);
    }
    // Failures end only with a commit, which the next round makes. Hiccups alone begin no grace.
    LongConsumer endsIn =
        with.contains(With.STALLS) || !inEachTerm.isEmpty()
            ? millis -> deadline.graceBegins(led() + millis + 1_200)
            : millis -> {};
    SimulatedStalls stalls =
        new SimulatedStalls(random, time, writer, workers.line(), endsIn, promise);
    inEachTerm.forEach(start -> start.accept(stalls));
    if (with.contains(With.SHARED_THREADS)) {
      workers.startOnSharedThreads(writer);
    }
    if (with.contains(With.MASS_DEATH)) {
      time.after(15_000, () -> workers.addDead(writer, random.nextInt(300, 1_000)));
    }
    if (with.contains(With.BURSTS)) {
      stalls.bursts();
    }
    if (with.contains(With.LONG_QUEUE)) {
      stalls.longQueue();
    }
    if (with.contains(With.STALLS)) {
      stalls.anyAtAll();
    }
    if (with.contains(With.HICCUPS)) {
      stalls.hiccups();
    }
  }

  private void runRounds(TermUnderTest library, boolean putsAgain) {
    for (long pause = 200; !writer.hasEnded(); pause = 1_000) {
      long next = time.now() + pause;
      time.after(pause, () -> {});
      time.runUntil(() -> writer.hasEnded() || time.now() >= next);
      if (!writer.hasEnded()) {
        if (putsAgain && random.nextBoolean()) {
          time.after(0, () -> clients.putAgain(writer));
        }
        deadline.roundsLost(time.now() - next, led());
        runRound(library);
      }
    }
  }

  private void runRound(TermUnderTest library) {
    long roundBegun = time.now();
    int failedBefore = writer.failedCommits();
    var dead = oracle.deadLeases();
    library.round();
    long took = time.now() - roundBegun;
    deadline.roundTook(took);
    if (writer.failedCommits() > failedBefore) {
      deadline.roundsLost(1_000 + took, led());
    }
    // A leader that is killed or stalled at its end cannot save how old its leases are.
    deadline.requireMet(dead.stream().filter(it -> it.term() > lastUnsavedTerm).toList(), led());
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
    clients.start(writer, 0);
    time.after(millis, writer::end);
    time.runUntil(writer::hasEnded);
    finish();
  }

  private void finish() {
    records = writer.records();
    ledBefore = led();
    begun = time.now();
    confirmed = false;
    time.skip(0);
  }

  private void end(End how, TermUnderTest library) {
    if (how == End.CLOSED) {
      library.close();
      writer.submit(edit -> true).whenComplete((outcome, failure) -> writer.end());
    } else if (how == End.KILLED) {
      writer.end();
    } else {
      writer.endAfterCommit();
    }
  }

  private void read(FaultyClock other, FaultyClock wall, TermUnderTest library) {
    library.read(other.instant().minusMillis(random.nextInt(4) == 0 ? random.nextInt(900) : 0));
    long at = time.now();
    if (Duration.between(time.instant(), wall.instant()).toSeconds() < 60) {
      time.after(200, () -> oracle.lagsKnown(terms, at));
    }
    time.after(random.nextLong(2_000, 60_000), () -> read(other, wall, library));
  }

  private interface LastStep {
    void take(Draft edit) throws Refusal;
  }

  private void surround(FaultyClock wall, Ages ages, LastStep last) {
    writer.surround(
        new SimulatedWriter.Around() {
          private AuditRing ring =
              AuditRing.of(writer.records(), new AuditLimits(4, 1 << 20), agents.kept(), ages);

          @Override
          public Draft begin(Records before) {
            return Drafts.of(
                before,
                Principal.MASTER,
                wall.instant(),
                ages,
                Stream.<RecordType<?>>concat(clients.types.stream(), Stream.of(workers.type))
                    .toArray(RecordType<?>[]::new));
          }

          @Override
          public Records end(Draft edit, List<Change> changes) throws Refusal {
            last.take(edit);
            AuditRing.Added audited = ring.with(edit, edit.decided().size());
            ring = audited.ring();
            for (Set<RecordKey> keys : List.of(edit.changed(), audited.changed())) {
              keys.forEach(key -> changeOf(key, edit, audited.records()).ifPresent(changes::add));
            }
            return audited.records();
          }
        });
  }

  private Optional<Change> changeOf(RecordKey key, Draft edit, Records after) {
    Long retention =
        SimulatedAgents.KINDS.contains(key.kind())
            ? Long.valueOf(agents.kept().toMillis())
            : retentions.get(key);
    if (retention == null) {
      return Optional.empty();
    }
    if (after.valueBytes(key) < 0) {
      return Optional.of(new ExpiryOracle.Expiry(key, terms, time.now(), confirmed));
    }
    long behind = Duration.between(edit.now(), time.instant()).toMillis();
    var fresh = new ExpiryOracle.Write(key, terms, time.now(), led(), retention, behind);
    var first = firstWrites.computeIfAbsent(after.shared(key).orElseThrow(), any -> fresh);
    return Optional.of(
        new ExpiryOracle.Write(key, first.term(), first.at(), led(), retention, first.behind()));
  }
}
