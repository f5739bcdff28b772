package io.registrar.server.master;

import io.registrar.Operation;
import io.registrar.Outcome;
import io.registrar.Principal;
import io.registrar.Refusal;
import io.registrar.Registrar;
import io.registrar.failover.AgentFailover;
import io.registrar.failover.FailoverListener;
import io.registrar.failover.FailoverOptions;
import io.registrar.failover.FailoverStatus;
import io.registrar.record.Agent;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks agent re-registration after a failover. Passes registrations to {@link AgentFailover} and
 * is notified of agents marked unreachable. A master with frameworks would notify them here.
 * Thread-safe.
 */
@Singleton
public final class AgentReregistration implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AgentReregistration.class);

  private final LongAdder refused = new LongAdder();
  private final LongAdder pruned = new LongAdder();
  private final CompletableFuture<ExitReason> tooManyMissing = new CompletableFuture<>();
  private volatile @Nullable AgentFailover failover;
  private volatile boolean leads;

  @Inject
  AgentReregistration() {}

  /** Starts tracking. Must be called before any agent can register. */
  void begin(Registrar registrar, FailoverOptions options) {
    failover = AgentFailover.start(registrar, options, new Listener(), Clock.systemUTC());
    leads = true;
  }

  /**
   * Submits an agent's registration. Does not block.
   *
   * @throws IllegalStateException if this master has never led
   */
  public <R> CompletableFuture<Outcome<R>> register(
      String id, Operation<R> registration, Principal principal) {
    AgentFailover current = failover;
    if (current == null) {
      throw new IllegalStateException("no agent can register before this master leads");
    }
    return current
        .register(id, registration, principal)
        .whenComplete(
            (outcome, failure) -> {
              if (outcome instanceof Outcome.Refused<R> refusal
                  && refusal.cause() == Refusal.Cause.FORBIDDEN) {
                refused.increment();
              }
            });
  }

  /** Reports the outcome of an operator's action on an agent. Does not block. */
  public void decided(String id, Outcome<?> outcome) {
    AgentFailover current = failover;
    if (current != null && !(outcome instanceof Outcome.Refused<?>)) {
      current.settled(id);
    }
  }

  /** Re-registration progress, if this master leads. */
  public Optional<FailoverStatus> status() {
    return Optional.ofNullable(failover).filter(current -> leads).map(AgentFailover::status);
  }

  /** The number of registrations refused as forbidden. */
  public long refused() {
    return refused.sum();
  }

  /** The number of unreachable or gone agents that were pruned. */
  public long pruned() {
    return pruned.sum();
  }

  /** Completes when the missing agents exceed the removal limit. */
  CompletableFuture<ExitReason> tooManyMissing() {
    return tooManyMissing;
  }

  /**
   * Stops tracking until the next term. In-flight registrations fail because the registrar has
   * ended. Idempotent.
   */
  @Override
  public void close() {
    leads = false;
    AgentFailover current = failover;
    if (current != null) {
      current.close();
    }
  }

  private final class Listener implements FailoverListener {
    @Override
    public void unreachable(Agent agent) {
      LOG.warn(
          "agent {} on {} did not re-register and was marked unreachable",
          agent.id(),
          agent.hostname());
    }

    @Override
    public void tooManyMissing(int missing, int recovered) {
      tooManyMissing.complete(
          new ExitReason(
              ExitCode.TOO_MANY_MISSING,
              missing
                  + " of "
                  + recovered
                  + " agents did not re-register in time, more than"
                  + " --recovery_agent_removal_limit allows; none was marked: check that they"
                  + " can reach this master"));
    }

    @Override
    public void pruned(List<String> ids) {
      pruned.add(ids.size());
      LOG.info("pruned {} records of unreachable or gone agents", ids.size());
    }
  }
}
