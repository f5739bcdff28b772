package io.registrar.internal.registrar.expiry;

import io.registrar.spi.RecordKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The conditions under which a living worker keeps its lease, as this package's Javadoc gives them.
 * It sees only what the workers' request threads have seen, in the true time.
 */
final class LeasePromise {
  /** One request's wait in the queue. */
  static final class Turn {
    final long submitted;
    long ran = Long.MAX_VALUE;

    private Turn(long submitted) {
      this.submitted = submitted;
    }
  }

  private final Timeline time;
  private final long threshold;
  private final long grace;
  private final Map<RecordKey, Integer> threadOf = new HashMap<>();
  private final Map<Integer, List<Turn>> turnsInThisTerm = new HashMap<>();
  private long graceFrom;
  private long graceUntil;

  /** The renewals that met the conditions, and came only after the retention. */
  int keptOnlyByTheExtension;

  /** The living leases that were lost outside the conditions. */
  int lost;

  LeasePromise(Timeline time, SimulatedWorkers workers) {
    this.time = time;
    threshold = workers.line();
    grace = workers.type.grace().toMillis();
  }

  void termBegins() {
    turnsInThisTerm.clear();
    graceFrom = time.now();
    graceUntil = graceFrom + grace;
  }

  /** Writes wait from now on, for so long. */
  void writesWait(long millis) {
    if (millis > threshold + 700) { // a block begins only after the running batch
      graceFrom = time.now() + millis;
      graceUntil = graceFrom + grace - 100;
    }
  }

  Turn turnBegins(int thread, RecordKey lease) {
    threadOf.put(lease, thread);
    Turn turn = new Turn(time.now());
    turnsInThisTerm.computeIfAbsent(thread, any -> new ArrayList<>()).add(turn);
    return turn;
  }

  void renewed(ExpiryOracle.Write last, long at) {
    if (at - last.at() > last.retention() && !isInGrace(at) && isHeldUpByTheQueue(last, at)) {
      keptOnlyByTheExtension++;
    }
  }

  /** Whether this living lease was promised nothing at that moment. Counts it as lost. */
  boolean excusesLoss(ExpiryOracle.Write last, long at) {
    lost++;
    return threadOf.containsKey(last.key()) && !isInGrace(at) && !isHeldUpByTheQueue(last, at);
  }

  private boolean isInGrace(long at) {
    return graceFrom <= at && at < graceUntil;
  }

  /** Without a long wait, only the retention is promised, which rule 1 checks. */
  private boolean isHeldUpByTheQueue(ExpiryOracle.Write last, long at) {
    var waits =
        turnsInThisTerm.getOrDefault(threadOf.get(last.key()), List.of()).stream()
            .mapToLong(turn -> Math.min(turn.ran, at) - Math.max(turn.submitted, last.at()))
            .filter(millis -> millis > 0)
            .summaryStatistics();
    return waits.getCount() <= 16
        && waits.getMax() > threshold / 4
        && at - last.at() - waits.getSum() <= 2 * threshold;
  }
}
