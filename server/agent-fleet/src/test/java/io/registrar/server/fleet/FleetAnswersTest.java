package io.registrar.server.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.registrar.internal.tools.login.MasterAccess;
import io.registrar.server.fleet.AgentStatus.Presence;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a fleet, and a later reader of its journal, believe of an agent after each answer. */
class FleetAnswersTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  private final Queue<Runnable> requests = new ArrayDeque<>();
  private final ExpectedStates expected = new ExpectedStates();
  @TempDir private Path directory;
  private HttpServer master;

  @AfterEach
  void stop() {
    master.stop(0);
  }

  @ParameterizedTest
  @CsvSource({
    "201,  false, true,  false",
    "503,  true,  false, true",
    "307,  true,  false, true",
    "500,  true,  true,  true",
    "none, true,  true,  true",
    "half, true,  true,  true"
  })
  void onlyACertainAnswerRulesAStateOut(
      String answer, boolean mayBeAbsent, boolean mayBeThere, boolean repeats) throws IOException {
    master = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    master.createContext("/", exchange -> answer(exchange, answer));
    master.start();
    List<URI> at = List.of(URI.create("http://127.0.0.1:" + master.getAddress().getPort()));
    MasterAccess access = MasterAccess.open(at, MasterAccess.Files.NONE, Map.of());
    Path file = directory.resolve("fleet.log");
    try (AgentClient client = new AgentClient(at, access, new Population(1), requests::add);
        FleetJournal journal = FleetJournal.append(file, 1, expected)) {
      Fleet fleet =
          new Fleet(
              new FleetPlan(1, 1, 0, LONG, LONG), client, journal, expected, new Churn(1, 1, 0));
      fleet.resume();
      requests.remove().run();

      assertThat(requests).as("it waits for the master before it repeats").isEmpty();
      assertThat(fleet.counters().broken()).isEmpty();
      for (ExpectedStates view : List.of(expected, replayed(file))) {
        List<Presence> possible =
            view.account(0).possible().stream().map(AgentStatus::presence).toList();
        assertThat(possible.contains(Presence.ABSENT)).isEqualTo(mayBeAbsent);
        assertThat(possible.contains(Presence.REGISTERED)).isEqualTo(mayBeThere);
      }
      fleet.resume();
      assertThat(requests).hasSize(repeats ? 1 : 0);
    }
  }

  private static ExpectedStates replayed(Path file) throws IOException {
    ExpectedStates states = new ExpectedStates();
    try (FileChannel channel = FileChannel.open(file)) {
      JournalReader.of(channel).replay(states);
    }
    return states;
  }

  private static void answer(HttpExchange exchange, String answer) throws IOException {
    try (exchange) {
      exchange.getRequestBody().readAllBytes();
      if (!answer.equals("none")) {
        boolean half = answer.equals("half");
        exchange.sendResponseHeaders(half ? 201 : Integer.parseInt(answer), half ? 2 : 1);
        exchange.getResponseBody().write('x');
        exchange.getResponseBody().flush();
      }
    }
  }
}
