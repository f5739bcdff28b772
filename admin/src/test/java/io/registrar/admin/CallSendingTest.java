package io.registrar.admin;

import static io.registrar.admin.CallingMasters.LONG;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.registrar.UnreachableException;
import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.net.Requests;
import io.registrar.leader.LeaderElector;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a standby makes of the leader's answers, and of those of a proxy before it. */
class CallSendingTest {
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<String> bodies = new CopyOnWriteArrayList<>();
  private final AtomicReference<Fault> afterNextRun = new AtomicReference<>();
  private volatile int refusal;
  @TempDir private Path work;
  private CallingMasters masters;
  private HttpServer proxy;

  private interface Fault {
    void answer(HttpExchange exchange) throws IOException;
  }

  @BeforeEach
  void open() throws IOException {
    masters = new CallingMasters(work);
    proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    proxy.setExecutor(threads);
    proxy.start();
  }

  @AfterEach
  void close() {
    masters.close();
    proxy.stop(0);
    threads.shutdownNow();
  }

  private EmbeddedMaster leaderBehindProxy() throws IOException {
    int port = FreePorts.next();
    URI target = URI.create("http://127.0.0.1:" + port + "/calls");
    proxy.createContext("/", exchange -> relay(exchange, target));
    return masters.start(
        Map.of("port", "" + port, "advertise_port", "" + proxy.getAddress().getPort()));
  }

  private void relay(HttpExchange exchange, URI target) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    bodies.add(body);
    if (refusal != 0) {
      exchange.getResponseHeaders().add("Location", target.toString());
      answer(exchange, refusal, "refused");
      return;
    }
    var real = Requests.sendAsync("POST", target, body, "Content-Type", "application/json").join();
    Fault fault = body.contains("\"RUN\"") ? afterNextRun.getAndSet(null) : null;
    if (fault == null) {
      answer(exchange, real.statusCode(), real.body());
    } else {
      fault.answer(exchange);
    }
  }

  private static void answer(HttpExchange exchange, int status, String body) throws IOException {
    exchange.sendResponseHeaders(status, 0);
    exchange.getResponseBody().write(body.getBytes(UTF_8));
    exchange.close();
  }

  private void assertRunsOnce(LeaderElector standby, Fault fault) throws Exception {
    int before = masters.runs.get();
    afterNextRun.set(fault);
    assertThat(masters.call(standby, "x", LONG)).isEqualTo("x");
    assertThat(afterNextRun.get()).isNull();
    assertThat(masters.runs).hasValue(before + 1);
  }

  @Test
  void whateverAProxyAnswersAfterTheLeaderHasPerformedACallItIsSettled() throws Exception {
    leaderBehindProxy();
    LeaderElector standby = masters.start(Map.of()).elector;

    for (int status : List.of(307, 400, 403, 404, 409, 413, 429, 502)) {
      assertRunsOnce(standby, exchange -> answer(exchange, status, "no"));
    }
    for (String body : List.of("", "[]", "[null]", "[{}]", "<html>")) {
      assertRunsOnce(standby, exchange -> answer(exchange, 200, body));
    }
    assertRunsOnce(standby, HttpExchange::close);
    assertThat(bodies).filteredOn(it -> it.contains("\"RUN\"")).doesNotHaveDuplicates();
  }

  @Test
  @Tag("slow")
  void aHungAnswerBlocksTheSenderOnlyWhileItsCallerWaits() throws Exception {
    leaderBehindProxy();
    LeaderElector standby = masters.start(Map.of()).elector;

    assertRunsOnce(standby, exchange -> {});
    assertRunsOnce(
        standby,
        exchange -> {
          exchange.sendResponseHeaders(200, 0);
          exchange.getResponseBody().write('[');
          exchange.getResponseBody().flush();
        });
  }

  /** As after a rollback: the standby has a slot, so the call's first request would be its run. */
  @ParameterizedTest
  @Tag("slow")
  @ValueSource(ints = {307, 403, 404})
  void aLeaderWithoutTheRouteGetsNoCallSoNoneIsInDoubt(int status) throws Exception {
    EmbeddedMaster first = masters.start(Map.of());
    LeaderElector second = leaderBehindProxy().elector;
    LeaderElector third =
        masters.start(Map.of("advertise_port", "" + proxy.getAddress().getPort())).elector;
    masters.call(second, "x", LONG);
    masters.call(third, "x", LONG);
    refusal = status;
    first.close();
    await().atMost(LONG).until(() -> second.registrar().or(third::registrar).isPresent());
    LeaderElector standby = second.registrar().isPresent() ? third : second;

    assertThatThrownBy(() -> masters.call(standby, "y", Duration.ofSeconds(3)))
        .isInstanceOf(UnreachableException.class);
    await().atMost(LONG).until(() -> standby.warnings().toString().contains("answers " + status));
    assertThat(bodies).containsOnly("[]");
    assertThat(masters.runs).hasValue(2);
  }

  @Test
  @Tag("slow")
  void largeInputsAndResultsThatNeedEscapingArrive() throws Exception {
    masters.start(Map.of());
    LeaderElector standby = masters.start(Map.of()).elector;
    List<String> texts = List.of("\"".repeat(130_000), "€".repeat(87_000), "😀".repeat(21_000));

    List<Callable<Boolean>> calls =
        IntStream.range(0, 24)
            .mapToObj(i -> texts.get(i % texts.size()))
            .<Callable<Boolean>>map(text -> () -> masters.call(standby, text, LONG).equals(text))
            .toList();
    for (Future<Boolean> arrived : threads.invokeAll(calls)) {
      assertThat(arrived.get()).isTrue();
    }
  }

  @Test
  void callsGoThroughTheNewestOpenPortAndFailDefinitelyWithoutOne() throws Exception {
    leaderBehindProxy();
    LeaderElector standby = masters.elector(masters.put);
    Set<Thread> before = senders();
    AdminServer older = AdminServer.start(standby, Map.of("port", "0"));
    AdminServer.start(standby, Map.of("port", "0")).close();
    assertRunsOnce(standby, HttpExchange::close);

    older.close();

    assertThatThrownBy(() -> masters.call(standby, "y", Duration.ofMillis(500)))
        .isInstanceOf(UnreachableException.class)
        .hasMessageContaining("this master's admin port is closed");
    await().atMost(LONG).until(() -> before.containsAll(senders()));
    AdminServer.start(standby, Map.of("port", "0"));
    assertRunsOnce(standby, HttpExchange::close);
  }

  @Test
  void aCallInFlightIsSettledThroughTheNextPort() throws Exception {
    leaderBehindProxy();
    EmbeddedMaster standby = masters.start(Map.of());
    CompletableFuture<HttpExchange> held = new CompletableFuture<>();
    afterNextRun.set(held::complete);
    Future<String> call = threads.submit(() -> masters.call(standby.elector, "x", LONG));
    HttpExchange exchange = held.get();

    standby.admin.close();
    AdminServer.start(standby.elector, Map.of("port", "0"));
    exchange.close();

    assertThat(call.get()).isEqualTo("x");
    assertThat(masters.runs).hasValue(1);
  }

  @Test
  @Tag("slow")
  void callsGoOnOnceTheLeadersPortWorksAgain() throws Exception {
    refusal = 404;
    leaderBehindProxy();
    LeaderElector standby = masters.start(Map.of()).elector;
    await().atMost(LONG).until(() -> !standby.warnings().isEmpty());

    refusal = 0;

    assertThat(masters.call(standby, "x", LONG)).isEqualTo("x");
    await().atMost(LONG).until(() -> standby.warnings().isEmpty());
  }

  @Test
  void aRefusedConnectionLeavesNoDoubtAndIsNoReasonToWarnYet() throws Exception {
    leaderBehindProxy();
    LeaderElector standby = masters.start(Map.of()).elector;
    proxy.stop(0);

    assertThatThrownBy(() -> masters.call(standby, "y", Duration.ofSeconds(1)))
        .isInstanceOf(UnreachableException.class);
    assertThat(standby.warnings()).isEmpty();
  }

  private static Set<Thread> senders() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(it -> it.getName().startsWith("registrar-calls"))
        .collect(Collectors.toSet());
  }
}
