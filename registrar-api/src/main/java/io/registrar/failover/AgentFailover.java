package io.registrar.failover;

import io.registrar.Ages;
import io.registrar.Operation;
import io.registrar.Outcome;
import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.registrar.calls.CallSite;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.internal.registrar.edit.RegisteredTypes;
import io.registrar.internal.registrar.leading.LeadingRegistrar;
import io.registrar.operation.PruneAgents;
import io.registrar.record.Agent;
import io.registrar.record.AgentState;
import io.registrar.record.Registry;
import io.registrar.record.Reservation;
import io.registrar.spi.DurationText;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * [For embedders] Tracks agents after a failover: marks recovered agents unreachable if they do not
 * re-register, and prunes old unreachable and gone agents.
 *
 * <p>Each change is committed first, then applied in memory, then reported to the listener.
 * Timeouts run on a monotonic clock from the recovery; record ages come from {@link
 * Registrar#ages}.
 *
 * <p>All methods may be called by any thread. It ends with its registrar, or when it is closed.
 */
public final class AgentFailover implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AgentFailover.class);
  private static final Duration TICK = Duration.ofMillis(50);

  private final LeadingRegistrar registrar;
  private final FailoverOptions options;
  private final FailoverListener listener;
  private final Clock clock;
  private final ScheduledExecutorService timer;
  private final AgentPruner agentPruner;
  private final LongSupplier nanoTime;
  private final long start;

  private final CountDownLatch agentsListed = new CountDownLatch(1);
  private final MissingAgents missing;

  /**
   * Run by the first tick or {@link #status}, so that it does not compete with the first writes.
   */
  private final FutureTask<?> agentLister;

  private int unreachable;
  private boolean limitReported;
  private boolean clockWarningLogged; // accessed only by the timer thread
  private Map<Instant, Instant> futureStamps = Map.of(); // likewise

  private AgentFailover(
      Registrar registrar,
      FailoverOptions options,
      FailoverListener listener,
      Clock clock,
      LongSupplier nanoTime) {
    this.registrar = LeadingRegistrar.of(registrar);
    this.options = options;
    this.listener = listener;
    this.clock = clock;
    this.nanoTime = nanoTime;
    this.start = nanoTime.getAsLong();
    this.missing = new MissingAgents(options);
    Registry recovered = registrar.registry();
    this.agentLister = new FutureTask<>(() -> guarded(() -> listAgents(recovered)), null);
    this.timer = Daemons.scheduler("registrar-failover");
    this.agentPruner =
        new AgentPruner(registrar, ids -> tell(() -> listener.pruned(ids)), timer::execute);
  }

  /**
   * Starts tracking the agents of a newly recovered registrar.
   *
   * @param clock supplies the timestamps written into records
   * @throws IllegalArgumentException if the program has a type of its own for agents or
   *     reservations
   */
  public static AgentFailover start(
      Registrar registrar, FailoverOptions options, FailoverListener listener, Clock clock) {
    return start(registrar, options, listener, clock, System::nanoTime);
  }

  /** Starts tracking, with a custom source for the time since recovery. */
  static AgentFailover start(
      Registrar registrar,
      FailoverOptions options,
      FailoverListener listener,
      Clock clock,
      LongSupplier nanoTime) {
    var types = new RegisteredTypes(LeadingRegistrar.of(registrar).options().types());
    types.requireNotReplaced(Agent.TYPE);
    types.requireNotReplaced(Reservation.TYPE); // they are pruned with their agents
    AgentFailover failover = new AgentFailover(registrar, options, listener, clock, nanoTime);

    failover.repeat(failover::tick, TICK);
    failover.repeat(failover::prune, options.pruneInterval());
    registrar.terminated().thenRun(failover::close);
    return failover;
  }

  /** Lists the registered agents. In a large registry, this is a new leader's slowest task. */
  private void listAgents(Registry recovered) {
    try {
      List<String> found =
          recovered
              .all(Agent.TYPE)
              .filter(agent -> agent.state() == AgentState.REGISTERED)
              .map(Agent::id)
              .toList();
      synchronized (this) {
        missing.read(found);
      }
    } finally {
      agentsListed.countDown();
    }
  }

  /**
   * Applies an agent's registration. The agent is not marked unreachable while the operation is
   * pending, and is no longer missing once it succeeds. Does not block.
   *
   * @param id the agent's id
   * @param registration such as a {@link io.registrar.operation.RegisterAgent}
   * @return as {@link Registrar#apply} does; dependent stages run after the agent's tracking state
   *     is updated, which happens even if the future is cancelled or times out
   */
  public <R> CompletableFuture<Outcome<R>> register(
      String id, Operation<R> registration, Principal principal) {
    synchronized (this) {
      missing.returning(id);
    }
    return registrar
        .apply(registration, principal)
        .whenComplete(
            (outcome, failure) -> {
              synchronized (this) {
                missing.answered(id);
                if (failure == null && !(outcome instanceof Outcome.Refused)) {
                  missing.returned(id);
                }
              }
            })
        .copy(); // a stage that its caller has cancelled or timed out would skip its action
  }

  /** Stops waiting for an agent that was removed or marked gone. */
  public synchronized void settled(String id) {
    missing.settled(id);
  }

  /**
   * The progress of re-registration. Just after the start, blocks until the recovered agents are
   * known.
   */
  public FailoverStatus status() {
    agentLister.run();
    try {
      agentsListed.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return statusNow();
  }

  private synchronized FailoverStatus statusNow() {
    boolean stopped = missing.judge(sinceRecovery()) == MissingAgents.Verdict.TOO_MANY;
    return new FailoverStatus(
        missing.recovered(),
        missing.returned(),
        missing.missing(),
        missing.limited(),
        unreachable,
        stopped);
  }

  /** Stops tracking. Idempotent. */
  @Override
  public void close() {
    timer.shutdown();
  }

  private void repeat(Runnable task, Duration pause) {
    timer.scheduleWithFixedDelay(task, pause.toNanos(), pause.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Runs a task or listener callback, and logs any failure so that tracking continues. */
  private void tell(Runnable listenerCall) {
    ForeignCalls calls = registrar.calls();
    guarded(() -> calls.run(CallSite.FAILOVER_LISTENER, listenerCall));
  }

  private static void guarded(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error fault) {
      LOG.error("unexpected error in agent failover tracking; tracking continues", fault);
    }
  }

  private void tick() {
    agentLister.run();
    if (isEnding()) {
      return;
    }
    List<String> due;
    synchronized (this) {
      due = missing.due(sinceRecovery());
      if (!limitReported && missing.judge(sinceRecovery()) == MissingAgents.Verdict.TOO_MANY) {
        limitReported = true;
        int count = missing.missing();
        timer.execute(() -> tell(() -> listener.tooManyMissing(count, missing.recovered())));
      }
    }
    due.forEach(this::mark);
  }

  private void mark(String id) {
    registrar
        .apply(new MarkMissingAgent(id, clock.instant(), () -> isToBeMarked(id)), Principal.MASTER)
        .whenCompleteAsync((outcome, failure) -> marked(id, outcome, failure), timer::execute);
  }

  private synchronized boolean isToBeMarked(String id) {
    return !isEnding() && missing.isToBeMarked(id);
  }

  /** No agent can register once the term takes no more requests. */
  private boolean isEnding() {
    return registrar.isEnding();
  }

  private void marked(String id, @Nullable Outcome<Agent> outcome, @Nullable Throwable failure) {
    if (failure != null) {
      if (pausesAfterFailure(id)) {
        LOG.warn("cannot mark agents unreachable; retrying in one second: {}", failure.toString());
      }
      return;
    }
    synchronized (this) {
      if (outcome instanceof Outcome.Unchanged<Agent>) {
        missing.failed(id); // its pending registration may have been refused since
        return;
      }
      missing.marked(id);
      if (outcome instanceof Outcome.Applied<Agent>) {
        unreachable++;
      }
    }
    if (outcome instanceof Outcome.Applied<Agent> applied) {
      tell(() -> listener.unreachable(applied.result()));
    }
  }

  private synchronized boolean pausesAfterFailure(String id) {
    missing.failed(id);
    return missing.pause(sinceRecovery());
  }

  private void prune() {
    if (isEnding()) {
      return;
    }
    Registry registry = registrar.registry();
    Instant now = registrar.ages().corrected(clock.instant());
    PruneChoice agents = new PruneChoice(registry, options, now, futureStamps);
    futureStamps = agents.firstSeen();
    Optional<PruneAgents> choice = agents.by(registrar.ages());
    choice.ifPresent(agentPruner::begin);
    int unconfirmed = count(agents.by(Ages.by(clock))) - count(choice);
    if (unconfirmed > 0 && !clockWarningLogged) {
      LOG.warn(
          "{} agent records have expired only by this machine's clock; they are kept"
              + " until another clock agrees, an operator confirms the time, or this master has"
              + " led for {}",
          unconfirmed,
          DurationText.format(options.maxAge()));
    }
    clockWarningLogged = unconfirmed > 0;
  }

  private static int count(Optional<PruneAgents> choice) {
    return choice.map(agents -> agents.unreachable().size() + agents.gone().size()).orElse(0);
  }

  private Duration sinceRecovery() {
    return Duration.ofNanos(nanoTime.getAsLong() - start);
  }
}
