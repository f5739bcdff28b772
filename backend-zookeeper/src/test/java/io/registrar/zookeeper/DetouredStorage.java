package io.registrar.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.RegistryName;
import io.registrar.spi.support.Deadline;
import io.registrar.zookeeper.internal.client.ConnectionSettings;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import io.registrar.zookeeper.internal.node.Layout;
import io.registrar.zookeeper.internal.node.TreeFormat;
import io.registrar.zookeeper.internal.write.MessageBudget;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.AsyncCallback.MultiCallback;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;

/** A second storage on an open registry, each of whose requests passes through the test. */
final class DetouredStorage implements AutoCloseable {
  interface Detour {
    Detour NONE = (request, answer, server) -> server.accept(request, answer);

    void send(List<Op> request, MultiCallback answer, BiConsumer<List<Op>, MultiCallback> server)
        throws Exception;
  }

  final ZooKeeperStorage storage;
  final Layout layout;
  volatile Detour detour = Detour.NONE;
  private final AtomicLong sessions = new AtomicLong();

  DetouredStorage(ZooKeeperStorage direct) throws Exception {
    ConnectionSettings connection = direct.ensemble().connection();
    CuratorFramework curator =
        CuratorFrameworkFactory.builder()
            .connectString(connection.address().servers())
            .ensembleTracker(false)
            .retryPolicy(new RetryOneTime(1))
            .zookeeperFactory(
                (servers, timeout, watcher, readOnly) -> client(servers, timeout, watcher))
            .build();
    Method start =
        EnsembleClient.class.getDeclaredMethod(
            "start", CuratorFramework.class, ConnectionSettings.class);
    start.setAccessible(true);
    EnsembleClient ensemble = (EnsembleClient) start.invoke(null, curator, connection);
    assertThat(ensemble.awaitConnected(Deadline.after(Registries.TIMEOUT))).isTrue();
    layout = Layout.of(connection.address().path(), RegistryName.DEFAULT);
    storage =
        new ZooKeeperStorage(
            ensemble,
            layout,
            new RegistryTree(ensemble, layout, RegistryName.DEFAULT, TreeFormat.ALL),
            MessageBudget.of(
                MessageBudget.DEFAULT_BYTES,
                layout.root(),
                connection.access(),
                connection.spelling()));
  }

  /** Later answers seem to come in another ZooKeeper session. */
  void changeSession() {
    sessions.incrementAndGet();
  }

  static boolean isRead(List<Op> request) {
    return request.get(0).getKind() == Op.OpKind.READ;
  }

  private ZooKeeper client(String servers, int timeout, Watcher watcher) throws IOException {
    return new ZooKeeper(servers, timeout, watcher) {
      @Override
      public long getSessionId() {
        return super.getSessionId() + sessions.get();
      }

      @Override
      public void multi(Iterable<Op> request, MultiCallback answer, Object context) {
        try {
          detour.send((List<Op>) request, answer, (sent, to) -> super.multi(sent, to, context));
        } catch (Exception e) {
          throw new AssertionError(e); // an exception would pass for a lost connection
        }
      }
    };
  }

  @Override
  public void close() {
    detour = Detour.NONE;
    storage.close();
  }
}
