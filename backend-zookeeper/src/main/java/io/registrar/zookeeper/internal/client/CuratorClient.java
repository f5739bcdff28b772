package io.registrar.zookeeper.internal.client;

import io.registrar.internal.base.message.Causes;
import java.io.IOException;
import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.api.ACLProvider;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ZKConfig;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig.ConfigException;

/** Sets up Curator for a connection. */
public final class CuratorClient {
  /**
   * The largest response accepted. It only limits listings, because data reads are split well below
   * it. Nothing is allocated until a response of that size arrives.
   */
  private static final int MAX_ANSWER_BYTES = 128 << 20;

  /** The retries of Curator's recipes; our own requests do not go through them. */
  private static final RetryNTimes RECIPE_RETRIES = new RetryNTimes(3, 200);

  private CuratorClient() {}

  static CuratorFramework of(ConnectionSettings connection, ServerChoice servers) {
    return builder(connection).zookeeperFactory(servers).build();
  }

  /** Creates a client for just one of the connection's servers. */
  static CuratorFramework of(
      ConnectionSettings connection, int maxRequestBytes, SingleServerClients server) {
    CuratorFrameworkFactory.Builder builder =
        builder(connection).zkClientConfig(clientConfig(connection, maxRequestBytes));
    connection
        .credentials()
        .ifPresent(known -> builder.authorization(DigestCredentials.SCHEME, known.bytes()));
    return builder.zookeeperFactory(server).build();
  }

  /** A plain client, whose login precedes all its requests. */
  static ZooKeeper loggedIn(
      ConnectionSettings connection,
      ZKClientConfig config,
      HostProvider servers,
      int timeoutMillis,
      Watcher watcher)
      throws IOException {
    String listed = connection.address().servers();
    ZooKeeper client = new ZooKeeper(listed, timeoutMillis, watcher, false, servers, config);
    connection
        .credentials()
        .ifPresent(known -> client.addAuthInfo(DigestCredentials.SCHEME, known.bytes()));
    return client;
  }

  private static CuratorFrameworkFactory.Builder builder(ConnectionSettings connection) {
    int timeoutMillis = (int) Math.min(Integer.MAX_VALUE, connection.sessionTimeout().toMillis());
    return CuratorFrameworkFactory.builder()
        .connectString(connection.address().servers())
        .sessionTimeoutMs(timeoutMillis)
        .connectionTimeoutMs(timeoutMillis)
        .ensembleTracker(false)
        .retryPolicy(RECIPE_RETRIES)
        .aclProvider(new FixedAclProvider(connection.access().list()));
  }

  // The overload for a Path only calls the one for a File, and clients before 3.9.5 lack it.
  @SuppressWarnings("deprecation")
  public static ZKClientConfig clientConfig(ConnectionSettings connection, int maxRequestBytes) {
    ZKClientConfig config = new ZKClientConfig();
    connection
        .clientConfig()
        .ifPresent(
            file -> {
              try {
                config.addConfiguration(file.toFile());
              } catch (ConfigException e) {
                throw new IllegalArgumentException(
                    "ZooKeeper's client settings in " + file + " cannot be read: " + reason(e), e);
              }
            });
    config.setProperty(
        ZKConfig.JUTE_MAXBUFFER, Integer.toString(Math.max(MAX_ANSWER_BYTES, maxRequestBytes)));
    return config;
  }

  /** ZooKeeper's own message names only the file. */
  private static String reason(ConfigException e) {
    Throwable why = e.getCause() == null ? e : e.getCause();
    return Causes.message(why);
  }

  private record FixedAclProvider(List<ACL> list) implements ACLProvider {
    @Override
    public List<ACL> getDefaultAcl() {
      return list;
    }

    @Override
    public List<ACL> getAclForPath(String path) {
      return list;
    }
  }
}
