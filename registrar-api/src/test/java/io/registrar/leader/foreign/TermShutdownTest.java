package io.registrar.leader.foreign;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Outcome;
import io.registrar.Registrar;
import io.registrar.failover.AgentFailover;
import io.registrar.failover.FailoverListener;
import io.registrar.failover.FailoverOptions;
import io.registrar.failover.RemovalShare;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.LeaderListener;
import io.registrar.memory.SharedMemory;
import io.registrar.operation.AdmitAgent;
import io.registrar.record.Agent;
import io.registrar.record.AgentInfo;
import io.registrar.record.RecordType;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every way to end a term, with every step that may be slow: a worker that keeps renewing keeps its
 * lease, no agent is marked, and the next listener starts only after the last has stopped.
 */
@Tag("slow")
class TermShutdownTest {
  private static final Duration SLOW = ofSeconds(7);
  private static final RecordType<Lease> LEASES =
      RecordType.json("lease", Lease.class, Lease::id)
          .expiring(it -> Optional.of(it.renewed()), ofSeconds(4))
          .withGrace(ofSeconds(4));

  record Lease(String id, Instant renewed) {}

  enum Way {
    HAND_OVER,
    STAND_DOWN,
    CLOSE,
    FAILED_WORK
  }

  enum Step {
    NONE,
    HOLD,
    START_LEADING,
    STOP_LEADING,
    HOLD_AND_STOP_LEADING
  }

  @TempDir private Path work;

  @Test
  void nobodyIsPunishedAndNoTwoListenersLead() throws Exception {
    try (Trials trials = new Trials()) {
      for (Way way : Way.values()) {
        for (Step slow : Step.values()) {
          trials.start(way + " " + slow, () -> end(way, slow));
        }
      }
      trials.start("a long store timeout", this::closeBehindALongOperation);
      trials.requireAllPass();
    }
  }

  /** The operation outlasts the usual limit of a shutdown, which is 20 seconds. */
  private void closeBehindALongOperation() throws Exception {
    CompletableFuture<?> answer;
    try (LeaderElector leader =
        LeaderElector.on("memory", work.resolve("long"), new SharedMemory()::open)
            .options(it -> it.storeTimeout(Duration.ofMinutes(2)))
            .start()) {
      answer =
          leader
              .awaitLead(LifeCycle.LONG)
              .apply(
                  edit -> {
                    Uninterruptibly.sleep(ofSeconds(22));
                    return true;
                  });
    }
    assertThat(answer).isCompleted();
  }

  private void end(Way way, Step slow) throws Exception {
    SharedMemory memory = new SharedMemory();
    WorkersClock clock = new WorkersClock();
    Ending first = new Ending(slow);
    CompletableFuture<Boolean> firstHadStopped = new CompletableFuture<>();
    try (LeaderElector leader = start(memory, clock, "first" + way + slow, first)) {
      // awaitLead may return earlier, and a term that ends by then never calls its listener.
      Registrar term = first.own.get(LifeCycle.LONG.toSeconds(), TimeUnit.SECONDS);
      term.applyAndWait(new AdmitAgent("agent", new AgentInfo("host", 1, Map.of(), Map.of())))
          .result();
      LeaderListener second = registrar -> firstHadStopped.complete(first.stopped);
      try (LeaderElector standby = start(memory, clock, "second" + way + slow, second)) {
        // The worker begins only now, because this thread cannot renew while it starts a master.
        term.applyAndWait(
                edit -> {
                  edit.put(LEASES, new Lease("worker", edit.now()));
                  return true;
                })
            .result();
        List<LeaderElector> both = List.of(leader, standby);
        renewUntil(both, clock, () -> standby.health().isInOrder());
        boolean holds = slow.name().startsWith("HOLD") && leader.holdLead().isPresent();
        long asked = System.nanoTime();
        Runnable ask =
            switch (way) {
              case HAND_OVER -> leader::handOver;
              case STAND_DOWN -> leader::standDown;
              case CLOSE -> leader::close;
              case FAILED_WORK -> first.fails::countDown;
            };
        var returned =
            CompletableFuture.supplyAsync(
                () -> {
                  ask.run();
                  return first.stopped;
                },
                task -> new Thread(task).start());
        renewUntil(both, clock, () -> leader.registrar().filter(it -> it == term).isEmpty());
        if (holds && way != Way.FAILED_WORK) {
          assertThat(Duration.ofNanos(System.nanoTime() - asked)).isGreaterThan(ofSeconds(14));
        }
        renewUntil(both, clock, () -> firstHadStopped.isDone() && returned.isDone());
        renew(standby.awaitLead(LifeCycle.LONG), clock);

        assertThat(firstHadStopped).as("the first listener had stopped").isCompletedWithValue(true);
        if (way == Way.STAND_DOWN || way == Way.CLOSE) {
          assertThat(returned).as("the shutdown has waited for it").isCompletedWithValue(true);
        }
        assertThat(first.marked).as("the agent is marked by the old leader").isNotDone();
        first.trackAgents(standby.awaitLead(LifeCycle.LONG));
        assertThat(first.marked).as("by the new one").succeedsWithin(LifeCycle.LONG);
      }
    }
  }

  private LeaderElector start(
      SharedMemory memory, Clock clock, String name, LeaderListener listener) {
    return LeaderElector.on("memory", work.resolve(name), memory::open)
        .types(LEASES)
        .listener(listener)
        .options(it -> it.trustedClock(clock))
        .start();
  }

  private static void renewUntil(
      List<LeaderElector> masters, WorkersClock clock, BooleanSupplier done) {
    LifeCycle.until(
        "the next step",
        () -> {
          for (LeaderElector master : masters) {
            master.registrar().ifPresent(registrar -> renew(registrar, clock));
          }
          clock.tried();
          return done.getAsBoolean();
        });
  }

  /** A renewal that meets the end of the term is repeated at the next master. */
  private static void renew(Registrar registrar, WorkersClock clock) {
    CompletableFuture<Outcome<Boolean>> answer =
        registrar.apply(
            edit -> {
              boolean gone = edit.get(LEASES, "worker").isEmpty();
              edit.put(LEASES, new Lease("worker", edit.now()));
              return gone;
            });
    clock.waits();
    boolean lost =
        answer
            .whenComplete((outcome, failure) -> clock.tried())
            .handle(
                (outcome, failure) -> outcome instanceof Outcome.Applied<Boolean> it && it.result())
            .join();
    assertThat(lost).as("the worker has lost its lease").isFalse();
  }

  private static final class Ending implements LeaderListener, FailoverListener {
    final CompletableFuture<Registrar> own = new CompletableFuture<>();
    final CountDownLatch fails = new CountDownLatch(1);
    final CompletableFuture<Agent> marked = new CompletableFuture<>();
    volatile boolean stopped;
    private final Step slow;

    Ending(Step slow) {
      this.slow = slow;
    }

    @Override
    public void startLeading(Registrar registrar) throws InterruptedException {
      own.complete(registrar);
      try {
        fails.await();
      } catch (InterruptedException e) {
        linger(slow == Step.START_LEADING);
        throw e;
      }
      throw new IllegalStateException("the work has failed");
    }

    @Override
    public void stopLeading(LeaderEnd why) {
      linger(slow.name().endsWith("STOP_LEADING"));
      stopped = true;
    }

    private void linger(boolean isSlow) {
      if (isSlow) {
        // First, or a slow start of the tracking would take the listener beyond its ten seconds.
        Deadline end = Deadline.after(SLOW);
        trackAgents(own.join());
        Uninterruptibly.await(end, new CountDownLatch(1)::await);
      }
    }

    /** Tracks agents with a re-registration timeout that expires at once, until the term ends. */
    void trackAgents(Registrar registrar) {
      Duration day = Duration.ofDays(1);
      var options =
          new FailoverOptions(ofMillis(1), RemovalShare.ALL, Optional.empty(), day, day, 9);
      AgentFailover.start(registrar, options, this, Clock.systemUTC());
    }

    @Override
    public void unreachable(Agent agent) {
      marked.complete(agent);
    }

    @Override
    public void tooManyMissing(int missing, int recovered) {}

    @Override
    public void pruned(List<String> ids) {}
  }
}
