package io.registrar.internal.elector.crash;

import io.registrar.internal.base.message.ThrottledLog;
import io.registrar.spi.support.Uninterruptibly;
import java.io.Closeable;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The listening socket. No failure closes it, since a refusal would pass for this process's death.
 * Not thread-safe.
 */
final class PortListener implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(PortListener.class);

  /** Some systems refuse connections when the backlog is full, so a pause must not fill it. */
  private static final int BACKLOG = 1_024;

  private static final Duration AFTER_FAILURE = Duration.ofMillis(10);

  private final ServerSocketChannel channel;
  private final InetSocketAddress address;
  private final ThrottledLog warnings = new ThrottledLog(LOG, Duration.ofMinutes(1));

  /** Holds a file descriptor, with which to accept when the process has no other. */
  private @Nullable SocketChannel spare;

  private PortListener(ServerSocketChannel channel) throws IOException {
    this.channel = channel;
    this.address = (InetSocketAddress) channel.getLocalAddress();
    this.spare = SocketChannel.open();
  }

  static PortListener bind(InetSocketAddress address, Selector selector) throws IOException {
    // With the default family, 0.0.0.0 would listen on every IPv6 address too.
    ServerSocketChannel channel =
        address.getAddress() instanceof Inet4Address
            ? ServerSocketChannel.open(StandardProtocolFamily.INET)
            : ServerSocketChannel.open();
    try {
      channel.bind(address, BACKLOG).configureBlocking(false);
      channel.register(selector, SelectionKey.OP_ACCEPT);
      return new PortListener(channel);
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  InetSocketAddress address() {
    return address;
  }

  /** The next connection; empty if none waits, or it had to be closed. */
  Optional<SocketChannel> accept() {
    try {
      if (spare == null) {
        spare = SocketChannel.open();
      }
      return Optional.ofNullable(channel.accept());
    } catch (IOException e) {
      turnOneAway(e);
      return Optional.empty();
    }
  }

  private void turnOneAway(IOException why) {
    try {
      // This comes first, because logging may need a descriptor to load a class.
      releaseSpare();
      warnings.warn(
          "accept",
          "crash detection cannot keep a connection at {}; check the limit of open files: {}",
          HostAndPort.of(address),
          why.toString());
      SocketChannel unwanted = channel.accept();
      if (unwanted != null) {
        unwanted.close();
      }
      spare = SocketChannel.open();
    } catch (IOException e) { // the connection stays in the backlog, and so is not refused
      LOG.debug("another thread has taken the spare file descriptor", e);
      Uninterruptibly.sleep(AFTER_FAILURE);
    }
  }

  private void releaseSpare() throws IOException {
    SocketChannel held = spare;
    spare = null;
    if (held != null) {
      held.close();
    }
  }

  @Override
  public void close() throws IOException {
    try (channel) {
      releaseSpare();
    }
  }
}
