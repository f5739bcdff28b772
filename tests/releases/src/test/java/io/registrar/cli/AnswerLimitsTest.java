package io.registrar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.registrar.Progress;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.spi.StorageCatalog;
import io.registrar.testing.TestRegistrar;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/**
 * Every verb waits longer than a master with default settings may take, so that the operator gets
 * the master's reason. The verbs are found in the command, and their limits in its requests.
 */
@Tag("slow")
class AnswerLimitsTest {
  /** The arguments of the verbs that need some, and of the forms that send other requests. */
  private static final Map<String, List<String>> FORMS =
      Map.ofEntries(
          Map.entry("get", List.of("job j1")),
          Map.entry("put", List.of("job j1 WORK/value")),
          Map.entry("delete", List.of("job j1")),
          Map.entry("set-aside", List.of("job j1", "job --unreadable --dry_run")),
          Map.entry("take-back", List.of("job j1")),
          Map.entry(
              "put-back",
              List.of(
                  "WORK/backup --kind=job --save=WORK/saved", "WORK/backup --kind=job --dry_run")),
          Map.entry("watch", List.of("--times=1")),
          Map.entry("logging", List.of("", "debug")),
          Map.entry("member list", List.of("", "--check")),
          Map.entry("member add", List.of("4@127.0.0.1:1")),
          Map.entry("member move", List.of("4@127.0.0.1:1")),
          Map.entry("member promote", List.of("4", "4 --seconds=1", "4 --seconds=3600")),
          Map.entry("member remove", List.of("4", "4 --seconds=1", "4 --seconds=3600")),
          Map.entry("upgrade finish", List.of("", "--seconds=1", "--seconds=3600")),
          Map.entry("snapshot save", List.of("WORK/saved")),
          Map.entry("migrate", List.of("--registry=leveldb --work_dir=WORK/new")));

  private record Request(String method, URI path, Duration limit) {}

  private final List<Request> requests = new CopyOnWriteArrayList<>();
  @TempDir private Path work;
  private HttpServer master;

  @BeforeEach
  void start() throws Exception {
    Files.writeString(work.resolve("value"), "{}");
    try (TestRegistrar empty = TestRegistrar.of()) {
      SnapshotFile.save(empty.registrar().snapshot(), work.resolve("backup"), Progress.NONE);
    }
    master = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    master.createContext(
        "/",
        exchange -> {
          long seconds =
              Long.parseLong(exchange.getRequestHeaders().getFirst("Prefer").replace("wait=", ""));
          requests.add(
              new Request(
                  exchange.getRequestMethod(),
                  exchange.getRequestURI(),
                  Duration.ofSeconds(seconds)));
          exchange.sendResponseHeaders(503, -1);
          exchange.close();
        });
    master.start();
  }

  @AfterEach
  void stop() {
    master.stop(0);
  }

  static Stream<String> commands() {
    return verbs("", RegistrarCommand.with(StorageCatalog.discover()))
        .flatMap(verb -> FORMS.getOrDefault(verb, List.of("")).stream().map(it -> verb + " " + it));
  }

  private static Stream<String> verbs(String name, CommandLine command) {
    if (command.getSubcommands().isEmpty()) {
      return Stream.of(name).filter(it -> command.getCommandSpec().findOption("--master") != null);
    }
    return command.getSubcommands().entrySet().stream()
        .flatMap(it -> verbs((name + " " + it.getKey()).strip(), it.getValue()));
  }

  @ParameterizedTest
  @MethodSource("commands")
  void theMastersLimitIsBelowTheCommands(String command) throws Exception {
    List<String> arguments = new ArrayList<>();
    for (String word : command.strip().split(" ", -1)) {
      arguments.add(word.replace("WORK", work.toString()));
    }
    arguments.add("--master=http://127.0.0.1:" + master.getAddress().getPort());
    StringWriter said = new StringWriter();
    Main.run(new PrintWriter(said), new PrintWriter(said), arguments.toArray(String[]::new));

    int judged = 0;
    for (Request it : requests) {
      if (isReported(command, it.method, it.path.toString())) {
        assertThat(it.limit)
            .as("'%s' waits for %s", command, it)
            .isGreaterThan(MasterLimits.of(it.method, it.path));
        judged++;
      }
    }
    assertThat(judged).as("requests of '%s'; is it in FORMS? %s", command, said).isPositive();
  }

  /** Whether the operator gets the answer to this request, or the verb goes on without it. */
  private static boolean isReported(String command, String method, String path) {
    // A stream that is slow to open is left for a snapshot, whose answer is the one reported.
    boolean stream = path.startsWith("/watch");
    // The list only chooses the words of the result.
    boolean wording = command.startsWith("member remove") && method.equals("GET");
    return !stream && !wording;
  }
}
