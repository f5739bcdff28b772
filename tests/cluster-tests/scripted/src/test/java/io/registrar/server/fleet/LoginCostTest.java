package io.registrar.server.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.internal.tools.login.DrawnSecret;
import io.registrar.internal.tools.login.MasterAccess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * What logging in costs an agent that registers again: 64 callers of one master that knows twenty
 * thousand agents, in turns with their secrets and without. Nothing is written, so that nothing
 * else hides the price.
 */
@Tag("long")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LoginCostTest {
  private static final int AGENTS = 20_000;
  private static final int CALLERS = 64;
  private static final int TURNS = 24;
  private static final long TURN_NANOS = Duration.ofSeconds(2).toNanos();
  private static final Duration WITHIN = Duration.ofSeconds(60);

  private final Population population = new Population(1);
  @TempDir private Path directory;

  @Test
  void loginCostsUnderTenPercent() throws Exception {
    Path secrets = directory.resolve("secrets");
    try (ChildMaster master =
        ChildMaster.start(
            directory.resolve("work"),
            0,
            "--credentials=" + writeCredentials(secrets),
            "--authenticate_agents=false",
            "--authenticate_http_readonly=false",
            "--authenticate_http_readwrite=false")) {
      MasterAccess access =
          MasterAccess.open(
              List.of(master.address()),
              new MasterAccess.Files(secrets, null, null, null),
              Map.of());
      ExecutorService callers = Executors.newFixedThreadPool(CALLERS);
      try {
        turn(callers, master, access, true); // every caller's agents are there then
        turn(callers, master, access, false);
        long with = 0;
        long without = 0;
        for (int turn = 0; turn < TURNS; turn++) {
          // With, without, without, with: so that neither has the warmer processor.
          boolean loggedIn = turn % 4 == 0 || turn % 4 == 3;
          long answered = turn(callers, master, access, loggedIn);
          with += loggedIn ? answered : 0;
          without += loggedIn ? 0 : answered;
        }
        System.out.printf(
            Locale.ROOT,
            "with secrets %,d requests, without %,d in the same time: %.1f %%%n",
            with,
            without,
            100.0 * with / without);
        assertThat((double) with / without).isGreaterThan(0.9);
      } finally {
        callers.shutdownNow();
      }
    }
  }

  private Path writeCredentials(Path secrets) throws IOException {
    List<String> known = new ArrayList<>();
    List<String> told = new ArrayList<>();
    for (int agent = 0; agent < AGENTS; agent++) {
      String secret = DrawnSecret.draw();
      told.add(population.id(agent) + " " + secret);
      known.add(population.id(agent) + " agent " + DrawnSecret.kept(secret));
    }
    Files.write(secrets, told);
    return Files.write(directory.resolve("credentials"), known);
  }

  /** How many requests were answered in one turn. */
  private long turn(
      ExecutorService callers, ChildMaster master, MasterAccess access, boolean loggedIn)
      throws Exception {
    long end = System.nanoTime() + TURN_NANOS;
    List<Callable<Long>> calls = new ArrayList<>();
    for (int caller = 0; caller < CALLERS; caller++) {
      int agent = caller * (AGENTS / CALLERS);
      calls.add(() -> call(master, access, agent, loggedIn, end));
    }
    long answered = 0;
    for (Future<Long> call : callers.invokeAll(calls)) {
      answered += call.get();
    }
    return answered;
  }

  private long call(ChildMaster master, MasterAccess access, int agent, boolean loggedIn, long end)
      throws IOException {
    String id = population.id(agent);
    byte[] body = population.description(agent, 0).toString().getBytes(StandardCharsets.UTF_8);
    Optional<String> login =
        loggedIn ? access.authorization(master.address(), id) : Optional.empty();
    long answered = 0;
    try (HttpConnection connection =
        HttpConnection.to(master.address(), access.tls(), WITHIN, WITHIN)) {
      while (System.nanoTime() - end < 0) {
        int status = connection.exchange("PUT", "/agents/" + id, login, body).code();
        assertThat(status).isIn(200, 201);
        answered++;
      }
    }
    return answered;
  }
}
