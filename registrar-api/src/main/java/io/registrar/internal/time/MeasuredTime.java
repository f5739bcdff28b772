package io.registrar.internal.time;

import io.registrar.internal.time.Stretch.Trust;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * Which stamps the leaders have issued during the time that they have measured, in this term and in
 * earlier ones. A stamp that is lower than all of the last hour was issued more than an hour ago,
 * whatever any wall clock has done meanwhile. The time between terms counts as none.
 *
 * <p>Reads no clock: {@code at} is in milliseconds since this term began. Not thread-safe.
 */
final class MeasuredTime {
  /** Few enough for a small record. Merging two stretches can only delay an expiry. */
  private static final int MOST_STRETCHES = 64;

  private static final long NEGLIGIBLE_MILLIS = 100;

  /** From the oldest to the one that is open, whose length is not known yet. */
  private final List<Kept> stretches = new ArrayList<>();

  private final long earlier;
  private long openedAt;

  /**
   * @param highestFrom the {@code from} that the best of those that were merged into it implies
   */
  private record Kept(Stretch stretch, long highestFrom) {
    Kept(Stretch stretch) {
      this(stretch, stretch.from());
    }

    Kept and(Kept next) {
      return new Kept(
          stretch.and(next.stretch), Math.max(highestFrom, next.highestFrom - stretch.millis()));
    }
  }

  /**
   * @param now the time of day at which this term begins
   */
  MeasuredTime(List<Stretch> earlier, long now) {
    this.earlier = earlier.stream().mapToLong(Stretch::millis).sum();
    earlier.forEach(one -> stretches.add(new Kept(one)));
    stretches.add(new Kept(new Stretch(0, now, Trust.SURE)));
  }

  void stamped(long at, long stamp, Trust trust) {
    Stretch open = open().stretch;
    long from = stamp - (at - openedAt);
    if (from < open.from() || trust.compareTo(open.trust()) > 0) {
      setOpen(new Kept(new Stretch(0, Math.min(from, open.from()), open.trust().or(trust))));
    }
  }

  /**
   * Begins a new stretch, and merges old ones.
   *
   * @param trust the least that the new one gets, even if it issues no stamp
   * @param shortest the shortest retention; a loss counts by its share of that, or of its age
   */
  void tick(long at, long now, Trust trust, long shortest) {
    setOpen(new Kept(closed(at)));
    int closed = stretches.size();
    if (closed > 1 && lossAt(closed - 2) <= NEGLIGIBLE_MILLIS) {
      mergeAt(closed - 2);
    }
    while (stretches.size() >= MOST_STRETCHES) {
      mergeAt(cheapest(shortest));
    }
    stretches.add(new Kept(new Stretch(0, now, trust)));
    openedAt = at;
  }

  /**
   * The lowest stamp that the chosen stretches may have issued in the last {@code kept} measured
   * milliseconds; {@link Long#MAX_VALUE} if there is none.
   *
   * @param chosen is given each stretch, and whether some of it lies in this term
   */
  long lowestStamp(long at, long kept, BiPredicate<Stretch, Boolean> chosen) {
    long lowest = Long.MAX_VALUE;
    long age = 0;
    for (int i = stretches.size() - 1; i >= 0 && (age < kept || age == 0); i--) {
      Stretch one = get(i, at);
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

  /** Makes those stretches sure whose stamps cannot have been below this time, were it then now. */
  void vouch(long at, long leastNow) {
    long age = 0;
    for (int i = stretches.size() - 1; i >= 0; i--) {
      Kept one = stretches.get(i);
      age += get(i, at).millis();
      if (one.stretch.from() + age > leastNow) {
        stretches.set(i, new Kept(one.stretch.with(Trust.SURE), one.highestFrom));
      }
    }
  }

  /** What to store. This term's unchecked stretches are marked if they imply less than that now. */
  List<Stretch> toStore(long at, long leastNow) {
    List<Stretch> all = new ArrayList<>();
    long age = 0;
    for (int i = stretches.size() - 1; i >= 0; i--) {
      Stretch one = get(i, at);
      age += one.millis();
      boolean behind = age <= at && one.trust() == Trust.UNCHECKED && one.from() + age <= leastNow;
      all.add(0, behind ? one.with(Trust.BEHIND) : one);
    }
    return all;
  }

  private int cheapest(long shortest) {
    int cheapest = 0;
    double least = Double.MAX_VALUE;
    long age = 0;
    for (int i = stretches.size() - 2; i >= 0; i--) {
      double share = (double) lossAt(i) / Math.max(age, shortest);
      if (share <= least) {
        least = share;
        cheapest = i;
      }
      age += stretches.get(i + 1).stretch.millis();
    }
    return cheapest;
  }

  /** By how much an expiry may come later if this stretch and the next become one. */
  private long lossAt(int first) {
    Kept one = stretches.get(first);
    Kept next = stretches.get(first + 1);
    Kept both = one.and(next);
    return one.stretch.trust() == next.stretch.trust()
        ? Math.min(both.stretch.millis(), both.highestFrom - both.stretch.from())
        : both.stretch.millis();
  }

  private void mergeAt(int first) {
    stretches.set(first, stretches.get(first).and(stretches.remove(first + 1)));
  }

  private Stretch get(int index, long at) {
    return index == stretches.size() - 1 ? closed(at) : stretches.get(index).stretch;
  }

  private Stretch closed(long at) {
    return new Stretch(at - openedAt, open().stretch.from(), open().stretch.trust());
  }

  private Kept open() {
    return stretches.get(stretches.size() - 1);
  }

  private void setOpen(Kept open) {
    stretches.set(stretches.size() - 1, open);
  }
}
