package io.registrar.internal.registrar.expiry;

import io.registrar.record.AuditEntry;
import io.registrar.spi.RecordKey;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongUnaryOperator;

/**
 * Judges expiry by the true time, and knows nothing of how the library decides. The numbers are
 * those of the rules in {@code registrar-api/docs/expiry-rules.md}.
 */
final class ExpiryOracle {
  /** After a confirmed time, the library allows nothing for a clock that was slightly behind. */
  private static final long UNCORRECTED_MILLIS = 3_000;

  /** The library stores no lag of less than a minute. */
  private static final long UNNOTED_MILLIS = 61_000 + UNCORRECTED_MILLIS;

  private final Map<RecordKey, Write> present = new HashMap<>();
  private final Set<RecordKey> living = new HashSet<>();
  private final Map<Integer, Long> lagsKnownUntil = new HashMap<>();
  private final Set<Integer> termsWithWrongWall = new HashSet<>();
  private final Map<String, Integer> expired = new HashMap<>();

  private Optional<LeasePromise> promise = Optional.empty();

  /** What a commit did to a record that expires. */
  sealed interface Change {}

  /**
   * @param at the true time at which the stamp was issued
   * @param led how long all leaders together had led when the record was written
   * @param behind by how much the stamp was behind the true time; negative if it was ahead
   */
  record Write(RecordKey key, int term, long at, long led, long retention, long behind)
      implements Change {}

  /**
   * @param confirmed whether an operator had confirmed the time in this term
   */
  record Expiry(RecordKey key, int term, long at, boolean confirmed) implements Change {}

  void committed(List<Change> changes) {
    for (Change change : changes) {
      if (change instanceof Write write) {
        Write last = present.put(write.key, write);
        if (last != null) {
          promise.ifPresent(it -> it.renewed(last, write.at));
        }
      } else if (change instanceof Expiry expiry) {
        judge(present.get(expiry.key), expiry);
        present.remove(expiry.key);
        expired.merge(expiry.key.kind(), 1, Integer::sum);
      }
    }
  }

  private void judge(Write last, Expiry expiry) {
    if (living.contains(expiry.key)
        && promise.filter(it -> it.excusesLoss(last, expiry.at)).isEmpty()) {
      throw new AssertionError("rule 5: a living worker has lost " + last + ", at " + expiry.at);
    }
    long early = last.retention - (expiry.at - last.at);
    if (SimulatedAgents.KINDS.contains(last.key.kind())) {
      requireInTime("rule 8", early <= allowedForAges(last, expiry), last, expiry);
    } else if (expiry.confirmed) {
      long allowed = last.term == expiry.term ? UNCORRECTED_MILLIS : Long.MAX_VALUE;
      requireInTime("rule 7", early <= Math.min(allowed, Math.max(0, last.behind)), last, expiry);
    } else {
      requireInTime("rule 1", early <= 0, last, expiry);
    }
  }

  /**
   * A decision also counts as old if a later one does. An agent whose stamp lies ahead of the
   * leader's clock counts from that clock's time instead, which may be behind.
   */
  private long allowedForAges(Write last, Expiry expiry) {
    long allowed = termsWithWrongWall.contains(expiry.term) ? UNNOTED_MILLIS : 0;
    for (Write write : present.values()) {
      boolean later = write.key.kind().equals(last.key.kind()) && write.at >= last.at;
      if (write == last || (later && write.key.kind().equals(AuditEntry.DECISION.kind()))) {
        boolean known =
            write.term == expiry.term || write.at < lagsKnownUntil.getOrDefault(write.term, 0L);
        allowed = Math.max(allowed, known ? Math.min(write.behind, UNNOTED_MILLIS) : write.behind);
      }
    }
    return allowed;
  }

  private static void requireInTime(String rule, boolean inTime, Write last, Expiry expiry) {
    if (!inTime) {
      throw new AssertionError(rule + ": " + last + " has gone early: " + expiry);
    }
  }

  /** This term has seen the right time after that moment, and has had time to store its lags. */
  void lagsKnown(int term, long until) {
    lagsKnownUntil.put(term, until);
  }

  /** Without conditions, no living worker may lose a lease. */
  void promiseOnly(LeasePromise conditions) {
    promise = Optional.of(conditions);
  }

  void wallIsWrong(int term) {
    termsWithWrongWall.add(term);
  }

  /** The keys of the workers that never stop trying to renew. */
  Set<RecordKey> living() {
    return living;
  }

  /** The last renewals of the workers that have died. */
  List<Write> deadLeases() {
    return present.values().stream()
        .filter(it -> it.key.kind().equals(SimulatedWorkers.KIND) && !living.contains(it.key))
        .toList();
  }

  int expired(String kind) {
    return expired.getOrDefault(kind, 0);
  }

  /**
   * Fails if a record of these kinds has had more than its time.
   *
   * @param since no time before this counts
   * @param allowed the most leading time that a retention may take
   */
  void requireGone(String rule, String kinds, long since, long led, LongUnaryOperator allowed) {
    for (Write write : present.values()) {
      if (led - Math.max(since, write.led) > allowed.applyAsLong(write.retention)
          && write.behind >= 0
          && !living.contains(write.key)
          && write.key.kind().matches(kinds)) {
        throw new AssertionError(rule + ": " + write + " is still there after " + led + " ms led");
      }
    }
  }
}
