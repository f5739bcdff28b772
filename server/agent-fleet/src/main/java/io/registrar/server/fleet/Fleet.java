package io.registrar.server.fleet;

import io.registrar.server.fleet.AgentClient.Answer;
import io.registrar.server.fleet.AgentStatus.Presence;
import io.registrar.server.fleet.ExpectedStates.Account;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Runs the agents with a bounded number of requests in flight, at most one per agent. Sends nothing
 * while the master is unavailable. When it returns in a new epoch, all registered agents
 * re-register.
 *
 * <p>Invariants: 1. a request is journaled before it is sent; 2. an agent retries an unanswered
 * request, and sends no other, until it is answered, so that a delayed request changes nothing; 3.
 * an agent is queued or in flight at most once.
 *
 * <p>Thread-safe: one lock guards all state, and is never held while waiting for a response.
 */
final class Fleet {
  private final FleetPlan plan;
  private final AgentClient master;
  private final FleetJournal journal;
  private final ExpectedStates expectedStates;
  private final Churn churn;
  private final FleetCounters fleetCounters = new FleetCounters();
  private final CompletableFuture<Void> settled = new CompletableFuture<>();
  private final Deque<Integer> queue = new ArrayDeque<>();
  private final Set<Integer> busy = new HashSet<>();
  private int inFlight;
  private boolean paused;

  Fleet(
      FleetPlan plan,
      AgentClient master,
      FleetJournal journal,
      ExpectedStates expectedStates,
      Churn churn) {
    this.plan = plan;
    this.master = master;
    this.journal = journal;
    this.expectedStates = expectedStates;
    this.churn = churn;
    for (int agent = 0; agent < plan.agents(); agent++) {
      queue.add(agent);
      busy.add(agent);
    }
  }

  FleetCounters counters() {
    return fleetCounters;
  }

  /**
   * Completes when nothing is left to do, for the first time; exceptionally if the journal cannot
   * be written.
   */
  CompletableFuture<Void> settled() {
    return settled;
  }

  /** Whether nothing waits and nothing is in flight. */
  synchronized boolean isIdle() {
    return queue.isEmpty() && inFlight == 0 && churn.isOver();
  }

  /** Whether the fleet waits for the master to come back. */
  synchronized boolean isPaused() {
    return paused;
  }

  /** Waits until the fleet has nothing to do, or has lost the master, or this time has passed. */
  synchronized void awaitChange(long millis) throws InterruptedException {
    wait(millis);
  }

  /** Resumes sending after the master has returned in the same epoch. */
  synchronized void resume() {
    paused = false;
    pump();
  }

  /** Re-registers all registered agents after a master restart. */
  synchronized void masterRestarted() {
    fleetCounters.restarts++;
    for (int agent = 0; agent < plan.agents(); agent++) {
      if (expectedStates.account(agent).asked().presence() == Presence.REGISTERED
          && busy.add(agent)) {
        queue.add(agent);
      }
    }
    resume();
  }

  /** Sends requests up to the concurrency limit. */
  private void pump() {
    while (!paused && inFlight < plan.concurrency()) {
      Optional<Integer> next = Optional.ofNullable(queue.poll()).or(this::churned);
      if (next.isEmpty()) {
        break;
      }
      send(next.get());
    }
    fleetCounters.inFlight = inFlight;
    if (isIdle()) {
      settled.complete(null);
      notifyAll();
    }
  }

  private Optional<Integer> churned() {
    return churn.next(busy, expectedStates);
  }

  private void send(int agent) {
    Account account = expectedStates.account(agent);
    AgentStatus target = churn.target(agent, account);
    boolean certain = account.isCertain();
    AgentStatus before = account.possible().get(0);
    try {
      journal.sent(agent, target);
    } catch (IOException e) {
      settled.completeExceptionally(e);
      paused = true;
      return;
    }
    account.sent(target);
    inFlight++;
    master
        .ask(agent, target)
        .thenAccept(answer -> answered(agent, new Expectation(certain, before, target), answer));
  }

  private synchronized void answered(int agent, Expectation expected, Answer answer) {
    inFlight--;
    try {
      switch (expected.judge(answer)) {
        case DONE -> {
          expectedStates.account(agent).acknowledged();
          journal.acknowledged(agent);
          fleetCounters.acknowledged++;
          busy.remove(agent);
        }
        case NO_EFFECT -> {
          expectedStates.account(agent).failed();
          journal.failed(agent);
          retry(agent);
        }
        case UNKNOWN -> {
          fleetCounters.unknown++;
          retry(agent);
        }
        case VIOLATION -> {
          fleetCounters.broken(
              "invalid response "
                  + answer
                  + " for agent "
                  + agent
                  + ": its state was "
                  + expected.before()
                  + ", and the request was for "
                  + expected.target());
          busy.remove(agent);
        }
      }
    } catch (IOException e) {
      settled.completeExceptionally(new UncheckedIOException(e));
      paused = true;
    }
    pump();
  }

  private void retry(int agent) {
    paused = true;
    queue.addFirst(agent);
    notifyAll();
  }
}
