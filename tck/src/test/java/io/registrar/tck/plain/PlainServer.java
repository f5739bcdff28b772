package io.registrar.tck.plain;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A TCP server that stores numbered states by name, with compare-and-set. Each connection carries
 * one request. A write sends the name and the expected state number, or {@link #ANY} to write
 * unconditionally. A read sends the name, {@link #READ} and the last number it saw.
 */
public final class PlainServer implements AutoCloseable {
  static final long READ = -1;

  /** The expected state number that makes a write unconditional. */
  public static final long ANY = -2;

  private final Map<String, State> states = new ConcurrentHashMap<>();
  private final ServerSocket listener;

  /** A stored state. The number 0 means that nothing is stored. */
  private record State(long number, byte[] bytes) {
    static final State NONE = new State(0, new byte[0]);
  }

  private PlainServer(ServerSocket listener) {
    this.listener = listener;
  }

  /** A server on a free port of the loopback address, with nothing in it. */
  public static PlainServer start() throws IOException {
    PlainServer server = new PlainServer(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()));
    Thread thread = new Thread(server::serve, "plain-server");
    thread.setDaemon(true);
    thread.start();
    return server;
  }

  public InetSocketAddress address() {
    return (InetSocketAddress) listener.getLocalSocketAddress();
  }

  private void serve() {
    while (!listener.isClosed()) {
      try {
        Socket client = listener.accept();
        // Use a thread per client, so that a delayed request blocks no other.
        Thread thread = new Thread(() -> serve(client), "plain-server-client");
        thread.setDaemon(true);
        thread.start();
      } catch (IOException e) {
        // The listener was closed, and the loop ends.
        continue;
      }
    }
  }

  private void serve(Socket client) {
    try (client) {
      answer(
          new DataInputStream(client.getInputStream()),
          new DataOutputStream(client.getOutputStream()));
    } catch (IOException gone) {
      // The client has gone, and its answer with it.
      Thread.yield();
    }
  }

  private void answer(DataInputStream in, DataOutputStream out) throws IOException {
    String name = in.readUTF();
    long follows = in.readLong();
    if (follows == READ) {
      State held = states.getOrDefault(name, State.NONE);
      byte[] news = in.readLong() == held.number ? new byte[0] : held.bytes;
      out.writeLong(held.number);
      out.writeInt(news.length);
      out.write(news);
    } else {
      byte[] bytes = new byte[in.readInt()];
      in.readFully(bytes);
      out.writeBoolean(replace(name, follows, bytes));
    }
    out.flush();
  }

  private synchronized boolean replace(String name, long follows, byte[] bytes) {
    State held = states.getOrDefault(name, State.NONE);
    boolean next = follows == ANY || held.number == follows;
    if (next) {
      states.put(name, new State(held.number + 1, bytes));
    }
    return next;
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
