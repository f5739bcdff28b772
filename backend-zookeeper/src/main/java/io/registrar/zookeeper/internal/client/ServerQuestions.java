package io.registrar.zookeeper.internal.client;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import io.registrar.zookeeper.internal.client.EnsembleVerdict.Node;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ClientX509Util;
import org.apache.zookeeper.common.X509Exception;
import org.apache.zookeeper.common.X509Util;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks a single server, with the login and the TLS settings of a connection. Calls block. */
public record ServerQuestions(ConnectionSettings connection, ZKClientConfig config) {
  public static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final Logger LOG = LoggerFactory.getLogger(ServerQuestions.class);
  private static final int LONGEST_ANSWER = 4096;

  public ServerMode mode(InetSocketAddress server, Deadline deadline) {
    boolean reached = false;
    try (Socket plain = new Socket(Proxy.NO_PROXY)) { // as ZooKeeper's client
      plain.connect(server, deadline.timeoutMillis());
      reached = true;
      try (Socket socket = secured(plain, server)) {
        socket.setSoTimeout(deadline.timeoutMillis());
        socket.getOutputStream().write("srvr".getBytes(US_ASCII));
        byte[] answer = socket.getInputStream().readNBytes(LONGEST_ANSWER);
        return ServerMode.in(new String(answer, US_ASCII));
      }
    } catch (IOException | X509Exception | GeneralSecurityException e) {
      LOG.debug("{} does not answer srvr", server, e);
      return !reached || e instanceof SocketTimeoutException ? ServerMode.DOWN : ServerMode.UNKNOWN;
    }
  }

  /** TLS is set up only for a server that is there, because ZooKeeper may log warnings for that. */
  private Socket secured(Socket plain, InetSocketAddress server)
      throws IOException, X509Exception, GeneralSecurityException {
    return config.getBoolean(ZKClientConfig.SECURE_CLIENT)
        ? tls()
            .getSocketFactory()
            .createSocket(plain, server.getHostString(), server.getPort(), true)
        : plain;
  }

  private SSLContext tls() throws IOException, X509Exception, GeneralSecurityException {
    try (X509Util names = new ClientX509Util()) {
      String trusted = config.getProperty(names.getSslTruststoreLocationProperty(), "");
      if (trusted.isEmpty() || config.getProperty(names.getSslKeystoreLocationProperty()) != null) {
        return names.createSSLContext(config);
      }
      // ZooKeeper's method would warn, each time, that there is no key store.
      String password =
          names.getPasswordFromConfigPropertyOrFile(
              config,
              names.getSslTruststorePasswdProperty(),
              names.getSslTruststorePasswdPathProperty());
      String type = config.getProperty(names.getSslTruststoreTypeProperty());
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(X509Util.loadTrustStore(trusted, password, type));
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    }
  }

  /** Looks for a node, in a session of its own, once the server has caught up with its leader. */
  public Node find(SingleServerClients server, String node) {
    // A new session is a synced write, so a slow ensemble needs the time that its users allow it.
    Duration limit = Collections.max(List.of(TIMEOUT, connection.sessionTimeout()));
    int millis = (int) Math.min(Integer.MAX_VALUE, limit.toMillis());
    try (ZooKeeper client = CuratorClient.loggedIn(connection, config, server, millis, any -> {})) {
      CompletableFuture<Integer> synced = new CompletableFuture<>();
      CompletableFuture<Integer> found = new CompletableFuture<>();
      client.sync(node, (code, path, context) -> synced.complete(code), null);
      client.exists(node, false, (code, path, context, stat) -> found.complete(code), null);
      int code = Uninterruptibly.get(Deadline.after(limit), found);
      if (code == Code.NONODE.intValue() && synced.join() == Code.OK.intValue()) {
        return Node.ABSENT;
      }
      return code == Code.OK.intValue() ? Node.PRESENT : Node.UNKNOWN;
    } catch (IOException | ExecutionException | TimeoutException | InterruptedException e) {
      LOG.debug("{} does not say whether it has {}", server, node, e);
      return Node.UNKNOWN;
    }
  }
}
