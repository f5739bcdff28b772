package io.registrar.log.node;

import io.registrar.log.net.Security;
import io.registrar.log.paxos.MemberId;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * [For embedders] The configuration of a log member.
 *
 * @param directory the log's directory; created if missing
 * @param memory a file outside that directory that records the ensemble and its members, so that a
 *     lost directory can be recovered from them
 * @param self this member's id
 * @param listen the listen address; empty for a single member, which needs no port
 * @param members the addresses of all initial members, including this one; after bootstrap the log
 *     itself records the membership. Empty for a single member
 * @param security how peers are authenticated
 * @param pace the election timeout and heartbeat interval
 * @param beginning whether a member without a log may bootstrap one
 */
public record LogOptions(
    Path directory,
    Path memory,
    MemberId self,
    Optional<InetSocketAddress> listen,
    Map<MemberId, InetSocketAddress> members,
    Security security,
    Pace pace,
    Beginning beginning) {
  /** Whether a member that has never had a log may bootstrap one. */
  public enum Beginning {
    /** It may bootstrap a log together with all configured members. */
    ALLOWED,
    /** It may only if {@code registrar log init} has left a permission in its ensemble file. */
    IF_PERMITTED,
    /** It waits to join an existing log. */
    REFUSED
  }

  /** Copies the members, and rejects inconsistent options. */
  public LogOptions {
    members = Map.copyOf(members);
    if (!members.isEmpty() && !members.containsKey(self)) {
      throw new IllegalArgumentException(
          "member " + self.value() + " is not among the configured members");
    }
    if (members.size() > 1 && listen.isEmpty()) {
      throw new IllegalArgumentException("a member with peers needs an address to listen on");
    }
  }

  /** A single-member log with id 1 and no network. Its ensemble file is next to the directory. */
  public static LogOptions alone(Path directory) {
    return new LogOptions(
        directory,
        directory.resolveSibling(directory.getFileName() + ".ensemble"),
        new MemberId(1),
        Optional.empty(),
        Map.of(),
        new Security.LoopbackOnly(),
        Pace.DEFAULT,
        Beginning.ALLOWED);
  }
}
