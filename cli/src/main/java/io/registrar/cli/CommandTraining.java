package io.registrar.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.Progress;
import io.registrar.cli.member.HttpClients;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.operation.AdmitAgent;
import io.registrar.record.AgentInfo;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.testing.TestRegistrar;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;

/**
 * [Internal] A training run for {@code java -XX:ArchiveClassesAtExit}, which archives the loaded
 * classes for faster starts. It runs the common verbs against a stand-in for a master, on a free
 * loopback port.
 */
public final class CommandTraining {
  private static final String ANSWER =
      """
      {"state":"LEADING","inOrder":true,"kinds":{"agent":1},"members":[{"id":1}]}""";

  private CommandTraining() {}

  /** Ignores its arguments. */
  public static void main(String[] arguments) throws Exception {
    ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
    try (TestRegistrar sample = TestRegistrar.of()) {
      AgentInfo info = new AgentInfo("host", 1, Map.of("rack", "1"), Map.of("cpus", 1.0));
      sample.registrar().applyAndWait(new AdmitAgent("a", info)).result();
      SnapshotFile.write(sample.registrar().snapshot(), snapshot, Progress.NONE);
    }
    ServerSocket server = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
    Daemons.start("training", () -> serve(server, snapshot.toByteArray()));
    PrintWriter out = new PrintWriter(System.out, true, UTF_8);
    for (String verb :
        List.of(
            "status",
            "list",
            "list agent",
            "get agent a",
            "history",
            "member list",
            "delete agent a",
            "snapshot --help")) {
      Main.run(out, out, (verb + " --master=http://127.0.0.1:" + server.getLocalPort()).split(" "));
    }
    HttpClients.stopThreads();
    System.exit(0);
  }

  private static void serve(ServerSocket server, byte[] snapshot) {
    while (true) {
      try (Socket client = server.accept()) {
        BufferedReader request =
            new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
        boolean saves =
            request
                .lines()
                .takeWhile(line -> !line.isEmpty())
                .toList()
                .toString()
                .contains("/snapshot");
        byte[] body = saves ? snapshot : ANSWER.getBytes(UTF_8);
        String head =
            "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: " + body.length + "\r\n\r\n";
        client.getOutputStream().write(head.getBytes(UTF_8));
        client.getOutputStream().write(body);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
