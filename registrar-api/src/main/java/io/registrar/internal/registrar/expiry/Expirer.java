package io.registrar.internal.registrar.expiry;

import io.registrar.Outcome;
import io.registrar.Refusal;
import io.registrar.RegistrarException;
import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.base.thread.OutOfMemory;
import io.registrar.internal.registrar.calls.CallSite;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.internal.registrar.edit.DraftOperation;
import io.registrar.internal.registrar.expiry.ExpiryQueue.Stamped;
import io.registrar.internal.registrar.request.Receipt;
import io.registrar.internal.registrar.time.TermClock;
import io.registrar.internal.registrar.time.TimeLedger;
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
 * Removes expired records during one leader's term. It runs a round each second, on a thread of its
 * own.
 *
 * <p>A round consists of passes. Each pass finds the records that are due, submits their removals
 * to the writer's queue, and waits for the outcomes. Each pass covers every kind of record, so that
 * no kind waits for another. {@linkplain io.registrar.internal.registrar.expiry This package's
 * Javadoc} says why a living worker keeps its lease, and when a dead worker's lease is removed.
 */
public final class Expirer {
  private static final Logger LOG = LoggerFactory.getLogger(Expirer.class);

  /**
   * Limits {@link #catchUpNow}. The operation that runs when a record expires may make other
   * records due, and their operations may do the same, without end.
   */
  private static final int MOST_ROUNDS_AT_ONCE = 100;

  private static final long FIRST_ROUND_MILLIS = 200;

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

  /** The overdue records as they were last counted. Any thread may read this field. */
  private volatile List<Overdue> overdue = List.of();

  // The other fields are confined to the thread of the rounds.

  /**
   * The queue of each kind. The queue for receipts is added once a receipt exists. No queue is ever
   * removed.
   */
  private final Map<String, ExpiryQueue<?>> queues = new LinkedHashMap<>();

  /** By kind, when the next warning may be logged: a minute after the last one. */
  private final Map<String, Deadline> quietUntil = new HashMap<>();

  /**
   * By kind, how many records have arrived since the last pass. A round that begins without a
   * backlog resets the counts.
   */
  private final Map<String, Integer> arrivedRecords = new HashMap<>();

  /** The size of the next pass. */
  private RemovalLimit size;

  /** A round that begins before this moment removes nothing. */
  private long pausedUntilNanos;

  /**
   * Until this moment, the removal of a backlog also pauses if a due lease is kept only by its
   * {@link QueueExtension}. Further passes would make callers wait, and so prolong that extension.
   */
  private long yieldsUntilNanos;

  /** The overdue records are not counted before this moment. */
  private long countAgainAtNanos;

  /**
   * How many records this term has removed. The count only grows, so a change shows that a pass has
   * removed something.
   */
  private long removedRecords;

  /**
   * How many removals have failed in this term. The count only grows, so a change shows that a pass
   * had a failure.
   */
  private long failedRemovals;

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
    countAgainAtNanos = nanoTime.getAsLong();
    pausedUntilNanos = countAgainAtNanos;
    yieldsUntilNanos = countAgainAtNanos;
    size = RemovalLimit.fitting(usual);
    rules.forEach(
        rule ->
            queues.put(rule.type().kind(), new ExpiryQueue<>(rule, clock, stalls, writer.calls())));
  }

  /** Starts the rounds, which go on until the registrar has ended. */
  public void start() {
    thread.scheduleWithFixedDelay(
        OutOfMemory.retrying(this::round),
        FIRST_ROUND_MILLIS,
        RoundDuration.BETWEEN_ROUNDS_MILLIS,
        TimeUnit.MILLISECONDS);
    writer.end().thenRun(thread::shutdown);
  }

  /**
   * Removes all records that are due now, and those that their removal makes due. Blocks. Does
   * nothing once the registrar has ended.
   */
  public void catchUpNow() {
    try {
      CompletableFuture.runAsync(this::roundsUntilQuiet, thread).join();
    } catch (RejectedExecutionException e) {
      LOG.debug("nothing expires after the registrar's end", e);
    }
  }

  /** Runs a round now, and waits for it no longer than this. The round goes on regardless. */
  public void awaitOneRound(Duration most) {
    try {
      CompletableFuture.runAsync(this::round, thread)
          .completeOnTimeout(null, most.toMillis(), TimeUnit.MILLISECONDS)
          .join();
    } catch (CompletionException | RejectedExecutionException e) {
      LOG.debug("the early round has failed; the regular ones follow", e);
    }
  }

  private void roundsUntilQuiet() {
    long before = -1;
    for (int i = 0; i < MOST_ROUNDS_AT_ONCE && removedRecords != before; i++) {
      before = removedRecords;
      countAgainAtNanos = nanoTime.getAsLong();
      pausedUntilNanos = countAgainAtNanos;
      round();
    }
  }

  /** Returns the overdue records as they were last counted. Does not block. */
  public List<Overdue> overdue() {
    return overdue;
  }

  void round() {
    scan();
    if (!size.hasBacklog()) {
      arrivedRecords.clear();
    }
    try {
      probeIfFailing();
      if (isPaused()) {
        pass(List.of()); // removes no record, but saves how long this term has lasted
      } else {
        removeDue();
      }
    } catch (CompletionException e) {
      if (!(e.getCause() instanceof RegistrarException)) {
        throw e;
      }
      size = size.withoutBacklog();
      LOG.debug("nothing has expired this time; the writer reports why", e);
    }
    countOverdue();
  }

  private boolean isPaused() {
    long nowNanos = nanoTime.getAsLong();
    return nowNanos - pausedUntilNanos < 0
        || (nowNanos - yieldsUntilNanos < 0
            && size.hasBacklog()
            && queues.values().stream().anyMatch(ExpiryQueue::awaitsExtension));
  }

  /**
   * Runs passes until no backlog is left, or until {@link RoundDuration} ends the round so that
   * workers can renew their leases.
   */
  private void removeDue() {
    var leases = stalls.thresholdsMillis(kind -> writer.records().count(kind) > 0);
    // Without leases the round has no time limit: the time of its passes is not added up, and the
    // lowest threshold is Long.MAX_VALUE.
    RoundDuration work = new RoundDuration(leases.getMin(), leases.getMax(), 0, 0);
    do {
      long begunNanos = nanoTime.getAsLong();
      long triedBefore = removedRecords + failedRemovals;
      boolean moreIsDue = pass(queues.values());
      size = moreIsDue ? size.withBacklog() : size.withoutBacklog();
      long nowNanos = nanoTime.getAsLong();
      if (removedRecords + failedRemovals > triedBefore && leases.getCount() > 0) {
        work = work.afterPass(TimeUnit.NANOSECONDS.toMillis(nowNanos - begunNanos));
        pausedUntilNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(work.pauseMillis());
        yieldsUntilNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(work.longestPauseMillis());
      }
      arrivedRecords.clear();
      scan();
      if (size.hasBacklog()) {
        countOverdue();
      }
    } while (size.hasBacklog() && work.allowsAnotherPass());
  }

  /**
   * Tries an empty commit while writes fail and leases exist. Only a successful commit shows that
   * writes work again, and there may be no caller who tries one.
   */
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

  /**
   * Brings each queue up to date with the committed records, and counts how many records of each
   * kind have arrived.
   */
  private void scan() {
    Records records = writer.records();
    if (records.count(Receipt.KIND) > 0) {
      queues.computeIfAbsent(
          Receipt.KIND,
          kind -> new ExpiryQueue<>(ExpiryRule.ofReceipts(), clock, stalls, writer.calls()));
    }
    queues.forEach(
        (kind, queue) -> arrivedRecords.merge(kind, queue.catchUp(records), Integer::sum));
  }

  /** Submits and awaits one pass of removals, and returns whether more records may be due. */
  private boolean pass(Collection<ExpiryQueue<?>> served) {
    SortedSet<Duration> retentions = new TreeSet<>();
    queues.values().forEach(queue -> retentions.addAll(queue.ageing()));
    var note = clock.tick(writer.records(), retentions).map(writer::submit);
    List<Sent> sent = new ArrayList<>();
    boolean more = false;
    for (ExpiryQueue<?> queue : served) {
      int room = plan(queue);
      List<Stamped> due = queue.due(room);
      submit(queue, due, sent);
      more |= due.size() == room;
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

  /** Returns how many records of this kind the pass has room for. */
  private int plan(ExpiryQueue<?> queue) {
    int records = arrivedRecords.getOrDefault(queue.rule.type().kind(), 0);
    return queue.rule.operation().isPresent()
        ? size.singleRecords(records, writer.capacity())
        : size.records(records);
  }

  /**
   * Submits the removals of the due records. If the type runs an operation on expiry, each record
   * gets a removal of its own, because that operation may fail.
   */
  private void submit(ExpiryQueue<?> queue, List<Stamped> due, List<Sent> sent) {
    int step = queue.rule.operation().isPresent() ? 1 : size.recordsPerRemoval();
    for (int from = 0; from < due.size(); from += step) {
      var removal =
          new Removal<>(
              queue,
              due.subList(from, Math.min(due.size(), from + step)),
              clock.led(),
              writer.end());
      sent.add(new Sent(removal, writer.submit(removal)));
    }
  }

  /**
   * Awaits a removal. Returns false if it ran but removed no record, so that another pass at once
   * would be useless. After a failure it returns true, because the next pass will differ: it skips
   * the failed records, or sends smaller removals.
   */
  private boolean settle(Sent sent) {
    Removal<?> removal = sent.removal;
    try {
      int gone = sent.outcome.join().result();
      removal.due().forEach(removal.queue()::settle);
      removedRecords += gone;
      return gone > 0;
    } catch (Refusal refusal) {
      if (refusal.cause() == Refusal.Cause.LIMIT && removal.due().size() > 1) {
        size = size.afterRefusalOf(removal.due().size());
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
    failedRemovals++;
    removal.due().forEach(removal.queue()::failed);
    writer.calls().threw(CallSite.ON_EXPIRY, Causes.find(why, Throwable.class).orElse(why));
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

  private void countOverdue() {
    long begunNanos = nanoTime.getAsLong();
    if (begunNanos - countAgainAtNanos >= 0) {
      overdue = queues.values().stream().flatMap(queue -> queue.overdue().stream()).toList();
      countAgainAtNanos =
          begunNanos
              + Math.min(
                  PARTS_PER_COUNT * (nanoTime.getAsLong() - begunNanos), STALEST_COUNT_NANOS);
    }
  }
}
