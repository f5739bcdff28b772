package io.registrar.zookeeper.internal.client;

/** What a server says of itself when it is sent {@code srvr}. */
public enum ServerMode {
  /** The leader, a follower or an observer of an ensemble. */
  MEMBER,
  STANDALONE,
  /** It is dead, hung or without a quorum, and would accept no session either. */
  DOWN,
  /** The command is turned away, as by a proxy. */
  UNKNOWN;

  static ServerMode in(String answer) {
    for (String line : answer.lines().toList()) {
      if (line.matches("Mode: (leader|follower|observer)")) {
        return MEMBER;
      } else if (line.equals("Mode: standalone")) {
        return STANDALONE;
      } else if (line.equals("Mode: read-only") || line.contains("not currently serving")) {
        return DOWN;
      }
    }
    return UNKNOWN;
  }

  /** Whether two servers in these modes cannot have the same nodes. */
  boolean excludes(ServerMode other) {
    return (this == MEMBER && other == STANDALONE) || (this == STANDALONE && other == MEMBER);
  }
}
