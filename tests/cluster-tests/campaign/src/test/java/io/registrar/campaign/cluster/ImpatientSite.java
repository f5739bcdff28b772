package io.registrar.campaign.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * The server of {@code ImpatientProvider}. It sends each connection a byte, soon or after a while.
 */
final class ImpatientSite extends Site {
  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

  ImpatientSite(List<Master> masters) throws IOException {
    link(masters, null, server.getLocalPort());
    new Thread(this::serve, "impatient-server").start();
  }

  private void serve() {
    try {
      while (true) {
        Socket socket = server.accept();
        int millis = 1 << ThreadLocalRandom.current().nextInt(2, 9);
        CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS)
            .execute(() -> answer(socket));
      }
    } catch (IOException e) {
      if (!server.isClosed()) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private static void answer(Socket socket) {
    try (socket) {
      socket.getOutputStream().write(1);
    } catch (IOException linkBroke) {
      // That is the fault at work: the master's commit fails.
    }
  }

  @Override
  public List<String> settings(Master master, String registry, List<Master> members) {
    return List.of("registry=impatient", "impatient_port=" + server.getLocalPort());
  }

  @Override
  public void close() throws IOException {
    super.close();
    server.close();
  }
}
