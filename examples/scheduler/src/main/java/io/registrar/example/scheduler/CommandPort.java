package io.registrar.example.scheduler;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.registrar.leader.LeaderElector;
import io.registrar.watch.Watch;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Takes the console's commands from workers on this machine, each as the body of a request. */
final class CommandPort {
  private static final int LONGEST_COMMAND = 4_096;

  private CommandPort() {}

  /** Serves until the process exits. The console is empty while this master does not lead. */
  static void open(int port, LeaderElector elector, Supplier<Optional<Console>> console)
      throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1_000);
    ExecutorService requests = Executors.newFixedThreadPool(256);
    server.setExecutor(requests);
    server.createContext("/", request -> answer(request, elector, console));
    Runtime.getRuntime().addShutdownHook(new Thread(() -> drain(elector, requests), "port-drain"));
    server.start();
  }

  private static void drain(LeaderElector elector, ExecutorService requests) {
    elector.standDown(); // until the term has ended, new requests are served too
    requests.shutdown();
    try {
      if (!requests.awaitTermination(5, TimeUnit.SECONDS)) {
        System.err.println("scheduler: it stops with requests unanswered");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void answer(
      HttpExchange request, LeaderElector elector, Supplier<Optional<Console>> leading)
      throws IOException {
    try (Watch hold = elector.holdLead().orElse(null); // a leader that is told to stop waits for it
        request) {
      Optional<Console> console = leading.get();
      byte[] command = request.getRequestBody().readNBytes(LONGEST_COMMAND + 1);
      try {
        if (command.length > LONGEST_COMMAND) {
          send(request, 413, "a command may have " + LONGEST_COMMAND + " bytes");
        } else if (console.isEmpty()) {
          send(request, 503, "this master does not lead; ask another");
        } else {
          send(request, 200, console.get().answer(new String(command, UTF_8)));
        }
      } catch (ExecutionException | InterruptedException e) {
        send(request, 503, "perhaps not done: " + Objects.toString(e.getMessage(), e.toString()));
      }
    }
  }

  private static void send(HttpExchange request, int status, String text) throws IOException {
    byte[] body = (text + "\n").getBytes(UTF_8);
    request.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
    request.sendResponseHeaders(status, body.length);
    request.getResponseBody().write(body);
  }
}
