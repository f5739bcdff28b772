package io.registrar.benchmark.harness;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Finds ports for the servers of a trial, and waits for those servers. */
public final class Loopback {
  public static final String HOST = "127.0.0.1";
  private static final Duration STARTS_WITHIN = Duration.ofSeconds(90);
  private static final int POLL_MILLIS = 20;

  private Loopback() {}

  public static List<Integer> freePorts(int count) throws IOException {
    List<ServerSocket> sockets = new ArrayList<>();
    try {
      while (sockets.size() < count) {
        sockets.add(new ServerSocket(0, 1, InetAddress.getByName(HOST)));
      }
      return sockets.stream().map(ServerSocket::getLocalPort).toList();
    } finally {
      for (ServerSocket socket : sockets) {
        socket.close();
      }
    }
  }

  /** An attempt to use the server at a port, which throws if that is not possible yet. */
  @FunctionalInterface
  public interface Attempt {
    void at(int port) throws Exception;
  }

  /** Tries the ports in turn and returns the first at which the attempt succeeds. */
  public static int awaitAny(List<Integer> ports, Attempt attempt)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + STARTS_WITHIN.toNanos();
    for (int turn = 0; ; turn++) {
      int port = ports.get(turn % ports.size());
      try {
        attempt.at(port);
        return port;
      } catch (InterruptedException e) {
        throw e;
      } catch (Exception e) {
        if (System.nanoTime() > deadline) {
          throw new IOException("no server became ready at the ports " + ports, e);
        }
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  public static int awaitListening(List<Integer> ports) throws IOException, InterruptedException {
    return awaitAny(ports, port -> new Socket(HOST, port).close());
  }
}
