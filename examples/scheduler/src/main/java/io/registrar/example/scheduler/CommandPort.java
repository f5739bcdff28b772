package io.registrar.example.scheduler;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** Takes the console's commands from workers on this machine, each as the body of a request. */
final class CommandPort {
  private static final int LONGEST_COMMAND = 4_096;

  private CommandPort() {}

  /**
   * @param console empty while this master does not lead
   */
  static void open(int port, Supplier<Optional<Console>> console) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1_000);
    server.setExecutor(Executors.newFixedThreadPool(256));
    server.createContext("/", request -> answer(request, console.get()));
    server.start();
  }

  private static void answer(HttpExchange request, Optional<Console> console) throws IOException {
    try (request) {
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
