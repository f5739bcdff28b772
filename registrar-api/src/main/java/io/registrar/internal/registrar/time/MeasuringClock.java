package io.registrar.internal.registrar.time;

import io.registrar.Refusal;
import io.registrar.RegistrarOptions;
import io.registrar.internal.base.value.Millis;
import io.registrar.internal.registrar.edit.Draft;
import io.registrar.internal.registrar.edit.DraftOperation;
import io.registrar.internal.registrar.time.Interval.Trust;
import io.registrar.record.MesosKinds;
import io.registrar.record.Records;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.LongSupplier;

/**
 * Tells the time by {@link TwoClocks}, and keeps a {@link TimeLedger} for as long as some record
 * can expire and another machine's clock has not vouched for the stamps.
 *
 * <p>Any record of the embedder's may expire in another version of the program, and with any
 * retention. While the embedder has any record, a ledger is therefore never removed if it marks
 * stamps as unchecked or behind.
 *
 * <p>If a stamp is lower or less trusted than the ledger's last interval states, the same commit
 * must correct the ledger, or a later leader could expire the record early. All other writes of the
 * ledger only save measured time, which would be lost if the process were killed.
 */
public final class MeasuringClock implements TermClock {
  private static final long SOONEST_SAVE_MILLIS = 1_000;
  private static final long LATEST_FIRST_SAVE_MILLIS = 60_000;
  private static final long WORTH_A_LAST_SAVE_MILLIS = 100;

  /**
   * If the process is killed, the measured time since the last save is lost. Saves are spaced so
   * that this is about an eighth of the shortest retention at most, or of the term so far if the
   * leader is busy. Periodic saves are at least a second apart, though.
   */
  private static final int PARTS = 8;

  private final TwoClocks clocks;
  private final LongSupplier nanoTime;
  private final String term;
  private final List<String> kinds;
  private final long ledBefore;
  private final long firstSave;
  private final boolean countsDowntime;

  /**
   * Whether measured time is worth saving. The flag starts true if a record can expire. Each {@link
   * #tick} decides it anew, and an operation that has to create the ledger sets it to true.
   */
  private volatile boolean wanted;

  /**
   * Whether an operation has changed records other than the ledger since the last save. The pause
   * between saves is then derived from an eighth of the term so far, whereas an idle leader doubles
   * the pause each time.
   */
  private volatile boolean busy;

  /**
   * When the last save ran, in milliseconds since the term began; 0 before the first. Its commit
   * may have failed.
   */
  private volatile long savedAt;

  /**
   * @param term as {@link TimeLedger#termOf} names it
   * @param kinds the kinds whose records can expire
   */
  public MeasuringClock(
      Clock local,
      LongSupplier nanoTime,
      StampLags lags,
      Records recovered,
      String term,
      List<String> kinds) {
    Optional<TimeLedger> ledger = TimeLedger.in(recovered);
    this.nanoTime = nanoTime;
    Instant now = local.instant();
    List<Interval> earlier =
        ledger.map(it -> it.stretchesAt(Millis.of(now), originOf(now))).orElse(List.of());
    countsDowntime = ledger.filter(it -> !it.stretches().equals(earlier)).isPresent();
    this.clocks = new TwoClocks(local, nanoTime, lags, earlier);
    this.term = term;
    this.kinds = kinds;
    ledBefore = ledger.map(TimeLedger::ledBeforeMillis).orElse(0L);
    wanted = canExpire(recovered);
    // If the last term was short, this one may be short too. It must then save early, or none of
    // its time would count towards any retention.
    firstSave =
        wanted ? Math.min(ledBefore / 2, LATEST_FIRST_SAVE_MILLIS) : LATEST_FIRST_SAVE_MILLIS;
  }

  /** Whether the time before this term counts, so that records may be due from its start. */
  public boolean countsDowntime() {
    return countsDowntime;
  }

  @Override
  public TwoClocks ages() {
    return clocks;
  }

  @Override
  public Cutoff cutoff(Duration kept) {
    // Asked first, or the reading could arrive after evidence that lacks it.
    boolean timerWaits = kept.isZero() && clocks.awaitsAnswer();
    Cutoff cutoff = clocks.evidence().cutoff(kept);
    return timerWaits
        ? cutoff.and(new Cutoff(clocks.surelyReached(), Cutoff.Bound.UNREAD_CLOCK))
        : cutoff;
  }

  @Override
  public Instant latest() {
    return clocks.latest();
  }

  @Override
  public long led() {
    return clocks.led();
  }

  @Override
  public Duration untilReached(Instant stamp) {
    return clocks.untilReached(stamp);
  }

  @Override
  public void afterOperation(Draft edit) throws Refusal {
    if (!edit.isChanged()) {
      return;
    }
    Trust trust = clocks.stamped(edit.now());
    Records records = edit.records();
    if (!TimeLedger.isIn(records)) {
      if (trust != Trust.SURE && canExpire(records)) {
        wanted = true;
        save(edit);
      }
    } else if (TimeLedger.in(records)
        .filter(it -> it.allows(edit.now(), trust, originOf(edit.now())))
        .isEmpty()) {
      save(edit);
    } else if (!busy) {
      busy = !edit.changed().contains(TimeLedger.KEY);
    }
  }

  @Override
  public Optional<DraftOperation<Boolean>> tick(Records records, SortedSet<Duration> retentions) {
    long shortest = retentions.isEmpty() ? SOONEST_SAVE_MILLIS : Millis.of(retentions.first());
    clocks.tick(shortest);
    boolean wasWanted = wanted;
    wanted = !retentions.isEmpty() && clocks.needsLedger(retentions.last());
    if (wanted) {
      return isSaveDue(shortest) ? Optional.of(this::save) : Optional.empty();
    }
    if (!TimeLedger.isIn(records)) {
      return Optional.empty();
    }
    if (clocks.needsLedger(ChronoUnit.FOREVER.getDuration()) && hasEmbeddersRecords(records)) {
      // The stored ledger may date from before this term had a second clock. Save it once more, so
      // that the next term does not doubt the stamps that the second clock has since checked.
      boolean outdated =
          clocks.hasStorageReading()
              && TimeLedger.in(records).filter(TimeLedger::endsUnchecked).isPresent();
      return wasWanted || outdated ? Optional.of(this::save) : Optional.empty();
    }
    boolean needless = !retentions.isEmpty() || !canExpire(records);
    return needless ? Optional.of(MeasuringClock::remove) : Optional.empty();
  }

  private static boolean hasEmbeddersRecords(Records records) {
    return records.kinds().stream()
        .filter(kind -> !kind.startsWith("registrar-"))
        .anyMatch(
            kind ->
                MesosKinds.has(kind)
                    ? records.stored(kind).limit(1).noneMatch(MesosKinds::isBuiltIn)
                    : RegistrarOptions.BUILT_IN.stream().noneMatch(it -> it.kind().equals(kind)));
  }

  /** An idle leader doubles the pause between saves, up to an eighth of the shortest retention. */
  private boolean isSaveDue(long shortest) {
    long led = led();
    long pause = Math.min(Math.max(firstSave, busy ? led / PARTS : savedAt), shortest / PARTS);
    return led - savedAt >= Math.max(SOONEST_SAVE_MILLIS, pause);
  }

  @Override
  public Optional<DraftOperation<Boolean>> atEnd() {
    return wanted && led() - savedAt >= WORTH_A_LAST_SAVE_MILLIS
        ? Optional.of(this::save)
        : Optional.empty();
  }

  private boolean save(Draft edit) throws Refusal {
    List<Interval> intervals = clocks.toStore(edit.now());
    savedAt = led();
    busy = false;
    remove(edit); // or an unreadable ledger would make the put fail
    edit.put(
        TimeLedger.Stored.TYPE,
        new TimeLedger(term, intervals, savedAt, ledBefore, originOf(edit.now())));
    return true;
  }

  private long originOf(Instant now) {
    return Millis.of(now) - nanoTime.getAsLong() / 1_000_000;
  }

  private static boolean remove(Draft edit) throws Refusal {
    edit.remove(TimeLedger.Stored.TYPE, TimeLedger.KEY.id());
    return true;
  }

  private boolean canExpire(Records records) {
    for (String kind : kinds) {
      if (records.count(kind) > 0) {
        return true;
      }
    }
    return false;
  }
}
