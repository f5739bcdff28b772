package io.registrar.zookeeper;

import io.registrar.tck.fault.ChildJvm;
import java.io.IOException;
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
  private final ChildJvm process;
  private final String connectString;

  private StandaloneServer(Path directory, ChildJvm process, String connectString) {
    this.directory = directory;
    this.process = process;
    this.connectString = connectString;
  }

  static StandaloneServer start(String... jvmOptions) throws IOException, InterruptedException {
    Path directory = Files.createTempDirectory("zookeeper");
    ChildJvm process =
        ChildJvm.start(
            StandaloneServerProcess.class,
            LIFE,
            List.of(jvmOptions),
            List.of(directory.toString()));
    String line = process.await(StandaloneServerProcess.SERVES);
    return new StandaloneServer(
        directory, process, line.substring(StandaloneServerProcess.SERVES.length()));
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
