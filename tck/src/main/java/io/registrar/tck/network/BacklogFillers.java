package io.registrar.tck.network;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;

/**
 * Idle connections that fill the backlog of a listener which has stopped accepting. Linux then
 * drops attempts to connect, as a dead host does. Other systems may refuse them. Thread-safe.
 */
final class BacklogFillers implements AutoCloseable {
  /** The backlog that the listener must have. */
  static final int SIZE = 50;

  private final List<SocketChannel> fillers = new ArrayList<>();

  /** Starts this many connections, and waits for none. */
  synchronized void add(int count, InetSocketAddress listener) throws IOException {
    for (int i = 0; i < count; i++) {
      SocketChannel filler = SocketChannel.open();
      fillers.add(filler);
      filler.configureBlocking(false);
      filler.connect(listener);
    }
  }

  /** Closes an accepted connection if it is one of these, and returns whether it was. */
  synchronized boolean discard(Socket accepted) throws IOException {
    for (SocketChannel filler : fillers) {
      if (isConnected(filler) && filler.socket().getLocalPort() == accepted.getPort()) {
        accepted.close();
        filler.close();
        return true;
      }
    }
    return false;
  }

  private static boolean isConnected(SocketChannel filler) throws IOException {
    try {
      return filler.isOpen() && filler.finishConnect();
    } catch (SocketException refused) {
      return false; // the accepted connection is another one, and must still be served
    }
  }

  @Override
  public synchronized void close() throws IOException {
    for (SocketChannel filler : fillers) {
      filler.close();
    }
  }
}
