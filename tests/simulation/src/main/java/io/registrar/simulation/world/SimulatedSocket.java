package io.registrar.simulation.world;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketImpl;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** TCP in memory, across the storage's network. Only ports count, and no addresses. */
final class SimulatedSocket extends SocketImpl {
  private record Ends(Pipe in, Pipe out) {
    void close() {
      in.abandon();
      out.end();
    }
  }

  private final World world = World.current();
  final Host host = world.here();

  private final Deque<Ends> backlog = new ArrayDeque<>();
  private final Waiter waiter = new Waiter(world.run);
  private @Nullable Ends ends;
  private int timeoutMillis;
  private boolean listens;
  private boolean answered;
  private boolean closed;

  @SuppressWarnings("deprecation") // nothing else replaces all sockets
  static void install() {
    try {
      Socket.setSocketImplFactory(SimulatedSocket::new);
      ServerSocket.setSocketFactory(SimulatedSocket::new);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  protected void create(boolean stream) {
    world.sockets.add(this);
  }

  @Override
  protected void bind(InetAddress at, int own) {
    address = at;
    localport = own;
  }

  @Override
  protected void listen(int most) {
    listens = true;
  }

  @Override
  protected void connect(SocketAddress to, int millis) throws IOException {
    address = ((InetSocketAddress) to).getAddress();
    port = ((InetSocketAddress) to).getPort();
    String other = RealLog.hostAt(port);
    Link there = world.storage.link(host.name, other);
    Link back = world.storage.link(other, host.name);
    if (there.state != Link.State.REFUSING) {
      there.open(() -> back.open(() -> handshake(there, back)));
      await(millis);
    }
    if (ends == null) {
      throw new ConnectException("Connection refused");
    }
  }

  private void handshake(Link there, Link back) {
    for (SimulatedSocket server : world.sockets) {
      if (server.listens && server.localport == port && !closed) {
        Ends own = new Ends(new Pipe(world, back), new Pipe(world, there));
        ends = own;
        server.backlog.add(new Ends(own.out, own.in));
        server.waiter.wake();
      }
    }
    answered = true;
    waiter.wake();
  }

  private void await(int millis) throws IOException {
    waiter.await(() -> answered || !backlog.isEmpty() || closed, millis);
    if (closed) {
      throw new SocketException("Socket closed");
    }
  }

  @Override
  protected void accept(SocketImpl fresh) throws IOException {
    await(timeoutMillis);
    SimulatedSocket accepted = (SimulatedSocket) fresh;
    accepted.ends = backlog.remove();
    accepted.address = address;
    accepted.localport = localport;
    world.sockets.add(accepted);
  }

  private Ends ends() {
    return Objects.requireNonNull(ends);
  }

  @Override
  protected InputStream getInputStream() {
    return new InputStream() {
      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
      }

      @Override
      public int read(byte[] into, int from, int most) throws IOException {
        return ends().in.read(into, from, most, timeoutMillis);
      }
    };
  }

  @Override
  protected OutputStream getOutputStream() {
    return new OutputStream() {
      @Override
      public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int from, int length) throws IOException {
        ends().out.write(bytes, from, length);
      }
    };
  }

  @Override
  protected void shutdownOutput() {
    ends().out.end();
  }

  @Override
  protected void close() {
    closed = true;
    if (ends != null) {
      ends.close();
    }
    backlog.forEach(Ends::close);
    world.sockets.remove(this);
    waiter.wake();
  }

  @Override
  public void setOption(int option, Object value) {
    timeoutMillis = option == SO_TIMEOUT ? (Integer) value : timeoutMillis;
  }

  @Override
  public Object getOption(int option) {
    return switch (option) {
      case SO_BINDADDR -> address;
      case SO_TIMEOUT -> timeoutMillis;
      default -> world.socketBytes;
    };
  }

  @Override
  protected int available() {
    return 0;
  }

  @Override
  protected void connect(String name, int at) throws IOException {
    connect(new InetSocketAddress(name, at), 0);
  }

  @Override
  protected void connect(InetAddress to, int at) throws IOException {
    connect(new InetSocketAddress(to, at), 0);
  }

  @Override
  protected void sendUrgentData(int data) throws IOException {
    throw new SocketException("Urgent data not supported");
  }
}
