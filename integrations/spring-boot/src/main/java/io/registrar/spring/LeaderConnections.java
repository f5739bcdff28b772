package io.registrar.spring;

import io.registrar.spi.UnavailableException;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.LinkedBlockingDeque;
import javax.net.ssl.SSLSocketFactory;
import org.apache.hc.core5.http.HttpException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds a connection on which the leader has just asked for a request. Thread-safe. */
final class LeaderConnections implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderConnections.class);
  private static final int MOST_IDLE = 64;

  private final BlockingDeque<LeaderConnection> idle = new LinkedBlockingDeque<>(MOST_IDLE);
  private final SSLSocketFactory tls;
  private final Duration timeout;

  LeaderConnections(SSLSocketFactory tls, Duration timeout) {
    this.tls = tls;
    this.timeout = timeout;
  }

  /**
   * @throws UnavailableException if it cannot be reached or takes no request now
   */
  LeaderConnection invitedBy(URI leader, String contextPath) throws UnavailableException {
    LeaderConnection kept = idle.pollFirst();
    if (kept != null && kept.leadsTo(leader)) {
      try {
        return invited(kept, leader, contextPath);
      } catch (IOException | HttpException e) {
        LOG.debug("an idle connection to {} was lost", leader, e);
      }
    } else if (kept != null) {
      kept.abort();
    }
    try {
      return invited(connect(leader), leader, contextPath);
    } catch (IOException | HttpException e) {
      throw new UnavailableException(leader + " cannot be reached: " + e, e);
    }
  }

  private LeaderConnection invited(LeaderConnection connection, URI leader, String contextPath)
      throws IOException, HttpException, UnavailableException {
    boolean invites;
    try {
      invites = connection.ask(contextPath);
    } catch (IOException | HttpException e) {
      connection.abort();
      throw e;
    }
    if (invites && connection.isReusable()) {
      return connection;
    }
    connection.close();
    if (!invites) {
      throw new UnavailableException(
          leader + " does not lead, is stopping, or lacks registrar.forward.enabled");
    }
    return connect(leader); // servers limit the requests on one connection
  }

  private LeaderConnection connect(URI leader) throws IOException {
    return new LeaderConnection(leader, tls, timeout, idle::offerFirst);
  }

  @Override
  public void close() {
    idle.forEach(LeaderConnection::abort);
  }
}
