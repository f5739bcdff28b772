package io.registrar.benchmark.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.benchmark.harness.Loopback;
import io.registrar.benchmark.harness.SampleAgents;
import io.registrar.benchmark.harness.Subprocess;
import io.registrar.benchmark.harness.Trial;
import io.registrar.benchmark.harness.WriteLoad;
import io.registrar.record.Agent;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Three electing masters, and one caller in another process that sends records over a socket. */
final class SocketScenario {
  /** Beyond the writes of the leader's own warm-up, so that each changes its record. */
  private static final long FIRST_WRITE = 100_000_000;

  private SocketScenario() {}

  static void run(Trial trial) throws Exception {
    int records = trial.options().records;
    List<Integer> ports = Loopback.freePorts(4);
    List<String> properties =
        List.of(
            "-Dport=" + ports.get(3),
            "-Drecords=" + records,
            "-DwarmUp=" + 2 * trial.options().warmUpSeconds);
    for (StoreLocation member : StoreLocation.members(trial, ports.subList(0, 3))) {
      Subprocess.java(properties, SocketScenario.class, member.arguments());
    }
    SampleAgents agents = new SampleAgents(records);
    try (Socket socket = new Socket(Loopback.HOST, Loopback.awaitListening(ports.subList(3, 4)))) {
      socket.setTcpNoDelay(true);
      WriteLoad load = new WriteLoad(number -> call(socket, agents.value(number)), FIRST_WRITE);
      load.rate(1, trial.options().warmUpSeconds);
      load.reportRates(trial, 1);
    }
  }

  private static CompletableFuture<?> call(Socket socket, byte[] record) throws IOException {
    socket
        .getOutputStream()
        .write(ByteBuffer.allocate(record.length + 1).put(record).put((byte) '\n').array());
    if (socket.getInputStream().read() < 0) {
      throw new EOFException("the leader closed the connection");
    }
    return CompletableFuture.completedFuture(null);
  }

  /** A master. Only the one that is elected listens. */
  public static void main(String[] arguments) throws Exception {
    CompletableFuture<Registrar> elected = new CompletableFuture<>();
    StoreLocation.parse(arguments).elector(elected::complete);
    Registrar registrar = elected.get();
    new RegistrarTarget(registrar, new SampleAgents(Integer.getInteger("records")))
        .filled()
        .warmUp(Double.parseDouble(System.getProperty("warmUp", "0")));
    try (ServerSocket server =
        new ServerSocket(Integer.getInteger("port"), 2, InetAddress.getByName(Loopback.HOST))) {
      while (!registrar.terminated().isDone()) {
        try (Socket socket = server.accept()) {
          serve(socket, registrar);
        }
      }
    }
  }

  private static void serve(Socket socket, Registrar registrar) throws Exception {
    socket.setTcpNoDelay(true);
    BufferedReader records =
        new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
    for (String line = records.readLine(); line != null; line = records.readLine()) {
      Agent agent = Agent.TYPE.codec().decode(line.getBytes(UTF_8));
      RegistrarTarget.requireApplied(
          registrar.applyAndWait(Worker.registration(agent.id(), agent.info()), Principal.MASTER));
      socket.getOutputStream().write('\n');
    }
  }
}
