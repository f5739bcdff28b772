package io.registrar.jdbc.internal.connection;

import io.registrar.internal.base.backend.ReplaceableServer;
import io.registrar.internal.base.thread.Mutex;
import io.registrar.jdbc.internal.HeadRow;
import io.registrar.jdbc.internal.ServerReplacements;
import io.registrar.jdbc.internal.ServerState;
import io.registrar.jdbc.internal.UnfitServerException;
import io.registrar.spi.OptionSpelling;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the system identifier and timeline of the registry's server, and rejects other servers.
 * Each promotion of a standby begins a new timeline, with the next number: a higher one is accepted
 * and logged, and a lower one is a primary that was replaced and has come back. Another system is
 * followed only if it holds the operator's acceptance as the successor of the known one. May be
 * used by any thread.
 */
public final class ServerIdentityGuard {
  private static final Logger LOG = LoggerFactory.getLogger(ServerIdentityGuard.class);
  private static final String SYSTEM_ID = "system_id";
  private static final String TIMELINE = "timeline";

  private final Mutex lock = new Mutex();
  private final String registry;
  private final Optional<Long> accepted;
  private final String acceptOption;
  private final Optional<ServerReplacements> successions;
  // By system, for those that accept-system would refuse.
  private final Map<Long, String> restartAdvice = new ConcurrentHashMap<>();
  private boolean explicitlyAccepted;
  private @Nullable Long systemId;
  private int timeline;
  private long promotions;

  ServerIdentityGuard(
      String registry,
      Optional<Long> accepted,
      OptionSpelling spelling,
      Optional<ServerReplacements> successions) {
    this.successions = successions;
    this.acceptOption = spelling.of("jdbc_accept_system");
    this.registry = registry;
    this.accepted = accepted;
  }

  /**
   * Starts requiring the system and timeline recorded in the head, or this server's if the operator
   * has accepted it explicitly.
   *
   * @param head the head as it was found
   * @param server the server on which it was found
   * @throws UnfitServerException if they do not match
   */
  public void expect(HeadRow head, ServerState server) throws UnfitServerException {
    try (Mutex held = lock.hold()) {
      explicitlyAccepted = accepted.isPresent() && accepted.get() == server.systemId();
      systemId = explicitlyAccepted || head.systemId() == 0 ? server.systemId() : head.systemId();
      timeline = explicitlyAccepted || head.timeline() == 0 ? server.timeline() : head.timeline();
      if (awaitsAcceptance(server)) {
        server.requireFit();
        throw new UnfitServerException(
            UnfitServerException.Reason.UNACCEPTED,
            otherSystem(server)
                + acceptCommand(server)
                + ", or start with "
                + acceptOption
                + "="
                + server.systemId());
      }
      require(server);
      if (server.systemId() == 0) {
        LOG.warn(
            "The server does not report its system identifier (pg_control_system): another"
                + " server, or a copy, in its place will not be noticed.");
      }
      if (server.timeline() == 0) {
        LOG.warn(
            "The server does not report its timeline (pg_walfile_name): neither a promoted"
                + " standby nor a returning old primary will be noticed.");
      }
    }
  }

  /**
   * Adopts the timeline seen by an earlier run, unless the operator has accepted this server. A
   * master that has only reopened its storage also keeps its system: every server's head names that
   * server, so the head cannot tell it from a copy or a predecessor.
   *
   * @param seen an earlier result of {@link #toRemember}
   */
  public void recall(Map<String, Long> seen) {
    try (Mutex held = lock.hold()) {
      long last = seen.getOrDefault(TIMELINE, 0L);
      long system = seen.getOrDefault(SYSTEM_ID, 0L);
      if (isExpected(system)) {
        if (!explicitlyAccepted && last > timeline) {
          timeline = Math.toIntExact(last);
        }
      } else if (successions.isPresent() && seen.containsKey(ReplaceableServer.STILL_RUNNING)) {
        systemId = system;
        timeline = Math.toIntExact(last);
        explicitlyAccepted = false;
      }
    }
  }

  /** Leaves the known system for good, if this primary was accepted as its successor. */
  void followAcceptance(ServerState server, Connection connection) throws SQLException {
    long known;
    try (Mutex held = lock.hold()) {
      if (systemId == null || !awaitsAcceptance(server) || server.objection().isPresent()) {
        return;
      }
      known = systemId;
    }
    ServerReplacements recorded = successions.orElseThrow();
    long found = server.systemId();
    recorded.of(known, connection).stream()
        .filter(next -> next.systemId() == found)
        .forEach(next -> follow(known, next));
    long written = recorded.lastWrittenOn(connection).orElse(known);
    if (written == known && recorded.of(found, connection).isEmpty()) {
      restartAdvice.remove(found);
    } else {
      restartAdvice.put(
          found,
          "restart all masters"
              + (written == found ? "" : " with " + acceptOption + "=" + found)
              + ", since no running master can be moved to this system; if it lacks commits, they then name the loss");
    }
  }

  private void follow(long old, ServerReplacements.Successor next) {
    try (Mutex held = lock.hold()) {
      if (systemId != null && systemId == old) {
        LOG.warn(
            "The registry {} is now on the system {}, which was accepted in place of {}.",
            registry,
            next.systemId(),
            old);
        systemId = next.systemId();
        timeline = next.timeline();
        explicitlyAccepted = false;
      }
    }
  }

  /** The system identifier and the highest timeline seen. */
  public Map<String, Long> toRemember() {
    try (Mutex held = lock.hold()) {
      return systemId == null || (systemId == 0 && timeline == 0)
          ? Map.of()
          : Map.of(SYSTEM_ID, systemId, TIMELINE, (long) timeline);
    }
  }

  /**
   * @throws UnfitServerException if this server may not be used, or is not the one that the
   *     registry is on
   */
  void require(ServerState server) throws UnfitServerException {
    try (Mutex held = lock.hold()) {
      server.requireFit();
      if (systemId == null) {
        return; // the head was not read yet
      }
      if (awaitsAcceptance(server)) {
        throw new UnfitServerException(
            UnfitServerException.Reason.REPLACED,
            otherSystem(server)
                + restartAdvice.getOrDefault(server.systemId(), acceptCommand(server)));
      }
      if (!isExpected(server.systemId())) {
        throw new UnfitServerException(
            UnfitServerException.Reason.OTHER_SYSTEM,
            otherSystem(server) + "give " + acceptOption + "=" + server.systemId());
      }
      if (isReplaced(server)) {
        throw new UnfitServerException(
            UnfitServerException.Reason.REPLACED,
            "it is on timeline "
                + server.timeline()
                + " of the system "
                + server.systemId()
                + ", and the registry "
                + registry
                + " was seen on timeline "
                + timeline
                + ": this is the old primary of a failover, or an old copy; waiting for the new"
                + " primary. If that is permanently lost, and the registry should continue from"
                + " here, give "
                + acceptOption
                + "="
                + server.systemId());
      }
      notice(server);
    }
  }

  private boolean awaitsAcceptance(ServerState server) {
    return successions.isPresent() && systemId != null && !isExpected(server.systemId());
  }

  private String otherSystem(ServerState server) {
    return "the registry "
        + registry
        + " was last written on the system "
        + systemId
        + ", and this is the system "
        + server.systemId()
        + ": another server, or a copy. First check the URL."
        + " If it was moved here on purpose, and no master uses the"
        + " other any more, ";
  }

  private String acceptCommand(ServerState server) {
    return "run 'registrar accept-system "
        + systemId
        + " "
        + server.systemId()
        + " --registry=jdbc --registry_name="
        + registry
        + "' once, with this database's --jdbc_url, --jdbc_user and --jdbc_password_file";
  }

  /**
   * Follows a promotion, if this is a primary on a later timeline. Its predecessor is then left.
   */
  public void notice(ServerState server) {
    try (Mutex held = lock.hold()) {
      boolean primary = isKnown(server) && server.objection().isEmpty() && !server.unclaimed();
      if (primary && timeline != 0 && server.timeline() > timeline) {
        LOG.warn(
            "The registry {} is now on timeline {} of the system {}; it was on {}: a standby was"
                + " promoted. Unless the standby was synchronous,"
                + " commits that the old primary acknowledged to an earlier master but did not"
                + " replicate may be lost.",
            registry,
            server.timeline(),
            systemId,
            timeline);
        timeline = server.timeline();
        promotions++;
      }
    }
  }

  /** Whether the registry's server has been identified. */
  boolean isGuarding() {
    try (Mutex held = lock.hold()) {
      return systemId != null;
    }
  }

  /**
   * Whether a later timeline of this server has been seen, or the registry is on another system.
   */
  boolean isReplaced(ServerState server) {
    try (Mutex held = lock.hold()) {
      return awaitsAcceptance(server) || (server.timeline() != 0 && server.timeline() < timeline);
    }
  }

  /** Whether this is certainly the server that the registry was on last, or its successor. */
  boolean isKnown(ServerState server) {
    try (Mutex held = lock.hold()) {
      return systemId != null && isExpected(server.systemId()) && !isReplaced(server);
    }
  }

  /** Whether this primary is more likely to hold the registry than one listed earlier. */
  boolean prefers(ServerState server, ServerState earlier) {
    try (Mutex held = lock.hold()) {
      boolean expected = isExpected(server.systemId());
      if (expected != isExpected(earlier.systemId())) {
        return expected;
      } else if (server.systemId() != earlier.systemId()) {
        return earlier.systemId() == ServerState.NO_TABLES;
      }
      return server.timeline() == earlier.timeline()
          ? earlier.unclaimed() && !server.unclaimed()
          : server.timeline() > earlier.timeline();
    }
  }

  /** An unknown system identifier matches any. */
  private boolean isExpected(long system) {
    long expected = systemId == null ? accepted.orElse(0L) : systemId;
    return expected == 0 || system == 0 || expected == system;
  }

  /** The server's timeline, and the number of timeline changes accepted so far. */
  public Map<String, Long> gauges() {
    try (Mutex held = lock.hold()) {
      return Map.of(TIMELINE, (long) timeline, "timeline_changes", promotions);
    }
  }
}
