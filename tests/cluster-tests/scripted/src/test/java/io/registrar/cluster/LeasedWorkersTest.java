package io.registrar.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.process.Ports;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.tck.fault.ChildJvm;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three processes of the example scheduler lease jobs to 200 workers, through a kill, pauses, a
 * restart of the database and a rolling restart. Five workers die at each of those.
 */
@Tag("long")
class LeasedWorkersTest {
  private static final Duration LONG = Duration.ofSeconds(90);
  private static final int WORKERS = 200;
  private static final int DEATHS = 5;

  @TempDir private Path work;
  private final List<Integer> ports = List.of(FreePorts.next(), FreePorts.next(), FreePorts.next());
  private final ChildJvm[] masters = new ChildJvm[3];
  private final List<LeasingWorker> living = new ArrayList<>();
  private final List<String> requeued = new ArrayList<>();
  private IntFunction<List<String>> storage;
  private int hired;

  private interface Fault {
    void strike() throws Exception;
  }

  @AfterEach
  void end() {
    living.forEach(LeasingWorker::die);
    Stream.of(masters).filter(Objects::nonNull).forEach(ChildJvm::kill);
  }

  @Test
  void onTheLog() throws Exception {
    String members = new Ports().members(3);
    storage =
        i ->
            List.of(
                "registry=replicated_log", "log_members=" + members, "log_replica_id=" + (i + 1));
    throughAllFaults();
  }

  @Test
  void onPostgreSql() throws Exception {
    try (PostgresServer server = PostgresServer.startNew()) {
      String url = server.url(server.createDatabase());
      storage =
          i ->
              List.of(
                  "registry=jdbc",
                  "jdbc_url=" + url,
                  "jdbc_user=" + server.user(),
                  "jdbc_password_file=" + server.passwordFile());
      throughAllFaults();
      survive(
          "a restart of the database",
          () -> {
            server.stop();
            lastFor(7);
            server.resume();
          });
    }
  }

  private void throughAllFaults() throws Exception {
    for (int i = 0; i < masters.length; i++) {
      start(i);
    }
    int leader = leader();
    for (int i = 0; i < WORKERS; i++) {
      assertThat(LeasingWorker.ask(ports.get(leader), "submit make", 30_000)).isPresent();
    }
    hire(WORKERS);
    for (int seconds : List.of(3, 6, 20)) {
      survive("a pause of " + seconds + " s", () -> pause(masters[leader()], seconds));
    }
    survive("a kill", () -> restart(leader(), ChildJvm::kill));
    survive(
        "a rolling restart",
        () -> {
          for (int i = 0; i < masters.length; i++) {
            restart(i, LeasedWorkersTest::terminate);
            awaitRenewals();
          }
        });
  }

  /**
   * The dead workers' jobs come back only after the grace, so each fault meets a leader without.
   */
  private void survive(String what, Fault fault) throws Exception {
    long highest = living.stream().mapToLong(LeasingWorker::token).max().orElseThrow();
    List<LeasingWorker> dying = living.subList(0, DEATHS);
    dying.forEach(LeasingWorker::die);
    dying.forEach(one -> requeued.add(one.job.join()));
    dying.clear();
    fault.strike();
    awaitRenewals();
    await(what).atMost(LONG).until(() -> events().size() >= requeued.size());
    assertThat(living).as(what).map(LeasingWorker::lost).containsOnly("");
    assertThat(events()).as(what).containsExactlyInAnyOrderElementsOf(requeued);
    assertThat(hire(DEATHS)).as(what).allMatch(one -> one.token() > highest);
    assertThat(living).map(LeasingWorker::token).doesNotHaveDuplicates();
    assertThat(living).map(one -> one.job.join()).doesNotHaveDuplicates();
  }

  private void awaitRenewals() {
    long now = System.nanoTime();
    await()
        .atMost(LONG)
        .until(
            () -> living.stream().allMatch(it -> it.hasRenewedSince(now) || !it.lost().isEmpty()));
  }

  private List<LeasingWorker> hire(int count) {
    List<LeasingWorker> all = new ArrayList<>();
    List<Integer> leaderFirst = new ArrayList<>(ports);
    Collections.rotate(leaderFirst, -leader());
    for (int i = 0; i < count; i++) {
      LeasingWorker worker = new LeasingWorker("w" + hired++, leaderFirst);
      new Thread(worker, "worker").start();
      living.add(worker);
      all.add(worker);
      assertThat(worker.job).succeedsWithin(LONG);
    }
    return all;
  }

  /** The jobs that were queued again, once for each time. */
  private List<String> events() {
    String all = LeasingWorker.ask(ports.get(leader()), "events 0", 5_000).orElse("");
    return Pattern.compile("job-\\d+").matcher(all).results().map(MatchResult::group).toList();
  }

  private int leader() {
    return await()
        .atMost(LONG)
        .until(
            () ->
                IntStream.range(0, masters.length)
                    .filter(i -> LeasingWorker.ask(ports.get(i), "renew none 0", 1_000).isPresent())
                    .findFirst(),
            OptionalInt::isPresent)
        .orElseThrow();
  }

  private void start(int index) throws Exception {
    List<String> arguments = new ArrayList<>(storage.apply(index));
    arguments.addAll(List.of("work_dir=" + work.resolve("m" + index), "port=" + ports.get(index)));
    arguments.replaceAll(flag -> "--" + flag);
    Class<?> main = Class.forName("io.registrar.example.scheduler.Main");
    masters[index] = ChildJvm.start(main, Duration.ofMinutes(20), List.of("-Xmx128m"), arguments);
  }

  private void restart(int index, Consumer<ChildJvm> end) throws Exception {
    end.accept(masters[index]);
    start(index);
    await()
        .atMost(LONG)
        .ignoreExceptions()
        .untilAsserted(() -> new Socket("127.0.0.1", ports.get(index)).close());
  }

  private static void terminate(ChildJvm master) {
    ProcessHandle.of(master.pid()).orElseThrow().destroy();
    master.awaitExit();
  }

  private static void pause(ChildJvm master, int seconds) throws Exception {
    master.stop();
    lastFor(seconds);
    master.resume();
  }

  /** The length of a fault, and no synchronisation. */
  private static void lastFor(int seconds) throws InterruptedException {
    TimeUnit.SECONDS.sleep(seconds);
  }
}
