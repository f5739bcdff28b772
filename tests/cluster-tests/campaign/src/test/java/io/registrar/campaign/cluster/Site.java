package io.registrar.campaign.cluster;

import io.registrar.tck.fault.Direction;
import io.registrar.tck.fault.TcpProxy;
import io.registrar.tck.fault.Uplink;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;

/** The servers of a storage, and the links by which masters reach it and each other. */
public abstract class Site implements AutoCloseable {
  private final List<Machine> servers = new ArrayList<>();
  private final List<Link> links = new CopyOnWriteArrayList<>();

  private record Link(Machine from, Machine to, TcpProxy proxy) {}

  /**
   * A master's settings, one {@code name=value} each, besides the registry's name.
   *
   * @param registry differs for each target of a move
   * @param members the masters that are to share it from the start
   */
  public abstract List<String> settings(Master master, String registry, List<Master> members);

  /** The address to add a master under, if the storage has members. */
  public Optional<String> member(Master master, String registry) {
    return Optional.empty();
  }

  public List<Machine> servers() {
    return servers;
  }

  /** Whether a server's data stays whole when a write or a sync of its disk fails. */
  public boolean serversBearDiskErrors() {
    return true;
  }

  /** Those with an end at one of these machines. */
  public List<TcpProxy> links(List<Machine> machines) {
    return links.stream()
        .filter(link -> machines.contains(link.from()) || machines.contains(link.to()))
        .map(Link::proxy)
        .toList();
  }

  /** Gives each link with the direction in which it carries bytes to one of these machines. */
  public void inbound(List<Machine> machines, BiConsumer<TcpProxy, Direction> step) {
    for (Link link : links) {
      if (machines.contains(link.to())) {
        step.accept(link.proxy(), Direction.TO_SERVER);
      }
      if (machines.contains(link.from())) {
        step.accept(link.proxy(), Direction.TO_CLIENT);
      }
    }
  }

  /**
   * Gives each of the other masters a link of its own to a port.
   *
   * @param to whose port it is; null for the campaign's own
   */
  void link(List<Master> masters, Machine to, int port) {
    try {
      for (Machine from : masters.stream().map(Master::machine).filter(it -> it != to).toList()) {
        TcpProxy proxy =
            from.uplink()
                .proxyTo(
                    to == null ? new Uplink() : to.uplink(),
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        from.hardware().turn(Hardware.Knob.SEND_BUFFER_BYTES, Uplink.BUFFER_BYTES);
        from.hardware().detour(port, proxy.address().getPort());
        links.add(new Link(from, to, proxy));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    for (Link link : links) {
      link.proxy().close();
    }
  }
}
