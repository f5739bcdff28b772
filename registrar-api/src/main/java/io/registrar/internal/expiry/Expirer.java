package io.registrar.internal.expiry;

import io.registrar.Outcome;
import io.registrar.Refusal;
import io.registrar.RegistrarException;
import io.registrar.internal.Causes;
import io.registrar.internal.Daemons;
import io.registrar.internal.OutOfMemory;
import io.registrar.internal.calls.ForeignCalls;
import io.registrar.internal.calls.Place;
import io.registrar.internal.edit.DraftOperation;
import io.registrar.internal.expiry.ExpiryQueue.Stamped;
import io.registrar.internal.time.TermClock;
import io.registrar.internal.time.TimeLedger;
import io.registrar.record.Records;
import io.registrar.spi.BatchSize;
import io.registrar.spi.RecordKey;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes what has expired, each second of a term, on a thread of its own.
 *
 * <p>It works in passes through the writer's queue. Each pass serves every kind, so that none waits
 * for another, and takes twice as many records as were written during the last, so that it keeps up
 * with any load. A backlog makes the passes grow too, but only so far that no caller waits long
 * behind one.
 *
 * <p>A request thread gets only one renewal through for each pass, so a long run of passes starves
 * workers that share it. While there are leases, a round therefore ends once it has held the writer
 * for a stall's threshold, and a pause lets the workers catch up before it is decided what is due.
 */
public final class Expirer {
  private static final Logger LOG = LoggerFactory.getLogger(Expirer.class);

  /** One removal takes at most this many records, so that callers do not wait long behind it. */
  private static final int MOST_AT_ONCE = 500;

  /** How many such removals a backlog alone can put into one pass. */
  private static final int MOST_REMOVALS = 32;

  /** Operations on expiry may make each other's records due without end. */
  private static final int MOST_ROUNDS_AT_ONCE = 100;

  private static final int BYTES_OF_LONGEST_KEY = 600;
  private static final long FIRST_ROUND_MILLIS = 200;
  private static final long BETWEEN_ROUNDS_MILLIS = 1_000;

  /** Workers get no longer to catch up, however long their leases: other kinds wait meanwhile. */
  private static final long CATCH_UP_MILLIS = 10_000;

  /** Counting the overdue records may take a fiftieth of the thread's time. */
  private static final int PARTS_PER_COUNT = 50;

  private static final long STALEST_COUNT_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** The registrar, as expiry needs it. */
  public interface Writer {
    /** The committed records. */
    Records records();

    /** Queues an operation, even if callers have filled the queue. Does not block. */
    <R> CompletableFuture<Outcome<R>> submit(DraftOperation<R> operation);

    /** How many operations callers may queue. */
    int capacity();

    /** Completes when the registrar has ended. */
    CompletableFuture<?> end();

    ForeignCalls calls();
  }

  private final TermClock clock;
  private final Stalls stalls;
  private final LongSupplier nanoTime;
  private final Writer writer;
  private final ScheduledExecutorService thread = Daemons.scheduler("registrar-expiry");
  private volatile List<Overdue> overdue = List.of();

  // Confined to the thread of the rounds.
  private final Map<String, ExpiryQueue<?>> queues = new LinkedHashMap<>();
  private final Map<String, Deadline> quietUntil = new HashMap<>();
  private final Map<String, Integer> arrived = new HashMap<>(); // since the last pass
  private int removals = 1; // more than one while a backlog lasts
  private int most;
  private long pausedUntil;
  private long countAgainAt;
  private long removed;
  private long failures;

  private record Sent(Removal<?> removal, CompletableFuture<Outcome<Integer>> outcome) {}

  public Expirer(
      List<ExpiryRule<?>> rules,
      BatchSize usual,
      TermClock clock,
      Stalls stalls,
      LongSupplier nanoTime,
      Writer writer) {
    this.clock = clock;
    this.stalls = stalls;
    this.nanoTime = nanoTime;
    this.writer = writer;
    countAgainAt = nanoTime.getAsLong();
    pausedUntil = countAgainAt;
    long fitting = Math.min(usual.keys(), usual.bytes() / BYTES_OF_LONGEST_KEY);
    most = (int) Math.max(1, Math.min(MOST_AT_ONCE, fitting));
    rules.forEach(
        rule ->
            queues.put(rule.type().kind(), new ExpiryQueue<>(rule, clock, stalls, writer.calls())));
  }

  /** Runs until the registrar has ended. */
  public void start() {
    thread.scheduleWithFixedDelay(
        OutOfMemory.retrying(this::round),
        FIRST_ROUND_MILLIS,
        BETWEEN_ROUNDS_MILLIS,
        TimeUnit.MILLISECONDS);
    writer.end().thenRun(thread::shutdown);
  }

  /** Removes all that is due now, and what that makes due. Blocks; does nothing after the end. */
  public void catchUpNow() {
    try {
      CompletableFuture.runAsync(this::roundsUntilQuiet, thread).join();
    } catch (RejectedExecutionException e) {
      LOG.debug("nothing expires after the registrar's end", e);
    }
  }

  private void roundsUntilQuiet() {
    long before = -1;
    for (int i = 0; i < MOST_ROUNDS_AT_ONCE && removed != before; i++) {
      before = removed;
      countAgainAt = nanoTime.getAsLong();
      pausedUntil = countAgainAt;
      round();
    }
  }

  /** Returns the overdue records as they were last counted. Does not block. */
  public List<Overdue> overdue() {
    return overdue;
  }

  void round() {
    scan();
    if (removals == 1) {
      arrived.clear();
    }
    try {
      probeIfFailing();
      if (nanoTime.getAsLong() - pausedUntil < 0) {
        pass(List.of()); // only saves the measured time
      } else {
        removeDue();
      }
    } catch (CompletionException e) {
      if (!(e.getCause() instanceof RegistrarException)) {
        throw e;
      }
      removals = 1;
      LOG.debug("nothing has expired this time; the writer reports why", e);
    }
    count();
  }

  /** Makes passes until one has had room for all that was due, or workers need a pause. */
  private void removeDue() {
    var thresholds = stalls.thresholds(kind -> writer.records().count(kind) > 0);
    long workedMillis = 0;
    long enough = CATCH_UP_MILLIS;
    do {
      long begun = nanoTime.getAsLong();
      long before = removed + failures;
      removals = pass(queues.values()) ? Math.min(4 * removals, MOST_REMOVALS) : 1;
      long now = nanoTime.getAsLong();
      if (removed + failures > before && thresholds.getCount() > 0) {
        long passMillis = TimeUnit.NANOSECONDS.toMillis(now - begun);
        workedMillis += passMillis;
        // The pause outlasts any extension of the retention that this round has caused. A pass
        // causes one only for the kinds whose threshold it exceeds.
        enough = Math.min(thresholds.getMax(), Math.max(enough, passMillis));
        long pause = Math.min(workedMillis, enough + BETWEEN_ROUNDS_MILLIS);
        pausedUntil = now + TimeUnit.MILLISECONDS.toNanos(pause);
      }
      arrived.clear();
      scan();
      if (removals > 1) {
        count();
      }
    } while (removals > 1 && workedMillis < thresholds.getMin());
  }

  /** Only a commit shows that writes work again, and after a failure nobody else may try one. */
  private void probeIfFailing() {
    if (stalls.isFailing()
        && queues.entrySet().stream()
            .anyMatch(it -> stalls.hasGrace(it.getKey()) && !it.getValue().isEmpty())) {
      DraftOperation<Boolean> probe =
          edit -> {
            edit.forceCommit();
            return true;
          };
      writer.submit(probe).join();
    }
  }

  /** Catches up with the records, and counts how many of each kind have arrived. */
  private void scan() {
    Records records = writer.records();
    if (records.count(Receipt.KIND) > 0) {
      queues.computeIfAbsent(
          Receipt.KIND,
          kind -> new ExpiryQueue<>(ExpiryRule.ofReceipts(), clock, stalls, writer.calls()));
    }
    queues.forEach((kind, queue) -> arrived.merge(kind, queue.catchUp(records), Integer::sum));
  }

  /** Submits and awaits one pass of removals, and returns whether more records may be due. */
  private boolean pass(Collection<ExpiryQueue<?>> served) {
    SortedSet<Duration> retentions = new TreeSet<>();
    queues.values().forEach(queue -> retentions.addAll(queue.ageing()));
    var note = clock.tick(writer.records(), retentions).map(writer::submit);
    List<Sent> sent = new ArrayList<>();
    boolean more = false;
    for (ExpiryQueue<?> queue : served) {
      more |= send(queue, sent);
    }
    boolean advanced = false;
    for (Sent one : sent) {
      advanced |= settle(one);
    }
    if (note.map(CompletableFuture::join).orElse(null) instanceof Outcome.Refused<?> refused) {
      if (mayWarn(TimeLedger.KEY.kind())) {
        LOG.warn("the time that this master has led cannot be saved: {}", refused.reason());
      }
    }
    return (more && advanced) || queues.values().stream().anyMatch(ExpiryQueue::isReading);
  }

  /** A type's operation may fail, so each of its records gets a removal of its own. */
  private boolean send(ExpiryQueue<?> queue, List<Sent> sent) {
    boolean singly = queue.rule.operation().isPresent();
    int usual = singly ? Math.max(1, Math.min(most, writer.capacity() / 4)) : most * removals;
    int room = Math.max(usual, 2 * arrived.getOrDefault(queue.rule.type().kind(), 0));
    int size = singly ? 1 : most;
    List<Stamped> due = queue.due(room);
    for (int from = 0; from < due.size(); from += size) {
      var removal =
          new Removal<>(queue, due.subList(from, Math.min(due.size(), from + size)), writer.end());
      sent.add(new Sent(removal, writer.submit(removal)));
    }
    return due.size() == room;
  }

  /** Awaits a removal, and returns false if it changed nothing, so that a retry is useless. */
  private boolean settle(Sent sent) {
    Removal<?> removal = sent.removal;
    try {
      int gone = sent.outcome.join().result();
      removal.due().forEach(removal.queue()::settle);
      removed += gone;
      return gone > 0;
    } catch (Refusal refusal) {
      // A storage may refuse a batch within its stated limits.
      if (refusal.cause() == Refusal.Cause.LIMIT && removal.due().size() > 1) {
        most = Math.min(most, removal.due().size() / 2);
      } else {
        failed(removal, refusal);
      }
    } catch (CompletionException e) {
      if (e.getCause() instanceof RegistrarException) {
        throw e;
      }
      failed(removal, e);
    }
    return true;
  }

  private void failed(Removal<?> removal, Throwable why) {
    failures++;
    removal.due().forEach(removal.queue()::failed);
    writer.calls().threw(Place.ON_EXPIRY, Causes.find(why, Throwable.class).orElse(why));
    RecordKey first = removal.queue().rule.type().key(removal.due().get(0).id());
    if (mayWarn(first.kind())) {
      LOG.warn("the expired record {} cannot be removed; it is tried again", first, why);
    }
  }

  /** Allows one warning a minute for each kind, however many records fail. */
  private boolean mayWarn(String kind) {
    Deadline quiet = quietUntil.get(kind);
    boolean may = quiet == null || quiet.hasPassed();
    if (may) {
      quietUntil.put(kind, Deadline.after(Duration.ofMinutes(1)));
    }
    return may;
  }

  private void count() {
    long begun = nanoTime.getAsLong();
    if (begun - countAgainAt >= 0) {
      overdue = queues.values().stream().flatMap(queue -> queue.overdue().stream()).toList();
      countAgainAt =
          begun + Math.min(PARTS_PER_COUNT * (nanoTime.getAsLong() - begun), STALEST_COUNT_NANOS);
    }
  }
}
