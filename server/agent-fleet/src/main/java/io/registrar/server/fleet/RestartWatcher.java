package io.registrar.server.fleet;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.TimeoutException;

/**
 * Polls the master while a fleet runs: detects restarts, backs off while it is unavailable, and
 * prints progress once a second.
 */
final class RestartWatcher {
  private static final long SHORTEST_PAUSE_MILLIS = 50;
  private static final long LONGEST_PAUSE_MILLIS = 1_000;
  private static final long PERIOD_MILLIS = 250;
  private static final long NANOS_PER_MILLI = 1_000_000;

  private final Fleet fleet;
  private final AgentClient master;
  private final FleetPlan plan;
  private final PrintStream progress;

  private boolean known;
  private long epoch;
  private long lastSeen = System.nanoTime();
  private long lastShown = System.nanoTime();
  private long shownAcknowledged;

  RestartWatcher(Fleet fleet, AgentClient master, FleetPlan plan, PrintStream progress) {
    this.fleet = fleet;
    this.master = master;
    this.plan = plan;
    this.progress = progress;
  }

  /**
   * Blocks until the fleet has finished its work and its hold time.
   *
   * @throws TimeoutException if the master was unavailable for longer than the plan allows
   * @throws IOException if the journal cannot be written
   */
  void untilDone() throws IOException, InterruptedException, TimeoutException {
    long pause = SHORTEST_PAUSE_MILLIS;
    long idleSince = Long.MIN_VALUE;
    while (true) {
      if (fleet.settled().isCompletedExceptionally()) {
        throw new IOException("the fleet's journal cannot be written", cause());
      }
      boolean there = poll();
      boolean idle = there && fleet.isIdle();
      if (!idle) {
        idleSince = Long.MIN_VALUE;
      } else if (idleSince == Long.MIN_VALUE) {
        idleSince = System.nanoTime();
      }
      if (idle && System.nanoTime() - idleSince >= plan.hold().toNanos()) {
        show();
        return;
      }
      pause = there ? SHORTEST_PAUSE_MILLIS : Math.min(LONGEST_PAUSE_MILLIS, pause * 2);
      fleet.awaitChange(there ? PERIOD_MILLIS : pause);
      if (System.nanoTime() - lastShown >= 1_000 * NANOS_PER_MILLI) {
        show();
      }
    }
  }

  private boolean poll() throws InterruptedException, TimeoutException {
    long now;
    try {
      now = master.epoch();
    } catch (IOException e) {
      long silent = System.nanoTime() - lastSeen;
      if (silent > plan.outageTimeout().toNanos()) {
        throw new TimeoutException(
            "the master has been unavailable for "
                + Duration.ofNanos(silent).toSeconds()
                + " s, which is longer than --patience: "
                + e);
      }
      return false;
    }
    lastSeen = System.nanoTime();
    if (known && now != epoch) {
      fleet.masterRestarted();
    } else if (!known || fleet.isPaused()) {
      fleet.resume();
    }
    known = true;
    epoch = now;
    return true;
  }

  private void show() {
    FleetCounters fleetCounters = fleet.counters();
    long now = System.nanoTime();
    long acknowledged = fleetCounters.acknowledged;
    double seconds = Math.max(1e-3, (now - lastShown) / 1e9);
    String text =
        String.format(
            Locale.ROOT,
            "%,d acknowledged, %,.0f/s, %d in flight, %d unanswered, %d restarts seen%s%s",
            acknowledged,
            (acknowledged - shownAcknowledged) / seconds,
            fleetCounters.inFlight,
            fleetCounters.unknown,
            fleetCounters.restarts,
            fleetCounters.violationCount() > 0
                ? ", " + fleetCounters.violationCount() + " invalid responses"
                : "",
            fleet.isPaused() ? "; the master is unavailable" : "");
    progress.println(TimedLine.now(TimedLine.Level.INFO, text));
    lastShown = now;
    shownAcknowledged = acknowledged;
  }

  private Throwable cause() {
    return fleet.settled().handle((done, failure) -> failure).join();
  }
}
