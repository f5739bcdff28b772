package io.registrar.admin.internal.http;

import com.sun.management.UnixOperatingSystemMXBean;
import io.registrar.internal.base.message.ThrottledLog;
import io.registrar.internal.base.path.GarbledPaths;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Server;
import org.slf4j.LoggerFactory;

/**
 * Keeps file descriptors in reserve for the storage, which fails if it cannot open a file. Clients
 * beyond the limit wait in the accept queue.
 */
final class ConnectionBudget extends NetworkConnectionLimit {
  /** For LevelDB's tables, or the log's segments and the 100 or so connections to its own port. */
  private static final long RESERVE = 1024;

  private final ThrottledLog log =
      new ThrottledLog(LoggerFactory.getLogger(ConnectionBudget.class), Duration.ofMinutes(1));

  private ConnectionBudget(int connections, Connector connector) {
    super(connections, connector);
  }

  /** Does nothing on a system that reports no limit on open files. */
  static void impose(Server server, Connector connector) {
    long free = freeDescriptors();
    if (free > 0) {
      long connections = Math.min(Integer.MAX_VALUE, free - Math.min(RESERVE, free / 2));
      server.addBean(new ConnectionBudget((int) connections, connector));
    }
  }

  private static long freeDescriptors() {
    try {
      return ManagementFactory.getOperatingSystemMXBean()
              instanceof UnixOperatingSystemMXBean system
          ? system.getMaxFileDescriptorCount() - system.getOpenFileDescriptorCount()
          : 0;
    } catch (LinkageError e) { // Java 17's management classes need a path for user.dir
      if (!GarbledPaths.isGarbled(Path.of(""))) {
        throw e;
      }
      LoggerFactory.getLogger(ConnectionBudget.class)
          .warn(
              "HTTP connections are not limited: Java cannot tell the limit on open files, because"
                  + " the locale's file name encoding cannot represent the current directory's"
                  + " name; it needs LC_ALL=C.UTF-8");
      return 0;
    }
  }

  @Override
  protected void limit() {
    super.limit();
    log.warn(
        "limit",
        "{} HTTP connections are open, and further clients wait; to serve more, raise the"
            + " limit on open files (ulimit -n, or LimitNOFILE in systemd)",
        getMaxNetworkConnectionCount());
  }
}
