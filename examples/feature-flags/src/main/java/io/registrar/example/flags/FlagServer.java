package io.registrar.example.flags;

import static java.net.URLEncoder.encode;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.registrar.Outcome;
import io.registrar.RegistrarException;
import io.registrar.admin.AdminServer;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.NamedOperation;
import io.registrar.leader.RegistrarFlags;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.UnavailableException;
import io.registrar.watch.Watch;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The program: {@code FlagServer --port=PORT --registry=NAME --work_dir=PATH}. {@code PUT /NAME}
 * with a value sets a flag, {@code GET /} shows all, and pushes changes to a client that accepts
 * server-sent events. Start several on one storage, and each of them takes every request.
 */
public final class FlagServer {
  static final NamedOperation<Flag, Flag> SET =
      NamedOperation.of("set-flag", Flag.class, Flag.class, SetFlag::new);

  private static final int OK = 200;
  private static final int COME_AGAIN = 503;
  private static final String EVENTS = "text/event-stream";

  /** Encoded in advance, since that takes memory. */
  private static final byte[] OUT_OF_MEMORY =
      "it stops: out of memory; raise java's -Xmx\n".getBytes(UTF_8);

  private final LeaderElector elector;

  /** Without a limit, since each event stream keeps a thread. */
  private final ExecutorService requests = Executors.newCachedThreadPool();

  private FlagServer(LeaderElector elector) {
    this.elector = elector;
  }

  /** Runs a server until it is told to stop, or can serve no more. */
  public static void main(String[] given) throws Exception {
    Thread.setDefaultUncaughtExceptionHandler(FlagServer::haltIfOutOfMemory);
    // Clients must leave file descriptors for the storage.
    System.getProperties().putIfAbsent("jdk.httpserver.maxConnections", "200");
    RegistrarFlags flags = RegistrarFlags.parse(given, "port");
    int port = flags.get("port", Integer::parseInt);
    InetSocketAddress here = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    HttpServer http = HttpServer.create(here, 0);
    LeaderElector elector =
        flags
            .elector()
            .types(Flag.TYPE)
            .operations(SET)
            .listener(registrar -> System.out.println("leads at http://127.0.0.1:" + port))
            .start();
    AdminServer admin = AdminServer.start(elector, flags.admin(), OptionSpelling.ADMIN_FLAGS);
    System.out.println("admin port at " + admin.address());
    FlagServer server = new FlagServer(elector);
    http.setExecutor(server.requests);
    http.createContext("/", server::answer);
    Runtime.getRuntime().addShutdownHook(new Thread(server::drain, "flags-drain"));
    http.start();
    System.exit(elector.awaitExit());
  }

  /** Keeps the process alive until the running requests have their answers. */
  private void drain() {
    elector.standDown(); // until the term has ended, new requests are served too
    requests.shutdown();
    try {
      if (!requests.awaitTermination(5, TimeUnit.SECONDS)) {
        System.err.println("it stops with requests unanswered");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void haltIfOutOfMemory(Thread thread, Throwable fault) {
    if (fault instanceof OutOfMemoryError) {
      System.err.write(OUT_OF_MEMORY, 0, OUT_OF_MEMORY.length);
      Runtime.getRuntime().halt(1);
    }
    fault.printStackTrace();
  }

  private void answer(HttpExchange request) throws IOException {
    try (request) {
      if (request.getRequestMethod().equals("GET")) {
        if (EVENTS.equals(request.getRequestHeaders().getFirst("Accept"))) {
          push(request);
          return;
        }
        Stream<Flag> flags = elector.copy().registry().all(Flag.TYPE);
        send(
            request,
            OK,
            flags.map(flag -> flag.name() + "=" + flag.value()).collect(joining("\n")));
        return;
      }
      write(request);
    } catch (UnavailableException e) {
      send(request, COME_AGAIN, String.valueOf(e.getMessage()));
    }
  }

  private void write(HttpExchange request) throws IOException {
    Optional<Watch> hold = elector.holdLead(); // a leader that is told to stop finishes this first
    try {
      String value = new String(request.getRequestBody().readAllBytes(), UTF_8);
      Flag flag = new Flag(request.getRequestURI().getPath().substring(1), value);
      Outcome<Flag> outcome = elector.applyAndWait(SET, flag, Duration.ofSeconds(20));
      send(request, outcome instanceof Outcome.Refused<Flag> ? 400 : OK, outcome.toString());
    } catch (RegistrarException e) { // its message says whether this may have taken effect
      send(request, COME_AGAIN, String.valueOf(e.getMessage()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      hold.ifPresent(Watch::close);
    }
  }

  private void push(HttpExchange request) throws IOException {
    request.getResponseHeaders().set("Content-Type", EVENTS);
    request.sendResponseHeaders(OK, 0);
    PrintWriter client = new PrintWriter(request.getResponseBody(), true, UTF_8);
    Watch watch = elector.watch(Flag.TYPE, update -> client.println(event(update)));
    try (watch) {
      while (!client.checkError()) {
        if (requests.isShutdown()) {
          return;
        }
        Thread.sleep(1_000);
        client.println(":"); // only a write shows that the client has gone
      }
      throw new IOException("the client has gone"); // makes the server release the connection
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static String event(Watch.Update<Flag> update) {
    StringBuilder event = new StringBuilder("id: " + update.version() + "\n");
    for (Watch.Change<Flag> change : update.changes()) {
      String value = change.after().map(flag -> "=" + encode(flag.value(), UTF_8)).orElse("");
      event.append("data: " + encode(change.id(), UTF_8) + value + "\n");
    }
    return event.toString();
  }

  private static void send(HttpExchange request, int status, String text) throws IOException {
    byte[] body = (text + "\n").getBytes(UTF_8);
    request.sendResponseHeaders(status, body.length);
    request.getResponseBody().write(body);
  }
}
