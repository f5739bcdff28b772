package io.registrar.zookeeper.internal.client;

import java.util.Collection;
import java.util.stream.Collectors;

/**
 * Whether a client may stay with its server, judged by what the listed servers have said. Only a
 * server that calls itself standalone is ever left, and silence or an error is no evidence.
 *
 * @param reason empty if there is nothing to say
 */
public record EnsembleVerdict(Action action, String reason) {
  enum Action {
    STAY,
    WARN,
    LEAVE
  }

  /** Whether a server has the node that we have created through our own. */
  public enum Node {
    PRESENT,
    ABSENT,
    UNKNOWN
  }

  record Answer(String server, ServerMode mode, Node node) {}

  static final EnsembleVerdict STAY = new EnsembleVerdict(Action.STAY, "");

  /**
   * @param server the one that holds our session
   * @param config its node {@code /zookeeper/config}, which a former member may still have
   * @param listed how many servers the list has, with all addresses of each name
   * @param option how messages name the list of servers
   */
  static EnsembleVerdict of(
      String server,
      ServerMode mode,
      String config,
      Collection<Answer> others,
      int listed,
      String option) {
    String apart =
        others.stream()
            .filter(other -> other.node() == Node.ABSENT || mode.excludes(other.mode()))
            .map(it -> it.server() + (it.mode() == ServerMode.STANDALONE ? " (standalone)" : ""))
            .sorted()
            .collect(Collectors.joining(", "));
    boolean formerMember = config.lines().filter(line -> line.startsWith("server.")).count() > 1;
    if (mode == ServerMode.STANDALONE && (formerMember || !apart.isEmpty())) {
      String sign =
          apart.isEmpty()
              ? "still has an ensemble's list of servers"
              : "does not share its nodes with " + apart;
      return new EnsembleVerdict(Action.LEAVE, standalone(server, sign, option));
    }
    // Of two groups that hear each other, at most one has fewer than half against it.
    long against =
        others.stream()
            .filter(it -> it.node() == Node.ABSENT && it.mode() != ServerMode.STANDALONE)
            .count();
    return apart.isEmpty()
        ? STAY
        : new EnsembleVerdict(
            2 * against >= listed ? Action.LEAVE : Action.WARN,
            ("the ZooKeeper servers in %s are not one ensemble: %s, which this process uses, does"
                    + " not share its nodes with %s, so a second master could lead there; give"
                    + " every server the same server.N lines in zoo.cfg, or correct %s")
                .formatted(option, server, apart, option));
  }

  static String standalone(String server, String sign, String option) {
    return ("the ZooKeeper server %s runs standalone and %s, so it is not used: a second master"
            + " could lead beside it; give it the server.N lines of its ensemble in zoo.cfg, or"
            + " list it alone in %s, by one address, if it is the only server; unless it joins an"
            + " ensemble, this process needs a restart to use it again, even if the other servers"
            + " have stopped")
        .formatted(server, sign, option);
  }
}
