package io.registrar.zookeeper.internal.client;

import io.registrar.spi.support.Deadline;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.apache.curator.utils.ZookeeperFactory;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * Creates clients for a single server, even if its name resolves to several.
 *
 * @param address resolved; it keeps the name, which TLS needs to verify the server
 */
public record SingleServerClients(InetSocketAddress address)
    implements ZookeeperFactory, HostProvider {
  /**
   * All servers that a URL lists. Several addresses of one family for a name count as several
   * servers; one IPv4 and one IPv6 address count as one.
   *
   * @throws UnknownHostException if a name cannot be resolved
   */
  public static List<SingleServerClients> listedIn(ZooKeeperUrl listing)
      throws UnknownHostException {
    List<SingleServerClients> all = new ArrayList<>();
    for (InetSocketAddress named : namedIn(listing)) {
      all.addAll(at(named));
    }
    return all;
  }

  /** The names and ports that a URL lists, unresolved. */
  static List<InetSocketAddress> namedIn(ZooKeeperUrl listing) {
    return new ConnectStringParser(listing.servers()).getServerAddresses();
  }

  /** The servers that one name stands for. */
  static List<SingleServerClients> at(InetSocketAddress named) throws UnknownHostException {
    InetAddress[] found = InetAddress.getAllByName(named.getHostString());
    return Arrays.stream(found)
        .filter(one -> one.getClass() == found[0].getClass())
        .map(one -> new SingleServerClients(new InetSocketAddress(one, named.getPort())))
        .toList();
  }

  /**
   * Whether a listed name still has this address, in either family. A failed lookup of the name
   * that it was found by is no evidence that it has moved.
   */
  public static boolean isListed(InetSocketAddress server, ZooKeeperUrl listing) {
    return namedIn(listing).stream()
        .anyMatch(named -> named.getPort() == server.getPort() && has(named, server));
  }

  private static boolean has(InetSocketAddress named, InetSocketAddress server) {
    try {
      return List.of(InetAddress.getAllByName(named.getHostString())).contains(server.getAddress());
    } catch (UnknownHostException e) {
      return named.getHostString().equals(server.getHostString());
    }
  }

  /**
   * Checks that something listens at the address. A ZooKeeper client would silently keep retrying.
   *
   * @throws IOException if nothing does
   */
  public void requireListening(Deadline deadline) throws IOException {
    try (Socket socket = new Socket(Proxy.NO_PROXY)) { // as ZooKeeper's client
      socket.connect(address, deadline.timeoutMillis());
    }
  }

  @Override
  public ZooKeeper newZooKeeper(
      String connectString, int sessionTimeout, Watcher watcher, boolean canBeReadOnly)
      throws Exception {
    return newZooKeeper(
        connectString, sessionTimeout, watcher, canBeReadOnly, new ZKClientConfig());
  }

  @Override
  public ZooKeeper newZooKeeper(
      String connectString,
      int sessionTimeout,
      Watcher watcher,
      boolean canBeReadOnly,
      ZKClientConfig config)
      throws Exception {
    return new ZooKeeper(connectString, sessionTimeout, watcher, canBeReadOnly, this, config);
  }

  @Override
  public int size() {
    return 1;
  }

  /** Skips the delay, which is meant for clients that retry forever. */
  @Override
  public InetSocketAddress next(long delayMillis) {
    return address;
  }

  @Override
  public void onConnected() {}

  @Override
  public boolean updateServerList(Collection<InetSocketAddress> servers, InetSocketAddress now) {
    return false;
  }

  @Override
  public String toString() {
    return address.toString();
  }
}
