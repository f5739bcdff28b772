package io.registrar.zookeeper.internal.client;

import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.spi.ClosedException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.curator.CuratorZookeeperClient;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.api.CuratorEvent;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Requests to an ensemble, each with a deadline.
 *
 * <p>Curator keeps the connection and begins a new ZooKeeper session when one has expired; it never
 * sends a request of ours, because it would repeat a commit whose reply was lost. Thread-safe.
 */
public final class EnsembleClient implements AutoCloseable {
  /** The servers' default {@code zookeeper.multiRead.maxOps}: they refuse a longer request. */
  public static final int MAX_READS = 1_000;

  private static final Logger LOG = LoggerFactory.getLogger(EnsembleClient.class);
  private static final long BACK_OFF_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** The client waits up to a second before it connects, one more when it has tried all servers. */
  private static final Duration RECONNECTION = Duration.ofSeconds(3);

  /** A healthy client connects sooner. */
  private static final Duration PROBED_AFTER = Duration.ofSeconds(2);

  /** Errors that permanently reject a whole request. */
  private static final Set<Code> REFUSALS =
      Set.of(Code.UNIMPLEMENTED, Code.EPHEMERALONLOCALSESSION, Code.SESSIONCLOSEDREQUIRESASLAUTH);

  private final CuratorFramework curator;
  private final ConnectionSettings connection;
  private final Connectivity connectivity = new Connectivity();

  private final ConnectionProbe probe;
  private volatile boolean loginRefused;

  /** Empty for a client of one given server. */
  private volatile Optional<ServerChoice> servers = Optional.empty();

  public EnsembleClient(CuratorFramework curator, ConnectionSettings connection) {
    this.curator = curator;
    this.connection = connection;
    this.probe = new ConnectionProbe(connection.address());
  }

  private static EnsembleClient start(CuratorFramework curator, ConnectionSettings connection) {
    EnsembleClient ensemble = new EnsembleClient(curator, connection);
    curator.getConnectionStateListenable().addListener(ensemble.connectivity);
    curator.getCuratorListenable().addListener((client, event) -> ensemble.noticeRefusal(event));
    curator.start();
    return ensemble;
  }

  /**
   * Connects.
   *
   * @throws UnavailableException if no server answered in time
   */
  public static EnsembleClient connect(
      ConnectionSettings connection, int maxRequestBytes, Deadline deadline)
      throws UnavailableException {
    ServerChoice servers =
        new ServerChoice(
            new ServerQuestions(
                connection, CuratorClient.clientConfig(connection, maxRequestBytes)));
    EnsembleClient ensemble = start(CuratorClient.of(connection, servers), connection);
    ensemble.servers = Optional.of(servers);
    if (!ensemble.awaitConnected(deadline)) {
      ensemble.abandon(deadline);
      throw new UnavailableException(
          ensemble.loginRefused
              ? ensemble.refusal()
              : "no ZooKeeper server of "
                  + connection.address()
                  + " could be reached within "
                  + deadline
                  + ensemble.probe.cause()
                  + ": check the address, and that they run and have a quorum"
                  + connection.address().doubt().map(doubt -> "; " + doubt).orElse(""));
    }
    new SessionTimeout(connection.sessionTimeout(), ensemble.sessionTimeout())
        .difference(connection.spelling())
        .ifPresent(difference -> LOG.warn("{}: {}", ensemble, difference));
    return ensemble;
  }

  /** Starts connecting to just one of the connection's servers, without waiting. */
  public static EnsembleClient startConnecting(
      SingleServerClients server, ConnectionSettings connection, int maxRequestBytes) {
    return start(CuratorClient.of(connection, maxRequestBytes, server), connection);
  }

  /** A client that goes on without SASL sends the same event, so its state decides. */
  private void noticeRefusal(CuratorEvent event) throws Exception {
    WatchedEvent watched = event.getWatchedEvent();
    if (watched != null && watched.getState() == Watcher.Event.KeeperState.AuthFailed) {
      loginRefused =
          curator.getZookeeperClient().getZooKeeper().getState() == ZooKeeper.States.AUTH_FAILED;
    }
  }

  /**
   * @throws ClosedException if a server has refused the login: ZooKeeper's client then never
   *     connects again, and Curator does not replace it
   */
  public void requireLogin() throws ClosedException {
    if (loginRefused && !curator.getZookeeperClient().isConnected()) {
      throw new ClosedException(refusal());
    }
  }

  private String refusal() {
    return this + " has refused the login as " + connection.identity() + ": check the credentials";
  }

  /** For Curator's recipes. */
  public CuratorFramework curator() {
    return curator;
  }

  public ConnectionSettings connection() {
    return connection;
  }

  /** The negotiated session timeout: the requested one, or the nearest that the servers allow. */
  public Duration sessionTimeout() {
    return Duration.ofMillis(curator.getZookeeperClient().getLastNegotiatedSessionTimeoutMs());
  }

  /**
   * The time needed to detect a silent connection, reconnect and complete a request, if a server is
   * available.
   */
  public Duration recovery() {
    return sessionTimeout().multipliedBy(2).dividedBy(3).plus(RECONNECTION);
  }

  /**
   * Checks the server of this connection, and of every later one, with a node below this parent.
   *
   * @return false if the client has gone to another server, which may lack the parent
   * @throws NoAnswerException if no server may be used
   */
  public boolean checkServers(String parent, Deadline deadline) throws NoAnswerException {
    ServerChoice choice = servers.orElseThrow();
    choice.checkBelow(parent);
    if (choice.admits(deadline)) {
      return true;
    }
    while (!deadline.hasPassed() && !choice.isExhausted()) {
      // awaitConnected would probe the servers, which warn of a connection that sends nothing.
      if (choice.admits(deadline)) {
        return false;
      }
      Uninterruptibly.sleep(Duration.ofNanos(BACK_OFF_NANOS));
    }
    throw new NoAnswerException("there was no connection" + cause(), null);
  }

  /** Whether the present connection has passed its {@link EnsembleCheck}; waits for that. */
  public boolean isAdmitted(Deadline deadline) {
    return servers.isEmpty() || servers.get().admits(deadline);
  }

  /** What the checks have found. */
  public List<String> warnings() {
    return servers.map(ServerChoice::warnings).orElse(List.of());
  }

  /** Why there is no connection, to end a sentence with; may be empty. */
  private String cause() {
    return probe.cause() + findings();
  }

  /** The warnings, to end a sentence with; may be empty. */
  public String findings() {
    return warnings().stream().map("; "::concat).collect(Collectors.joining());
  }

  /** Waits until a server that may be used is connected; false if the time ran out. */
  public boolean awaitConnected(Deadline deadline) {
    while (!deadline.hasPassed()) {
      Deadline step = deadline.atMost(PROBED_AFTER);
      if (!Uninterruptibly.await(step, connectivity::await)) {
        probe.cause(); // so that the cause is known when the time is up
      } else if (isAdmitted(deadline)) {
        probe.forget();
        return true;
      } else { // Curator has yet to learn that the connection has ended
        Uninterruptibly.sleep(step.atMost(Duration.ofNanos(BACK_OFF_NANOS)).left());
      }
    }
    return false;
  }

  /** Sends a request, once, and does not wait. */
  public CompletableFuture<MultiResponse> send(List<Op> request) {
    CompletableFuture<MultiResponse> answer = new CompletableFuture<>();
    if (!curator.getZookeeperClient().isConnected()) {
      // Curator would occasionally discard the handle, and block until it is closed.
      answer.completeExceptionally(
          new NoAnswerException(
              loginRefused ? refusal() : "there is no connection" + cause(), null));
      return answer;
    }
    try {
      ZooKeeper handle = curator.getZookeeperClient().getZooKeeper();
      handle.multi(
          request,
          (code, path, context, results) ->
              end(answer, code, resultsOf(request, code, results), handle.getSessionId()),
          null);
    } catch (KeeperException e) {
      answer.completeExceptionally(NoAnswerException.of(e.code()));
    } catch (Exception e) {
      // Curator declares plain Exception; it means there is no connection.
      answer.completeExceptionally(new NoAnswerException("no connection: " + Causes.message(e), e));
    }
    return answer;
  }

  /** Sends a request, once, as soon as there is a connection, and waits for the answer. */
  public MultiResponse call(List<Op> request, Deadline deadline) throws NoAnswerException {
    if (!awaitConnected(deadline)) {
      throw new NoAnswerException(
          loginRefused ? refusal() : "there was no connection" + cause(), null);
    }
    return await(send(request), deadline);
  }

  /** Retries until a response arrives; only for requests that change nothing. */
  public MultiResponse callWithRetries(List<Op> request, Deadline deadline)
      throws NoAnswerException {
    while (true) {
      try {
        return call(request, deadline);
      } catch (NoAnswerException e) {
        backOff(deadline, e);
      }
    }
  }

  /** The client of the current ZooKeeper session; empty without a connection. */
  public Optional<ZooKeeper> handle() {
    try {
      CuratorZookeeperClient client = curator.getZookeeperClient();
      return client.isConnected() ? Optional.of(client.getZooKeeper()) : Optional.empty();
    } catch (Exception e) { // Curator declares plain Exception
      LOG.debug("there is no connection to {}", this, e);
      return Optional.empty();
    }
  }

  /** Watches a node for its next change; false if that failed. */
  public boolean watch(String path, Watcher watcher) {
    try {
      CuratorZookeeperClient client = curator.getZookeeperClient();
      return client.isConnected() && client.getZooKeeper().exists(path, watcher) != null;
    } catch (Exception e) { // Curator declares plain Exception
      LOG.debug("cannot watch {}", path, e);
      return false;
    }
  }

  /** Waits for the answer to what was sent. */
  public static MultiResponse await(CompletableFuture<MultiResponse> answer, Deadline deadline)
      throws NoAnswerException {
    try {
      return Uninterruptibly.get(deadline, answer);
    } catch (TimeoutException e) {
      throw new NoAnswerException("no answer came in time", e);
    } catch (ExecutionException e) {
      Throwable why = e.getCause() == null ? e : e.getCause();
      throw new NoAnswerException(Causes.message(why), why);
    }
  }

  /** Waits a moment before another attempt, or gives up if the time has run out. */
  public void backOff(Deadline deadline, NoAnswerException because) throws NoAnswerException {
    if (deadline.leftNanos() <= BACK_OFF_NANOS) {
      throw because;
    }
    Uninterruptibly.sleep(Duration.ofNanos(BACK_OFF_NANOS));
  }

  @Override
  public void close() {
    servers.ifPresent(ServerChoice::close);
    curator.close();
  }

  /**
   * Closes it for a call that has failed and must end. ZooKeeper's client waits for a silent server
   * up to its session timeout before it closes; that wait goes on in the background.
   */
  public void abandon(Deadline call) {
    Thread closing = Daemons.start("registrar-zookeeper-close", this::close);
    Uninterruptibly.join(call.atMost(Duration.ofSeconds(1)), closing);
  }

  @Override
  public String toString() {
    return connection.address().toString();
  }

  /** If a whole request is rejected, each of its operations gets that error. */
  private static List<OpResult> resultsOf(
      List<Op> request, int code, @Nullable List<OpResult> results) {
    if (results == null && isRefusal(request, Code.get(code))) {
      return Collections.nCopies(request.size(), new OpResult.ErrorResult(code));
    }
    return results == null ? List.of() : results;
  }

  /** A read has bad arguments if it exceeds the server's limits. */
  private static boolean isRefusal(List<Op> request, Code code) {
    return REFUSALS.contains(code)
        || (code == Code.BADARGUMENTS && request.get(0).getKind() == Op.OpKind.READ);
  }

  private static void end(
      CompletableFuture<MultiResponse> answer, int code, List<OpResult> results, long session) {
    if (results.isEmpty()) {
      answer.completeExceptionally(NoAnswerException.of(Code.get(code)));
    } else {
      answer.complete(new MultiResponse(results, session));
    }
  }
}
