package io.registrar.internal.expiry;

import io.registrar.Ages;
import io.registrar.Refusal;
import io.registrar.internal.DeduplicatedWarning;
import io.registrar.internal.edit.Draft;
import io.registrar.internal.edit.DraftOperation;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.spi.RecordKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The records of one type, in the order in which they expire. It reads them all once, and later
 * only those that have changed. Used by one thread, but its operations may run on any.
 *
 * @param <V> the type of the values
 */
final class ExpiryQueue<V> {
  private static final Logger LOG = LoggerFactory.getLogger(ExpiryQueue.class);
  private static final Comparator<Stamped> OLDEST_FIRST =
      Comparator.comparing(Stamped::stamp).thenComparing(Stamped::id);

  private final RecordType<V> type;
  private final Function<V, Optional<Instant>> stamp;
  private final Function<V, Duration> retention;
  private final Map<Duration, NavigableSet<Stamped>> byRetention = new HashMap<>();
  private final AtomicBoolean warned = new AtomicBoolean();
  private final DeduplicatedWarning trouble = new DeduplicatedWarning(LOG);
  private Records seen = Records.EMPTY;
  private List<Stamped> lastDue = List.of();

  private record Stamped(String id, Instant stamp, Duration retention) {}

  ExpiryQueue(
      RecordType<V> type, Function<V, Optional<Instant>> stamp, Function<V, Duration> retention) {
    this.type = type;
    this.stamp = stamp;
    this.retention = retention;
  }

  void catchUp(Records now) {
    for (Iterator<RecordKey> changed = now.differences(seen, type.kind()); changed.hasNext(); ) {
      String id = changed.next().id();
      stamped(seen, id).ifPresent(old -> queueOf(old).remove(old));
      stamped(now, id).ifPresent(one -> queueOf(one).add(one));
    }
    byRetention.values().removeIf(Set::isEmpty);
    seen = now;
  }

  /** An operation that removes the oldest of those that are due; empty if none is. */
  Optional<DraftOperation<Boolean>> removal(Ages ages, int most) {
    List<Stamped> due = new ArrayList<>();
    for (Map.Entry<Duration, NavigableSet<Stamped>> queue : byRetention.entrySet()) {
      Instant cutoff = ages.oldBefore(queue.getKey());
      queue.getValue().stream()
          .takeWhile(it -> it.stamp().isBefore(cutoff))
          .limit(most - due.size())
          .forEachOrdered(due::add);
      if (due.size() == most) {
        break;
      }
    }
    lastDue = due;
    return due.isEmpty() ? Optional.empty() : Optional.of(edit -> remove(edit, due));
  }

  /**
   * For when the last removal changed nothing. Entries that no record matches would otherwise block
   * the queue for good; a stamp that is not pure leaves them, and so does a full heap.
   */
  void dropStale() {
    for (Stamped one : lastDue) {
      queueOf(one).remove(one);
      stamped(seen, one.id()).ifPresent(now -> queueOf(now).add(now));
    }
  }

  /** A record whose stamp has changed meanwhile stays, and is queued anew. */
  private boolean remove(Draft edit, List<Stamped> due) throws Refusal {
    for (Stamped one : due) {
      if (stamped(edit.records(), one.id()).equals(Optional.of(one))) {
        edit.remove(type, one.id());
      }
    }
    return true;
  }

  private NavigableSet<Stamped> queueOf(Stamped one) {
    return byRetention.computeIfAbsent(one.retention(), any -> new TreeSet<>(OLDEST_FIRST));
  }

  private Optional<Stamped> stamped(Records records, String id) {
    try {
      return records
          .get(type, id)
          .flatMap(
              value -> stamp.apply(value).map(at -> new Stamped(id, at, retention.apply(value))));
    } catch (RuntimeException e) {
      if (!warned.getAndSet(true)) {
        LOG.warn(
            "the stamp of {} cannot be read, so it and others like it do not expire",
            type.key(id),
            e);
      }
      return Optional.empty();
    }
  }

  void warn(String reason) {
    trouble.warn("expired records of the kind " + type.kind() + " cannot be removed", reason);
  }
}
