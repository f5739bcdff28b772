package io.registrar.zookeeper;

import java.io.IOException;
import java.nio.file.Path;

/** The process of {@link StandaloneServer}: it serves until its input ends. */
public final class StandaloneServerProcess {
  /** What its first line begins with; the address follows. */
  static final String SERVES = "serves at ";

  private StandaloneServerProcess() {}

  /**
   * Serves.
   *
   * @param arguments the directory for the server's data, and the port
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    try (EmbeddedServer server =
        EmbeddedServer.start(Path.of(arguments[0]), Integer.parseInt(arguments[1]))) {
      System.out.println(SERVES + server.connectString());
      while (System.in.read() >= 0) {
        // Nothing is asked of it: whoever started it goes by ending the input.
      }
    }
    // No thread that the server leaves behind may keep the process.
    Runtime.getRuntime().halt(0);
  }
}
