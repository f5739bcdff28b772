package io.registrar.internal.registrar.time;

import io.registrar.internal.base.thread.Reports;
import io.registrar.internal.base.value.Millis;
import io.registrar.internal.registrar.time.Interval.Trust;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.spi.RecordKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The record in which a leader leaves its {@link MeasuredTime} to the next leader. A stored format:
 * never rename a component.
 *
 * @param term names the term that maintains this ledger. Any other term, such as one of an older
 *     release, may have issued stamps that the ledger does not cover
 * @param stretches the intervals; the last has no length, and gives a lower bound for all stamps
 *     issued since this ledger was saved
 * @param ledMillis how long the maintaining term had lasted when it saved this ledger
 * @param ledBeforeMillis how long the term before had lasted at its last save
 * @param origin the time of day minus the monotonic clock at the save, in milliseconds. No stamp
 *     since has differed from that by more than {@link #IN_STEP_MILLIS}. Null if that is not known
 */
public record TimeLedger(
    String term,
    List<Interval> stretches,
    long ledMillis,
    long ledBeforeMillis,
    @Nullable Long origin) {
  private static final Logger LOG = LoggerFactory.getLogger(TimeLedger.class);

  /** How far the two clocks may part, as by slewing or a slow operation, and still agree. */
  private static final long IN_STEP_MILLIS = 2_000;

  /** Stands for terms that kept no ledger. They may have issued any stamp, however low. */
  private static final Interval UNMEASURED = new Interval(0, Millis.of(Instant.MIN), Trust.SURE);

  /** The key is kept apart from the type, so that using it loads no codec. */
  public static final RecordKey KEY = new RecordKey("registrar-measured-time", "1");

  /** Holds the type lazily, because loading its codec takes long in a new process. */
  static final class Stored {
    static final RecordType<TimeLedger> TYPE =
        RecordType.json(KEY.kind(), TimeLedger.class, ledger -> KEY.id());

    private Stored() {}
  }

  public TimeLedger {
    if (term == null || stretches == null || stretches.isEmpty()) {
      throw new IllegalArgumentException("a ledger needs a term and a stretch");
    }
    stretches = List.copyOf(stretches);
  }

  /**
   * Returns a name for the last term that wrote these records. The name includes a hash of the
   * record that says who leads, because older releases write that record but note no takeover in
   * the header.
   */
  public static String termOf(@Nullable String takeover, Records records) {
    byte[] leader = records.bytes(MasterInfo.TYPE.key(MasterInfo.LEADING)).orElse(null);
    return takeover + "/" + Integer.toHexString(Arrays.hashCode(leader));
  }

  /**
   * Returns the records for a new term's first commit, in which the ledger names the new term. If
   * the last term did not maintain the ledger, the time measured so far no longer makes any record
   * old. Intervals whose stamps were unchecked or behind are still kept, so that those stamps stay
   * in doubt.
   *
   * @param next the name of the new term; empty if that term will not maintain the ledger
   */
  public static Records handedOn(Records records, String last, Optional<String> next) {
    if (!isIn(records)) {
      return records;
    }
    Records without = records.without(KEY);
    TimeLedger found = in(records).orElse(null);
    if (found != null && next.isPresent() && found.term.equals(last)) {
      return without.with(Stored.TYPE, found.handedTo(next.get(), List.of()));
    }
    Reports.add(
        () -> LOG.info("the time that earlier leaders have measured no longer counts for expiry"));
    if (found == null || found.stretches.stream().allMatch(it -> it.trust() == Trust.SURE)) {
      return without;
    }
    return next.isEmpty()
        ? records
        : without.with(Stored.TYPE, found.handedTo(next.get(), List.of(UNMEASURED)));
  }

  /**
   * Returns the records in which a term's ledger has the term's new name. A takeover of several
   * commits hands the ledger on with the first, and says who leads with the last.
   */
  public static Records renamed(Records records, String from, String to) {
    return in(records)
        .filter(it -> it.term.equals(from))
        .map(it -> new TimeLedger(to, it.stretches, it.ledMillis, it.ledBeforeMillis, it.origin))
        .map(it -> records.without(KEY).with(Stored.TYPE, it))
        .orElse(records);
  }

  private TimeLedger handedTo(String next, List<Interval> between) {
    List<Interval> all = new ArrayList<>(stretches);
    all.addAll(between);
    return new TimeLedger(next, all, 0, ledMillis, between.isEmpty() ? origin : null);
  }

  /**
   * The intervals, in which the time since the save counts if the wall clock and the monotonic
   * clock agree on its length. They do until the machine boots again, or its clock is stepped. On
   * another machine, the wall clock would have to be wrong by just the difference of the uptimes.
   */
  List<Interval> stretchesAt(long now, long originNow) {
    Interval since = stretches.get(stretches.size() - 1);
    long proven = now - since.from() - IN_STEP_MILLIS;
    if (origin == null
        || isOutOfStep(originNow)
        || proven <= IN_STEP_MILLIS) { // less would not outweigh the margin
      return stretches;
    }
    List<Interval> all = new ArrayList<>(stretches);
    all.set(all.size() - 1, new Interval(proven, since.from() - IN_STEP_MILLIS, since.trust()));
    return all;
  }

  private boolean isOutOfStep(long originNow) {
    return origin != null && Math.abs(originNow - origin) > IN_STEP_MILLIS;
  }

  /** Whether this ledger was saved before its term had read another machine's clock. */
  boolean endsUnchecked() {
    return stretches.get(stretches.size() - 1).trust() == Trust.UNCHECKED;
  }

  public static boolean isIn(Records records) {
    return records.valueBytes(KEY) >= 0;
  }

  static Optional<TimeLedger> in(Records records) {
    try {
      return isIn(records) ? records.get(Stored.TYPE, KEY.id()) : Optional.empty();
    } catch (IllegalArgumentException e) {
      Reports.add(
          () -> LOG.warn("{}; expiry does not count the time that it holds", e.getMessage()));
      return Optional.empty();
    }
  }

  /** Whether the ledger's last interval covers this stamp, so that no correction is needed. */
  boolean allows(Instant stamp, Trust trust, long originNow) {
    Interval since = stretches.get(stretches.size() - 1);
    return Millis.of(stamp) >= since.from()
        && trust.compareTo(since.trust()) <= 0
        && !isOutOfStep(originNow);
  }
}
