package io.registrar.server.fleet;

import io.registrar.server.fleet.AgentStatus.Presence;
import io.registrar.server.fleet.ExpectedStates.Account;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/** Chooses which agent changes next, and how. Not thread-safe. */
final class Churn {
  private final SplittableRandom random;
  private final int agents;
  private final Map<Integer, AgentStatus> planned = new HashMap<>();
  private int left;

  /**
   * @param changes how many changes there will be
   */
  Churn(long seed, int agents, int changes) {
    this.random = new SplittableRandom(seed);
    this.agents = agents;
    this.left = changes;
  }

  boolean isOver() {
    return left == 0;
  }

  /** An agent that is to change now, marked as busy; empty if there is none. */
  Optional<Integer> next(Set<Integer> busy, ExpectedStates expectedStates) {
    if (left == 0 || busy.size() >= agents) {
      return Optional.empty();
    }
    int agent = random.nextInt(agents);
    while (!busy.add(agent)) {
      agent = (agent + 1) % agents;
    }
    left--;
    planned.put(agent, change(expectedStates.account(agent).possible().get(0)));
    return Optional.of(agent);
  }

  /**
   * The agent's next request: a retry of an unanswered one, else its planned change, else a plain
   * re-registration.
   */
  AgentStatus target(int agent, Account account) {
    if (!account.isCertain()) {
      return account.asked();
    }
    AgentStatus now = account.possible().get(0);
    AgentStatus plan = planned.remove(agent);
    return plan != null ? plan : new AgentStatus(Presence.REGISTERED, now.generation());
  }

  private AgentStatus change(AgentStatus now) {
    if (now.presence() != Presence.REGISTERED) {
      return new AgentStatus(Presence.REGISTERED, now.generation() + 1);
    }
    int dice = random.nextInt(10);
    if (dice < 6) {
      return new AgentStatus(Presence.REGISTERED, now.generation() + 1);
    }
    return new AgentStatus(dice < 8 ? Presence.ABSENT : Presence.UNREACHABLE, now.generation());
  }
}
