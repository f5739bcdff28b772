package io.registrar.zookeeper;

import io.registrar.tck.fault.ChildJvm;
import io.registrar.tck.fault.internal.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * One ZooKeeper server in a JVM of its own, so that what is counted in this one is the client's.
 */
final class StandaloneServer implements AutoCloseable {
  private static final Duration LIFE = Duration.ofMinutes(30);

  private final Path directory;
  private final List<String> jvmOptions;
  private ChildJvm process;
  private String connectString;

  private StandaloneServer(Path directory, List<String> jvmOptions) {
    this.directory = directory;
    this.jvmOptions = jvmOptions;
  }

  static StandaloneServer start(String... jvmOptions) throws IOException, InterruptedException {
    StandaloneServer server =
        new StandaloneServer(Files.createTempDirectory("zookeeper"), List.of(jvmOptions));
    // The system could give a port of its own choice to a client while the server restarts.
    server.serve(FreePorts.next());
    return server;
  }

  /** Kills the server, and starts it again with the same data and port. */
  void restart() throws IOException, InterruptedException {
    process.kill();
    process.close();
    serve(address().getPort());
  }

  private void serve(int port) throws IOException, InterruptedException {
    List<String> arguments = List.of(directory.toString(), Integer.toString(port));
    process = ChildJvm.start(StandaloneServerProcess.class, LIFE, jvmOptions, arguments);
    String line = process.await(StandaloneServerProcess.SERVES);
    connectString = line.substring(StandaloneServerProcess.SERVES.length());
  }

  InetSocketAddress address() {
    return new InetSocketAddress(
        InetAddress.getLoopbackAddress(), URI.create("zk://" + connectString).getPort());
  }

  String connectString() {
    return connectString;
  }

  @Override
  public void close() throws IOException {
    process.close();
    List<Path> files;
    try (var walk = Files.walk(directory)) {
      files = walk.sorted(Comparator.reverseOrder()).toList();
    }
    for (Path file : files) {
      Files.delete(file);
    }
  }
}
