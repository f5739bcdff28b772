package io.registrar.spring.internal.forward;

import io.registrar.spi.UnavailableException;
import java.io.IOException;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingDeque;
import org.apache.hc.core5.http.HttpException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pools connections to the leader, and asks the {@link LeadQuestion} before each use. Thread-safe.
 */
final class LeaderConnections implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderConnections.class);
  private static final int MOST_IDLE = 64;

  private final BlockingDeque<LeaderConnection> idle = new LinkedBlockingDeque<>(MOST_IDLE);
  private final Set<LeaderConnection> inUse = ConcurrentHashMap.newKeySet();
  private final LeaderTls tls;

  LeaderConnections(LeaderTls tls) {
    this.tls = tls;
  }

  /**
   * @throws UnavailableException if it cannot be reached or takes no request now
   */
  LeaderConnection invitedBy(URI leader, String host, String contextPath)
      throws UnavailableException {
    String serverName = "https".equals(leader.getScheme()) ? tls.serverNameFor(host) : "";
    try {
      LeaderConnection connection = keptOrNew(leader, serverName, contextPath);
      inUse.add(connection);
      return connection;
    } catch (IOException | HttpException e) {
      throw unreachable(leader, e);
    }
  }

  /**
   * Connects, and sends nothing. A server's kernel accepts a connection however busy the server is,
   * whereas Tomcat needs a request thread for a handshake of TLS.
   *
   * @throws UnavailableException if that fails
   */
  static void requireReachable(URI leader) throws UnavailableException {
    try (Socket socket = new Socket()) {
      LeaderConnection.connect(socket, leader);
    } catch (IOException e) {
      throw unreachable(leader, e);
    }
  }

  private static UnavailableException unreachable(URI leader, Exception e) {
    return new UnavailableException(leader + " cannot be reached: " + e, e);
  }

  /** Those that were handed out and not yet closed. */
  List<LeaderConnection> inUse() {
    return List.copyOf(inUse);
  }

  /**
   * Whether a probe times out or finds no route. A refused connection does not count, because an
   * instance that shuts down gracefully refuses new ones.
   */
  boolean isHung(URI instance) {
    try (LeaderConnection question = new LeaderConnection(instance, "", tls, used -> false)) {
      question.ask("");
      return false;
    } catch (IOException | HttpException e) {
      LOG.debug("{} has not answered a question", instance, e);
      return e instanceof SocketTimeoutException || e instanceof NoRouteToHostException;
    }
  }

  private LeaderConnection keptOrNew(URI leader, String serverName, String contextPath)
      throws IOException, HttpException, UnavailableException {
    LeaderConnection kept = takeIdle(leader, serverName);
    if (kept != null) {
      try {
        return invited(kept, leader, serverName, contextPath);
      } catch (SocketTimeoutException e) { // another may lead by now
        throw e;
      } catch (IOException | HttpException e) {
        LOG.debug("an idle connection to {} was lost", leader, e);
      }
    }
    return invited(connect(leader, serverName), leader, serverName, contextPath);
  }

  /** Takes a matching idle connection, and closes any to a former leader that it comes across. */
  private @Nullable LeaderConnection takeIdle(URI leader, String serverName) {
    for (LeaderConnection one : idle) {
      if (one.goesTo(leader, serverName) && idle.remove(one)) {
        return one;
      } else if (!one.leader().equals(leader) && idle.remove(one)) {
        one.abort();
      }
    }
    return null;
  }

  private LeaderConnection invited(
      LeaderConnection connection, URI leader, String serverName, String contextPath)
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
    return connect(leader, serverName); // servers limit the requests on one connection
  }

  private LeaderConnection connect(URI leader, String serverName) throws IOException {
    return new LeaderConnection(leader, serverName, tls, this::takeBack);
  }

  private boolean takeBack(LeaderConnection connection) {
    inUse.remove(connection);
    return connection.isReusable() && idle.offerFirst(connection);
  }

  @Override
  public void close() {
    idle.forEach(LeaderConnection::abort);
    inUse.forEach(connection -> connection.giveUp("this instance is stopping"));
  }
}
