package io.registrar.cli.repair;

import io.registrar.spi.RecordKey;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** How far a put-back has come. Thread-safe, because a signal's hook reports it too. */
final class PutBackTally {
  // All are guarded by this.
  private final Map<RecordKey, String> skipped = new TreeMap<>();
  private int planned;
  private int done;

  /** The records of the batch that was sent, and is neither confirmed nor refused. */
  private int inDoubt;

  private boolean stopped;

  synchronized void expect(PutBackPlan plan) {
    planned = plan.keys().size();
    skipped.putAll(plan.skipped());
  }

  /** Returns false if no more may be sent, because the report is out. */
  synchronized boolean begin(int records) {
    inDoubt = stopped ? inDoubt : records;
    return !stopped;
  }

  synchronized void confirmed(Map<RecordKey, String> butFor) {
    done += inDoubt - butFor.size();
    inDoubt = 0;
    skipped.putAll(butFor);
  }

  synchronized void refused() {
    inDoubt = 0;
  }

  synchronized int done() {
    return done;
  }

  synchronized Map<RecordKey, String> skipped() {
    return new TreeMap<>(skipped);
  }

  synchronized boolean isStopped() {
    return stopped;
  }

  /** Lets no further batch begin, and says how far it came; empty if it has changed nothing. */
  synchronized Optional<String> stop() {
    stopped = true;
    if (done + inDoubt == 0) {
      return Optional.empty();
    }
    return Optional.of(
        String.format(Locale.ROOT, "%,d of %,d records were put back", done, planned)
            + (inDoubt == 0
                ? ""
                : String.format(Locale.ROOT, ", and %,d more may have been", inDoubt)));
  }
}
