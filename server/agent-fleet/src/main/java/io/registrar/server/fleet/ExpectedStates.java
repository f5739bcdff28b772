package io.registrar.server.fleet;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * The possible states of each agent, derived from requests and responses. After an unanswered
 * request, both the previous and the requested state are possible.
 *
 * <p>Not thread-safe.
 */
final class ExpectedStates {
  private final Map<Integer, Account> accounts = new TreeMap<>();

  /** The agent's entry, created if missing. */
  Account account(int agent) {
    return accounts.computeIfAbsent(agent, number -> new Account());
  }

  /** Whether anything was ever sent for this agent. */
  boolean knows(int agent) {
    return accounts.containsKey(agent);
  }

  void forEach(BiConsumer<Integer, Account> reader) {
    accounts.forEach(reader);
  }

  /** The possible states of one agent. */
  static final class Account {
    private List<AgentStatus> possible = List.of(AgentStatus.NEVER_SEEN);
    private List<AgentStatus> before = possible;
    private AgentStatus asked = AgentStatus.NEVER_SEEN;

    /** Records that a request for this status is about to be sent. */
    void sent(AgentStatus target) {
      before = possible;
      asked = target;
      mayBecome(target);
    }

    /** Adds a possible status. */
    void mayBecome(AgentStatus target) {
      if (!possible.contains(target)) {
        List<AgentStatus> more = new ArrayList<>(possible);
        more.add(target);
        possible = List.copyOf(more);
      }
    }

    /** The master acknowledged the last request as durable. */
    void acknowledged() {
      possible = List.of(asked);
    }

    /** The last request certainly had no effect. */
    void failed() {
      possible = before;
    }

    List<AgentStatus> possible() {
      return possible;
    }

    /** The last requested status. */
    AgentStatus asked() {
      return asked;
    }

    boolean isCertain() {
      return possible.size() == 1;
    }
  }
}
