package io.registrar.internal.registrar.expiry;

import io.registrar.internal.base.value.Millis;
import io.registrar.internal.registrar.calls.CallSite;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.internal.registrar.expiry.Overdue.Why;
import io.registrar.internal.registrar.time.Cutoff;
import io.registrar.internal.registrar.time.TermClock;
import io.registrar.record.Records;
import io.registrar.spi.RecordKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The records of one type, in the order in which they expire. It reads them all once, and later
 * only those that have changed. Used by one thread, except for {@link #stampIn}, {@link #extension}
 * and {@link #isInGrace}.
 *
 * @param <V> the type of the values
 */
final class ExpiryQueue<V> {
  private static final Logger LOG = LoggerFactory.getLogger(ExpiryQueue.class);
  private static final Comparator<Entry> OLDEST_FIRST =
      Comparator.<Entry, Instant>comparing(it -> it.stamp).thenComparing(it -> it.id);

  /**
   * A record counts as overdue only this long after its retention, because a normal removal may
   * take up to that long.
   */
  private static final Duration USUAL_DELAY = Duration.ofSeconds(5);

  /**
   * How many records the first scan reads in one step. A million records take seconds to read, and
   * removal must not wait for that.
   */
  private static final int FIRST_SCAN_AT_ONCE = 20_000;

  private static final long LONGEST_RETRY_MILLIS = 60_000;

  final ExpiryRule<V> rule;
  private final TermClock clock;
  private final Stalls stalls;
  private final ForeignCalls calls;

  /**
   * By retention, the records of {@link #seen} that have been read and have a stamp, except those
   * in {@link #settled}.
   */
  private final Map<Duration, NavigableSet<Entry>> byRetention = new TreeMap<>();

  /** The ids whose stamp function threw at their last reading. They have no entry. */
  private final Set<String> unreadable = new HashSet<>();

  /** The ids whose removal has run. The next {@link #catchUp} reads them again. */
  private final Set<String> settled = new HashSet<>();

  /** Whether this term has warned of an unreadable stamp. */
  private final AtomicBoolean warned = new AtomicBoolean();

  /** When {@link #unreadable} was last empty, in milliseconds since the term began. */
  private long unreadableSinceMillis;

  /**
   * The records that {@link #catchUp} last worked from, and with which it compares the next ones.
   * They stay the same until the first scan is complete.
   */
  private Records seen = Records.EMPTY;

  /** The keys that the first scan has not read yet. */
  private Iterator<RecordKey> unseen = Collections.emptyIterator();

  /** There is an entry for each record, so this class must stay small. */
  private static final class Entry {
    final String id;
    final Instant stamp;

    /**
     * Until when, in milliseconds since the term began, the record is not removed. It is set after
     * a failed removal, and for a stamp that lay in the future when it was read. See {@link
     * #isHeld}.
     */
    long heldUntilMillis;

    /** The failed removals since this entry was added. */
    int failures;

    Entry(String id, Instant stamp) {
      this.id = id;
      this.stamp = stamp;
    }
  }

  /** A record's stamp and retention at the time when it was read. */
  record Stamped(String id, Instant stamp, Duration retention) {
    boolean isTimer() {
      return retention.isZero();
    }

    boolean isWithin(Duration extension, Instant now) {
      return Duration.between(stamp, now).minus(retention).compareTo(extension) <= 0;
    }
  }

  ExpiryQueue(ExpiryRule<V> rule, TermClock clock, Stalls stalls, ForeignCalls calls) {
    this.calls = calls;
    this.rule = rule;
    this.stalls = stalls;
    this.clock = clock;
  }

  /**
   * Brings the queue up to date with these records. Returns how many records it has added or moved,
   * not counting renewed leases.
   */
  int catchUp(Records now) {
    if (seen == Records.EMPTY) {
      unseen = now.differences(seen, rule.type().kind());
      seen = now;
    }
    int arrived = 0;
    if (isReading()) {
      for (int i = 0; i < FIRST_SCAN_AT_ONCE && unseen.hasNext(); i++) {
        arrived += add(seen, unseen.next().id()) ? 1 : 0;
      }
    } else {
      unseen = Collections.emptyIterator(); // frees the records that the first scan read
      Iterator<RecordKey> changed = now.differences(seen, rule.type().kind());
      while (changed.hasNext()) {
        String id = changed.next().id();
        Optional<Stamped> before = stampIn(seen, id);
        before.ifPresent(this::drop);
        boolean renewed =
            !settled.remove(id) && before.isPresent() && stalls.hasGrace(rule.type().kind());
        arrived += add(now, id) && !renewed ? 1 : 0;
      }
      settled.forEach(id -> add(now, id));
      settled.clear();
      seen = now;
    }
    byRetention.values().removeIf(Set::isEmpty);
    return arrived;
  }

  /** Whether the first scan still has records to read. */
  boolean isReading() {
    return unseen.hasNext();
  }

  private boolean add(Records records, String id) {
    unreadable.remove(id);
    try {
      Optional<Stamped> found = read(records, id);
      found.ifPresent(this::add);
      return found.isPresent();
    } catch (OutOfMemoryError e) {
      throw e;
    } catch (Throwable e) { // other JVM languages throw checked exceptions undeclared
      warnOnce(id, e);
      unreadableSinceMillis = unreadable.isEmpty() ? clock.led() : unreadableSinceMillis;
      unreadable.add(id);
      return false;
    }
  }

  private void add(Stamped one) {
    Entry entry = new Entry(one.id, one.stamp);
    // A timer waits from now. Counted from the last stamp, it would be late by that stamp's age.
    // The wait ends a second before its time, so that the wall clock alone decides the order.
    Duration ahead =
        one.isTimer()
            ? Duration.between(clock.latest(), one.stamp).minusSeconds(1)
            : clock.untilReached(one.stamp);
    if (ahead.compareTo(Duration.ZERO) > 0) {
      entry.heldUntilMillis = clock.led() + Millis.of(ahead) + Millis.of(one.retention);
    }
    queueOf(one).add(entry);
  }

  private void drop(Stamped one) {
    queueOf(one).remove(new Entry(one.id, one.stamp));
  }

  /** Returns the oldest records that are due, taken in turns from each retention's queue. */
  List<Stamped> due(int most) {
    List<Stamped> due = new ArrayList<>();
    // The first scan reads by id, so the earliest timer may be the last that it finds.
    if (isInGrace() || (isReading() && byRetention.containsKey(Duration.ZERO))) {
      return due;
    }
    long led = clock.led();
    boolean secondClock = clock.ages().ahead().isPresent();
    Deque<Iterator<Stamped>> queues = new ArrayDeque<>();
    byRetention.forEach(
        (kept, queue) ->
            queues.add(
                before(dueBefore(kept), queue).stream()
                    .filter(it -> !isHeld(it, led, secondClock))
                    .map(it -> new Stamped(it.id, it.stamp, kept))
                    .iterator()));
    while (due.size() < most && !queues.isEmpty()) {
      Iterator<Stamped> queue = queues.remove();
      if (queue.hasNext()) {
        due.add(queue.next());
        queues.add(queue);
      }
    }
    return due;
  }

  /** A timer is due at its very time. */
  private Instant dueBefore(Duration kept) {
    return Millis.shift(clock.cutoff(kept).before(), Duration.ofNanos(kept.isZero() ? 1 : 0));
  }

  /**
   * Takes a record out of the queue after its removal has run. The next {@link #catchUp} reads the
   * record again even if it seems unchanged: the removal may have left it in place, or it may have
   * been put again with the same bytes.
   */
  void settle(Stamped one) {
    drop(one);
    settled.add(one.id);
  }

  boolean isEmpty() {
    return byRetention.isEmpty();
  }

  /**
   * Delays the next attempt to remove a record, and for longer after each failure. A change of the
   * record ends the delay.
   */
  void failed(Stamped one) {
    Entry wanted = new Entry(one.id, one.stamp);
    for (Entry entry : queueOf(one).subSet(wanted, true, wanted, true)) {
      long pause = 1_000L << Math.min(entry.failures++, Byte.SIZE);
      entry.heldUntilMillis = clock.led() + Math.min(pause, LONGEST_RETRY_MILLIS);
    }
  }

  /**
   * Returns each retention that has an ageing record: a record whose stamp is not in the future,
   * but is not yet old enough for the record to expire. Timers are left out: they need no measured
   * time, and must not decide how it is kept for other kinds.
   */
  List<Duration> ageing() {
    Instant now = clock.latest();
    List<Duration> ageing = new ArrayList<>();
    byRetention.forEach(
        (kept, queue) -> {
          Entry next = queue.ceiling(new Entry("", clock.cutoff(kept).before()));
          if (!kept.isZero() && next != null && !next.stamp.isAfter(now)) {
            ageing.add(kept);
          }
        });
    return ageing;
  }

  /** Counts the overdue records by reason. This visits every record that is past its retention. */
  Collection<Overdue> overdue() {
    Map<Why, Overdue> found = new EnumMap<>(Why.class);
    long led = clock.led();
    Instant now = clock.latest();
    boolean secondClock = clock.ages().ahead().isPresent();
    Why ifDue = isInGrace() ? Why.GRACE : Why.BACKLOG;
    byRetention.forEach(
        (kept, queue) -> {
          Cutoff cutoff = clock.cutoff(kept);
          Instant past = Millis.shift(now, kept.negated());
          Instant late = Millis.shift(past, USUAL_DELAY.negated());
          for (Entry entry : before(past, queue)) {
            if (entry.failures > 0 || entry.stamp.isBefore(late)) {
              Why why = ifDue;
              if (entry.failures > 0) {
                why = Why.REMOVAL_FAILS;
              } else if (!entry.stamp.isBefore(cutoff.before())) {
                why = Why.of(cutoff.limitedBy());
              } else if (isHeld(entry, led, secondClock)) {
                why = Why.NO_SECOND_CLOCK;
              }
              Duration by =
                  Duration.ofSeconds(past.getEpochSecond() - entry.stamp.getEpochSecond());
              found.merge(why, new Overdue(rule.type().kind(), why, 1, by), Overdue::and);
            }
          }
        });
    if (!unreadable.isEmpty()) {
      Duration since = Duration.ofMillis(led - unreadableSinceMillis);
      Why why = Why.STAMP_UNREADABLE;
      found.put(why, new Overdue(rule.type().kind(), why, unreadable.size(), since));
    }
    return found.values();
  }

  /** Empty if the record is gone, has no stamp, or has one that cannot be read. */
  Optional<Stamped> stampIn(Records records, String id) {
    try {
      return read(records, id);
    } catch (OutOfMemoryError e) {
      throw e;
    } catch (Throwable e) {
      warnOnce(id, e);
      return Optional.empty();
    }
  }

  private Optional<Stamped> read(Records records, String id) {
    return calls.make(CallSite.STAMP, Duration.ZERO, () -> stampOf(records, id));
  }

  private Optional<Stamped> stampOf(Records records, String id) {
    return records
        .get(rule.type(), id)
        .flatMap(
            value ->
                rule.stamp()
                    .apply(value)
                    .map(at -> new Stamped(id, at, rule.retention().apply(value))));
  }

  private void warnOnce(String id, Throwable fault) {
    if (!warned.getAndSet(true)) {
      LOG.warn(
          "the stamp of {} cannot be read, so it and others like it do not expire",
          rule.type().key(id),
          fault);
    }
  }

  Duration extension(long foundAtMillis) {
    return stalls.extension(rule.type().kind(), foundAtMillis);
  }

  /**
   * Whether records are due, but the {@link QueueExtension} keeps even the oldest of them from
   * being removed.
   */
  boolean awaitsExtension() {
    Duration extension = extension(clock.led());
    return !extension.isZero()
        && due(1).stream().anyMatch(it -> it.isWithin(extension, clock.latest()));
  }

  boolean isInGrace() {
    return stalls.isInGrace(rule.type().kind());
  }

  /**
   * Whether the removal of a record must still wait. After a failure, the removal waits until the
   * retry is due. If the record's stamp lay in the future, the removal waits only while there is no
   * second clock to check the local one against.
   */
  private static boolean isHeld(Entry entry, long led, boolean secondClock) {
    return entry.heldUntilMillis > led && (entry.failures > 0 || !secondClock);
  }

  private static Set<Entry> before(Instant cutoff, NavigableSet<Entry> queue) {
    return queue.headSet(new Entry("", cutoff), false);
  }

  private NavigableSet<Entry> queueOf(Stamped one) {
    return byRetention.computeIfAbsent(one.retention, any -> new TreeSet<>(OLDEST_FIRST));
  }
}
