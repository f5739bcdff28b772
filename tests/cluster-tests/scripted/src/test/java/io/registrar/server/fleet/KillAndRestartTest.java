package io.registrar.server.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The main promise, from outside: a master that is killed has every acknowledged record after. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class KillAndRestartTest {
  private static final int AGENTS = 600;
  private static final long SEED = 3;
  private static final PrintStream QUIET = new PrintStream(OutputStream.nullOutputStream());

  /** It holds on after its work, so that it sees both restarts however fast it is. */
  private static final FleetPlan PLAN =
      new FleetPlan(AGENTS, 16, AGENTS, Duration.ofHours(1), Duration.ofMinutes(1));

  @TempDir private Path directory;

  @AutoClose("shutdownNow")
  private final ExecutorService threads = Executors.newCachedThreadPool();

  /** The requests that the fleet may still send, so that it has work left at each restart. */
  private final Semaphore allowed = new Semaphore(AGENTS * 3 / 4);

  @Test
  void acknowledgedRecordsSurviveAKillAndAStopAndTheFleetReregisters() throws Exception {
    Path work = directory.resolve("work");
    ChildMaster master = ChildMaster.start(work, 0);
    int port = master.address().getPort();
    FleetCommands commands =
        new FleetCommands(List.of(master.address()), directory.resolve("fleet.log"));
    ExpectedStates expected = new ExpectedStates();
    try (FleetJournal journal = FleetJournal.append(commands.file(), SEED, expected);
        AgentClient client =
            new AgentClient(
                commands.masters(),
                commands.access(),
                new Population(SEED),
                this::sendWhenAllowed)) {
      Fleet fleet = new Fleet(PLAN, client, journal, expected, new Churn(SEED, AGENTS, AGENTS));
      FleetCounters counters = fleet.counters();
      Future<?> watcher =
          threads.submit(
              () -> {
                new RestartWatcher(fleet, client, PLAN, QUIET).untilDone();
                return null;
              });

      awaitWhileRunning(watcher, () -> counters.acknowledged >= AGENTS / 4);
      assertThat(fleet.isIdle()).as("the fleet is done before the kill").isFalse();
      master.kill();
      master = ChildMaster.start(work, port);
      long before = counters.acknowledged;
      allowed.release(AGENTS * 3 / 4);
      assertThat(commands.check().problems()).isEmpty();

      // If the master stopped before the fleet had seen it, two restarts would count as one.
      awaitWhileRunning(watcher, () -> counters.restarts == 1);
      awaitWhileRunning(watcher, () -> counters.acknowledged >= before + AGENTS / 4);
      assertThat(fleet.isIdle()).as("the fleet is done before the stop").isFalse();
      assertThat(master.terminate()).isZero();
      master = ChildMaster.start(work, port);
      allowed.release(100 * AGENTS);

      awaitWhileRunning(watcher, () -> counters.restarts == 2 && fleet.isIdle());
      assertThat(counters.broken()).isEmpty();
      Findings findings = commands.check();
      assertThat(findings.problems()).isEmpty();
      assertThat(findings.toString()).startsWith(AGENTS + " match, 0 consistent");
      assertThat(master.terminate()).isZero();
    } finally {
      master.close();
    }
  }

  private void sendWhenAllowed(Runnable request) {
    threads.execute(
        () -> {
          try {
            allowed.acquire();
            request.run();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the test is over
          }
        });
  }

  private static void awaitWhileRunning(Future<?> watcher, BooleanSupplier condition)
      throws Exception {
    await()
        .atMost(Duration.ofSeconds(60))
        .pollInterval(Duration.ofMillis(10))
        .until(() -> watcher.isDone() || condition.getAsBoolean());
    if (watcher.isDone()) {
      watcher.get();
    }
    assertThat(watcher).as("the fleet still runs").isNotDone();
  }
}
