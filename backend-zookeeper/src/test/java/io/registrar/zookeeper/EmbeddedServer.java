package io.registrar.zookeeper;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.RequestProcessor.RequestProcessorException;
import org.apache.zookeeper.server.ServerCnxn.DisconnectReason;
import org.apache.zookeeper.server.UnimplementedRequestProcessor;
import org.apache.zookeeper.server.ZooKeeperServer;

/** A server in this process whose inside a test may touch. */
final class EmbeddedServer implements AutoCloseable {
  private final HookedServer server;
  private final NIOServerCnxnFactory connections;

  private EmbeddedServer(HookedServer server, NIOServerCnxnFactory connections) {
    this.server = server;
    this.connections = connections;
  }

  static EmbeddedServer start(Path directory) throws IOException, InterruptedException {
    return start(directory, 0);
  }

  /** Serves on this port, or on a free one for 0, from the data that the directory may hold. */
  static EmbeddedServer start(Path directory, int port) throws IOException, InterruptedException {
    Path data = Files.createDirectories(directory.resolve("data"));
    HookedServer server = new HookedServer(data);
    NIOServerCnxnFactory connections = new NIOServerCnxnFactory();
    connections.configure(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 100);
    connections.startup(server);
    return new EmbeddedServer(server, connections);
  }

  void allowSessionsOf(Duration longest) {
    server.setMaxSessionTimeout(Math.toIntExact(longest.toMillis()));
  }

  InetSocketAddress address() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), connections.getLocalPort());
  }

  String connectString() {
    return "127.0.0.1:" + connections.getLocalPort();
  }

  /** Lets the count of a node's writes be as if there had been billions. */
  void setCount(String path, int count) {
    node(path).stat.setVersion(count);
  }

  int count(String path) {
    return node(path).stat.getVersion();
  }

  /** Ends every client's session, as if none had been heard of for too long. */
  void expireSessions() {
    server.getSessionTracker().globalSessions().forEach(server::closeSession);
  }

  /** Hangs up on one client, which keeps its session. */
  void disconnect(long session) {
    connections.closeSession(session, DisconnectReason.CONNECTION_CLOSE_FORCED);
  }

  /** Drops a node, so that listing its children fails. */
  void forget(String path) throws NoNodeException {
    server.getZKDatabase().getDataTree().deleteNode(path, server.getZxid());
  }

  int watches() {
    return server.getZKDatabase().getDataTree().getWatchCount();
  }

  long requests() {
    return server.serverStats().getPacketsReceived();
  }

  /** The ZooKeeper sessions of all clients. */
  Set<Long> sessions() {
    return Set.copyOf(server.getSessionTracker().globalSessions());
  }

  /**
   * Has something done before the server sees a {@code multi} of one session; what it does must not
   * need that session.
   */
  void beforeEachMultiOf(long session, Runnable step) {
    beforeEachMultiOf(session, type -> step.run());
  }

  /** The same, for a step that is told the request's {@link OpCode}. */
  void beforeEachMultiOf(long session, IntConsumer step) {
    server.before =
        request -> {
          boolean multi = request.type == OpCode.multi || request.type == OpCode.multiRead;
          if (multi && request.sessionId == session) {
            step.accept(request.type);
          }
        };
  }

  /** Answers one type of requests as a server from before it did: says so, and hangs up. */
  void doNotKnow(int type) {
    server.unknown = type;
  }

  /** Sets {@code zookeeper.multiRead.maxOps}. */
  void limitReads(int nodes) {
    server.setMultiReadMaxOps(nodes);
  }

  private DataNode node(String path) {
    return server.getZKDatabase().getNode(path);
  }

  @Override
  public void close() {
    connections.shutdown();
  }

  /** Does something before each request. */
  private static final class HookedServer extends ZooKeeperServer {
    private volatile Consumer<Request> before = request -> {};
    private volatile int unknown = OpCode.error;

    HookedServer(Path data) throws IOException {
      super(data.toFile(), data.toFile(), 500);
    }

    @Override
    public void submitRequest(Request request) {
      before.accept(request);
      if (request.type != unknown) {
        super.submitRequest(request);
        return;
      }
      try {
        new UnimplementedRequestProcessor().processRequest(request);
      } catch (RequestProcessorException e) {
        throw new IllegalStateException(e);
      }
    }
  }
}
