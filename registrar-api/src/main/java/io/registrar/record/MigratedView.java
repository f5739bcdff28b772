package io.registrar.record;

import io.registrar.internal.records.failure.DecodingFailure;
import io.registrar.internal.records.failure.UnreadableRecordsException;
import io.registrar.spi.RecordKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * Stored records as they will be after all migrations.
 *
 * @param dispensable the keys of records that may be left out if they cannot be converted
 * @param leftOut those of them that are
 * @param results what stands in the view for each stored record that is not there itself. It is
 *     handed on to the next view, so only the latest may be used, and by one thread at a time
 */
record MigratedView(
    Conversion conversion,
    ConversionLimits limits,
    SortedSet<RecordKey> dispensable,
    Records stored,
    Records view,
    List<RecordKey> leftOut,
    Map<RecordKey, List<RecordEntry>> results) {
  static MigratedView ofNothing(
      Conversion conversion, ConversionLimits limits, SortedSet<RecordKey> dispensable) {
    Records marked = Records.EMPTY.with(MigrationMark.TYPE, MigrationMark.at(conversion.newest));
    return new MigratedView(
        conversion, limits, dispensable, Records.EMPTY, marked, List.of(), new HashMap<>());
  }

  /** What stands for a stored record. */
  List<RecordEntry> shown(RecordKey key) {
    RecordEntry entry = stored.find(key);
    return entry == null ? List.of() : results.getOrDefault(key, List.of(entry));
  }

  /**
   * The view of another state, for which only the records that differ are converted.
   *
   * @throws UnreadableRecordsException if some cannot be converted; this view stays usable
   */
  MigratedView of(Records next) {
    MigrationMark now = MigrationMark.in(next);
    boolean continues = MigrationMark.in(stored).leadsTo(now);
    return (continues ? this : ofNothing(conversion, limits, dispensable)).updated(next, now);
  }

  private MigratedView updated(Records next, MigrationMark now) {
    Set<RecordKey> changed = changedIn(next, now);
    Records after = view;
    for (RecordKey key : changed) {
      for (RecordEntry gone : shown(key)) {
        after = after.without(gone.key());
      }
    }
    Map<RecordKey, List<RecordEntry>> made = new HashMap<>();
    List<RecordKey> failed = new ArrayList<>();
    List<RecordKey> without = new ArrayList<>();
    DecodingFailure first = null;
    for (RecordKey key : changed) {
      RecordEntry entry = next.find(key);
      try {
        List<RecordEntry> shown = converted(entry, now);
        after = with(after, shown);
        if (entry != null && !(shown.size() == 1 && entry.isSame(shown.get(0)))) {
          made.put(key, shown);
        }
      } catch (DecodingFailure e) {
        if (dispensable.contains(key)) {
          without.add(key);
        } else {
          failed.add(key);
          first = first == null ? e : first;
        }
      } catch (DecodingError e) {
        if (!dispensable.contains(key)) {
          throw e;
        }
        without.add(key);
      }
    }
    if (first != null) {
      throw new UnreadableRecordsException(failed, first);
    }
    changed.forEach(results::remove);
    results.putAll(made);
    without.forEach(key -> results.put(key, List.of()));
    return new MigratedView(conversion, limits, dispensable, next, after, without, results);
  }

  private Set<RecordKey> changedIn(Records next, MigrationMark now) {
    Set<RecordKey> changed = new LinkedHashSet<>();
    next.differences(stored).forEachRemaining(changed::add);
    // The cursor changes the meaning of a record, even if its bytes are the same.
    MigrationMark was = MigrationMark.in(stored);
    for (String kind : now.kinds()) {
      was.ahead(next, kind).map(RecordEntry::key).takeWhile(now::hasPassed).forEach(changed::add);
    }
    // These go last each time, so that they give way to any other record that needs their key.
    dispensable.forEach(changed::remove);
    changed.addAll(dispensable);
    changed.remove(MigrationMark.KEY);
    return changed;
  }

  private static Records with(Records before, List<RecordEntry> added) {
    Records after = before;
    for (RecordEntry entry : added) {
      if (after.find(entry.key()) != null) {
        throw Conversion.failure("the migrations make two records with the key " + entry.key());
      }
      after = after.with(entry);
    }
    return after;
  }

  private List<RecordEntry> converted(@Nullable RecordEntry entry, MigrationMark mark) {
    if (entry == null) {
      return List.of();
    }
    RecordKey key = entry.key();
    boolean parked = MigrationMark.isParked(key.kind());
    RecordEntry former = parked ? entry.movedTo(mark.place(key)) : entry;
    int had = parked ? mark.begun() : mark.hadBy(key);
    List<RecordEntry> fresh = conversion.of(former, had, conversion.newest);
    if (fresh.size() != 1 || fresh.get(0) != former) { // otherwise no migration concerns it
      limits.check(key, fresh);
    }
    return fresh.stream().map(this::orKnown).toList();
  }

  /** One that the view has already is decoded and indexed. */
  private RecordEntry orKnown(RecordEntry fresh) {
    RecordEntry known = view.find(fresh.key());
    return known != null && known.isSame(fresh) ? known : fresh;
  }
}
