package io.registrar.internal.elector.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.tck.fault.ChildJvm;
import io.registrar.tck.fault.Deadline;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A leader that is out of file descriptors must not look dead. */
@Tag("slow")
public class NoDescriptorsTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  @Test
  void thePortAcceptsAndClosesAndLaterGreetsAgain() throws Exception {
    List<String> limited = List.of("sh", "-c", "ulimit -n 1024 && exec \"$@\"", "sh");
    try (ChildJvm child = ChildJvm.startBy(limited, getClass(), LONG, List.of(), List.of())) {
      int port = Integer.parseInt(child.await("port ").substring("port ".length()));
      try (Socket watcher = new Socket("127.0.0.1", port)) {
        assertThat(watcher.getInputStream().read()).isPositive();
        child.send("");
        child.await("exhausted");
        for (int i = 0; i < 3; i++) {
          Deadline.after(LONG).await("a connection is closed", () -> firstByte(port) == -1);
        }
        child.send("");
        Deadline.after(LONG).await("a connection is greeted", () -> firstByte(port) > 0);
      }
    }
  }

  private static int firstByte(int port) {
    try (Socket socket = new Socket("127.0.0.1", port)) {
      socket.setSoTimeout((int) LONG.toMillis());
      return socket.getInputStream().read();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static void main(String[] arguments) throws IOException {
    LeaderPort port = LeaderPort.open(new InetSocketAddress("127.0.0.1", 0));
    port.offer(Optional.of(new LeaderPort.Offer(new PortGreeting("ann", "1"), () -> {})));
    System.out.println("port " + port.address().getPort());
    System.in.read();
    List<FileInputStream> files = new ArrayList<>();
    try {
      while (true) {
        files.add(new FileInputStream("/dev/null"));
      }
    } catch (IOException none) {
      System.out.println("exhausted");
    }
    System.in.read();
    for (FileInputStream file : files) {
      file.close();
    }
    System.in.read();
  }
}
