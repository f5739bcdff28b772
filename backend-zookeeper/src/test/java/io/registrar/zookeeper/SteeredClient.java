package io.registrar.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.UnavailableException;
import io.registrar.zookeeper.internal.client.ConnectionSettings;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import io.registrar.zookeeper.internal.election.LastRenewal;
import io.registrar.zookeeper.internal.election.LatchLeadership;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.AsyncCallback;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/**
 * A client of a real server whose requests about the lease a test can hold, lose or answer late.
 * Its session never expires, however short its lease is, so only the lease keeps two leaders apart.
 */
final class SteeredClient implements AutoCloseable {
  enum Kind {
    READ,
    RENEWAL,
    WITHDRAWAL,
    CLEARING
  }

  /** It is lost unless the test sends it. */
  interface Request {
    /** The executor decides when the client gets the answer. */
    void send(Executor answer);

    default void send() {
      send(Runnable::run);
    }
  }

  private final Map<Kind, Consumer<Request>> steering = new ConcurrentHashMap<>();
  private final List<LatchLeadership> candidacies = new CopyOnWriteArrayList<>();
  private final String election;
  private final EnsembleClient ensemble;
  final LastRenewal last;

  SteeredClient(ConnectionSettings connection, String election, Duration lease) {
    CuratorFramework curator =
        CuratorFrameworkFactory.builder()
            .connectString(connection.address().servers())
            .ensembleTracker(false)
            .retryPolicy(new RetryOneTime(1))
            .zookeeperFactory(
                (servers, session, watcher, readOnly) ->
                    new ZooKeeper(servers, session, watcher) {
                      @Override
                      public int getSessionTimeout() {
                        return (int) lease.toMillis();
                      }

                      @Override
                      public void multi(
                          Iterable<Op> request,
                          AsyncCallback.MultiCallback callback,
                          Object context) {
                        steer(
                            request,
                            answer -> super.multi(request, through(answer, callback), context));
                      }
                    })
            .build();
    this.election = election;
    ensemble = new EnsembleClient(curator, connection);
    last = new LastRenewal(ensemble, election);
    curator.start();
    io.registrar.tck.fault.Deadline.after(Registries.TIMEOUT)
        .await(
            "it is connected",
            () -> ensemble.handle().isPresent() && ensemble.sessionTimeout().equals(lease));
  }

  /** From now on, gives each request of this kind to the test, on the thread that sends it. */
  void on(Kind kind, Consumer<Request> test) {
    steering.put(kind, test);
  }

  /** Sends no more requests of this kind, and gives the first of them. */
  CompletableFuture<Request> hold(Kind kind) {
    CompletableFuture<Request> first = new CompletableFuture<>();
    on(kind, first::complete);
    return first;
  }

  LatchLeadership stand() throws UnavailableException {
    LatchLeadership candidacy = new LatchLeadership(ensemble, election, "3:ann", last, it -> {});
    candidacies.add(candidacy);
    candidacy.start();
    return candidacy;
  }

  /** Waits until the server has answered all that was sent, which it does in order. */
  void drain() {
    CompletableFuture<Integer> synced = new CompletableFuture<>();
    ensemble
        .handle()
        .orElseThrow()
        .sync(election, (code, path, context) -> synced.complete(code), null);
    assertThat(synced).succeedsWithin(Registries.TIMEOUT).isEqualTo(0);
  }

  private void steer(Iterable<Op> operations, Request request) {
    steering.getOrDefault(kindOf(operations), Request::send).accept(request);
  }

  private static AsyncCallback.MultiCallback through(
      Executor answer, AsyncCallback.MultiCallback callback) {
    return (code, path, context, results) ->
        answer.execute(() -> callback.processResult(code, path, context, results));
  }

  private static Kind kindOf(Iterable<Op> operations) {
    List<Integer> types = new ArrayList<>();
    operations.forEach(operation -> types.add(operation.getType()));
    if (types.contains(ZooDefs.OpCode.delete)) {
      return Kind.WITHDRAWAL;
    } else if (types.contains(ZooDefs.OpCode.check)) {
      return Kind.RENEWAL;
    }
    return types.contains(ZooDefs.OpCode.getData) ? Kind.READ : Kind.CLEARING;
  }

  @Override
  public void close() {
    steering.clear();
    candidacies.forEach(LatchLeadership::resign);
    ensemble.close();
  }
}
