package io.registrar.campaign.cluster;

import io.registrar.campaign.check.Delays;
import io.registrar.campaign.check.Judges;
import io.registrar.campaign.embedder.Pulse;
import io.registrar.leader.LeaderEnd;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Reads one process's lines about its terms and its pulse. A master believes that it leads until
 * its listener is stopped and its health says so too. Thread-safe.
 */
final class TermReports {
  private static final long PERIOD = TimeUnit.MICROSECONDS.convert(Pulse.PERIOD);

  private final String master;
  private final Judges judges;
  private CompletableFuture<TermEnd> end =
      CompletableFuture.completedFuture(new TermEnd(0, LeaderEnd.Reason.CLOSED, "it never led"));
  private long lastPulse = -1;

  TermReports(String master, Judges judges) {
    this.master = master;
    this.judges = judges;
  }

  /** Of the latest term. */
  synchronized CompletableFuture<TermEnd> end() {
    return end;
  }

  /** Up to this time, all for which the process stood still is among the {@link Delays}. */
  synchronized long lastPulse() {
    return lastPulse;
  }

  synchronized void begins() {
    end = new CompletableFuture<>();
    judges.deposed().begins(master, judges.history().now());
  }

  /** Counts as a pulse, because the process may exit before its next. */
  synchronized void ends(String report) {
    String[] parts = report.split(" ", 3);
    long at = pulse(parts[0]);
    end.complete(new TermEnd(at, LeaderEnd.Reason.valueOf(parts[1]), parts[2]));
  }

  /** Its health does not say that it leads. */
  synchronized void standsBy() {
    if (end.isDone()) {
      judges.deposed().ends(master);
    }
  }

  synchronized void exited() {
    end.complete(new TermEnd(judges.history().now(), LeaderEnd.Reason.FAULT, "its process ended"));
    judges.deposed().ends(master);
  }

  /** Returns its time. */
  synchronized long pulse(String nanoTime) {
    long at = judges.history().at(Long.parseLong(nanoTime));
    if (lastPulse >= 0 && at > lastPulse) {
      judges.delays().add(master, Delays.Measure.STOOD_STILL, at - lastPulse - PERIOD, at);
      judges.deposed().ran(master, Math.min(PERIOD, at - lastPulse), at);
    }
    lastPulse = Math.max(lastPulse, at);
    return at;
  }
}
