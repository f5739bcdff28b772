package io.registrar.internal.registrar.time;

import io.registrar.internal.registrar.time.Interval.Trust;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * The time for which masters have led, in this term and in earlier ones, with a lower bound for the
 * stamps that they issued in each interval of it. A stamp that is lower than all stamps of the last
 * measured hour was issued more than an hour ago, whatever any wall clock has done meanwhile. The
 * time between terms counts only where {@link TimeLedger#stretchesAt} proves it.
 *
 * <p>Immutable. Its methods take {@code at} in milliseconds since this term began.
 *
 * @param intervals from the oldest to the one that is open, whose length is not known yet
 * @param earlier how many milliseconds earlier terms have measured
 * @param openedAt when the open interval began
 */
record MeasuredTime(List<Kept> intervals, long earlier, long openedAt) {
  /**
   * This limit keeps the stored {@link TimeLedger} small. Merging two intervals can only delay an
   * expiry.
   */
  private static final int MOST_INTERVALS = 64;

  private static final long NEGLIGIBLE_MILLIS = 100;

  /**
   * An interval, which may be several merged ones.
   *
   * @param highestFrom what {@code from} would be if it had to bound only the merged part with the
   *     highest stamps. Its difference from the interval's {@code from} is the most by which
   *     merging has lowered the bound
   */
  record Kept(Interval interval, long highestFrom) {
    Kept(Interval interval) {
      this(interval, interval.from());
    }

    Kept and(Kept next) {
      return new Kept(
          interval.and(next.interval), Math.max(highestFrom, next.highestFrom - interval.millis()));
    }

    /** By how much an expiry may come later if this interval and the next become one. */
    long lossWith(Kept next) {
      Kept both = and(next);
      return interval.trust() == next.interval.trust()
          ? Math.min(both.interval.millis(), both.highestFrom - both.interval.from())
          : both.interval.millis();
    }
  }

  /**
   * @param now the time of day at which this term begins
   */
  static MeasuredTime after(List<Interval> earlier, long now) {
    List<Kept> all = new ArrayList<>(earlier.stream().map(Kept::new).toList());
    all.add(new Kept(new Interval(0, now, Trust.SURE)));
    return new MeasuredTime(all, earlier.stream().mapToLong(Interval::millis).sum(), 0);
  }

  MeasuredTime stamped(long at, long stamp, Trust trust) {
    Interval open = open();
    long from = stamp - (at - openedAt);
    if (from >= open.from() && trust.compareTo(open.trust()) <= 0) {
      return this;
    }
    Interval lowered = new Interval(0, Math.min(from, open.from()), open.trust().or(trust));
    return new MeasuredTime(withLast(lowered), earlier, openedAt);
  }

  /**
   * Begins a new interval, and merges old ones.
   *
   * @param trust the new interval's initial trust, which its stamps can only make worse
   * @param shortest the shortest retention; the delay that a merge causes is weighed against this,
   *     or against the interval's age if that is greater
   */
  MeasuredTime ticked(long at, long now, Trust trust, long shortest) {
    List<Kept> all = withLast(get(intervals.size() - 1, at));
    int last = all.size() - 1;
    if (last > 0 && all.get(last - 1).lossWith(all.get(last)) <= NEGLIGIBLE_MILLIS) {
      mergeWithNext(all, last - 1);
    }
    while (all.size() >= MOST_INTERVALS) {
      mergeWithNext(all, cheapestToMerge(all, shortest));
    }
    all.add(new Kept(new Interval(0, now, trust)));
    return new MeasuredTime(all, earlier, at);
  }

  /**
   * The lowest stamp that the chosen intervals may have issued in the last {@code kept} measured
   * milliseconds; {@link Long#MAX_VALUE} if there is none.
   *
   * @param chosen selects the intervals; it is given each interval, and whether some of that
   *     interval lies in this term
   */
  long lowestStamp(long at, long kept, BiPredicate<Interval, Boolean> chosen) {
    long lowest = Long.MAX_VALUE;
    long age = 0;
    for (int i = intervals.size() - 1; i >= 0 && (age < kept || age == 0); i--) {
      Interval one = get(i, at);
      if (chosen.test(one, age <= at)) {
        lowest = Math.min(lowest, one.from() + Math.max(0, age + one.millis() - kept));
      }
      age += one.millis();
    }
    return lowest;
  }

  long total(long at) {
    return earlier + at;
  }

  /**
   * Marks as {@link Trust#SURE} each interval whose stamps are shown not to have been behind the
   * true time. The stamps of an interval that began {@code age} ago were not behind if its {@code
   * from}, plus that age, is later than {@code leastNow}. Time that no leader has measured is
   * missing from the age, so it makes the interval look behind, and the interval keeps the trust
   * that it had.
   *
   * @param leastNow the highest stamp that would count as behind if it were issued now
   */
  MeasuredTime vouchedFor(long at, long leastNow) {
    List<Kept> all = new ArrayList<>(intervals);
    long age = 0;
    for (int i = all.size() - 1; i >= 0; i--) {
      Kept one = all.get(i);
      age += get(i, at).millis();
      if (one.interval.from() + age > leastNow) {
        all.set(i, new Kept(one.interval.with(Trust.SURE), one.highestFrom));
      }
    }
    return new MeasuredTime(all, earlier, openedAt);
  }

  /**
   * Returns the intervals to store. An unchecked one of this term is marked as behind if its {@code
   * from} plus its age is no later than {@code leastNow}.
   */
  List<Interval> toStore(long at, long leastNow) {
    List<Interval> all = new ArrayList<>();
    long age = 0;
    for (int i = intervals.size() - 1; i >= 0; i--) {
      Interval one = get(i, at);
      age += one.millis();
      boolean behind = age <= at && one.trust() == Trust.UNCHECKED && one.from() + age <= leastNow;
      all.add(0, behind ? one.with(Trust.BEHIND) : one);
    }
    return all;
  }

  private static int cheapestToMerge(List<Kept> all, long shortest) {
    int cheapest = 0;
    double least = Double.MAX_VALUE;
    long age = 0;
    for (int i = all.size() - 2; i >= 0; i--) {
      double share = (double) all.get(i).lossWith(all.get(i + 1)) / Math.max(age, shortest);
      if (share <= least) {
        least = share;
        cheapest = i;
      }
      age += all.get(i + 1).interval.millis();
    }
    return cheapest;
  }

  private static void mergeWithNext(List<Kept> all, int first) {
    all.set(first, all.get(first).and(all.remove(first + 1)));
  }

  /** Returns an interval. The open one is given the length that it has reached by now. */
  private Interval get(int index, long at) {
    Interval one = intervals.get(index).interval;
    return index == intervals.size() - 1
        ? new Interval(at - openedAt, one.from(), one.trust())
        : one;
  }

  private Interval open() {
    return intervals.get(intervals.size() - 1).interval;
  }

  private List<Kept> withLast(Interval last) {
    List<Kept> all = new ArrayList<>(intervals);
    all.set(all.size() - 1, new Kept(last));
    return all;
  }
}
