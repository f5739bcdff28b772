package io.registrar.spark;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.jdbc.PostgresServer;
import io.registrar.tck.fault.Deadline;
import io.registrar.zookeeper.Quorum;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Spark's own processes, whose leading master is killed or stopped while applications compute. */
@Tag("packaged")
class SparkFailoverTest {
  /**
   * @param blows how many of each signal
   * @param supervised whether a second application runs, in cluster mode
   */
  private record Series(String name, int blows, int workers, boolean supervised) {
    static Series full(String name, int blows) {
      return new Series(name, Integer.getInteger("spark.blows." + name, blows), 2, true);
    }
  }

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  private final List<Path> jobFiles = new ArrayList<>();
  private final Map<String, List<Long>> millis = new TreeMap<>();
  private final List<String> deposedWrites = new ArrayList<>();

  @Test
  void applicationOutlivesAKilledAndAStoppedLeader() throws Exception {
    runFenced(new Series("short", 1, 1, false), log());
  }

  @Test
  @Tag("full")
  void seriesOnTheLog() throws Exception {
    runFenced(Series.full("log", 10), log());
  }

  @Test
  @Tag("full")
  void seriesOnPostgreSql() throws Exception {
    PostgresServer server = PostgresServer.shared();
    String settings =
        option("jdbc_url", server.url(server.createDatabase()))
            + option("jdbc_user", PostgresServer.USER)
            + option("jdbc_password_file", server.passwordFile());
    runFenced(Series.full("jdbc", 3), place -> storage("jdbc", place) + settings);
  }

  /** For comparison. Its servers end a session after 10 seconds; Spark asks for 60. */
  @Test
  @Tag("full")
  void seriesInSparksZooKeeperMode() throws Exception {
    try (Quorum quorum = Quorum.start(40)) {
      run(Series.full("spark", 3), place -> "spark.deploy.zookeeper.url " + quorum.addresses());
    }
  }

  private IntFunction<String> log() {
    List<Integer> ports = SparkMasters.freePorts(3);
    String members =
        String.join(
            ",", Stream.of(0, 1, 2).map(it -> (it + 1) + "@127.0.0.1:" + ports.get(it)).toList());
    return place ->
        storage("replicated_log", place)
            + option("log_members", members)
            + option("log_election_timeout", "3secs")
            + option("log_replica_id", place + 1);
  }

  private static String storage(String name, int place) {
    return "spark.registrar.admin.port 0\nspark.registrar.storage "
        + name
        + ("\nspark.registrar.work_dir registry" + place + "\n");
  }

  private static String option(String name, Object value) {
    return "spark.registrar.options." + name + " " + value + "\n";
  }

  private void runFenced(Series series, IntFunction<String> settings) throws Exception {
    run(series, settings);
    assertThat(deposedWrites).hasSize(series.blows()).allMatch(it -> it.startsWith("refused"));
  }

  private void run(Series series, IntFunction<String> settings) throws Exception {
    try (SparkHome home = new SparkHome(directory)) {
      SparkMasters masters = new SparkMasters(home, settings);
      SparkProcess first = masters.settle();
      first.send("time");
      String persist = first.await("probe time: ");
      for (int i = 0; i < series.workers(); i++) {
        Object[] arguments = {"-c", 3, "-m", "2g", "--webui-port", 0, masters.url()};
        home.start("worker", "worker.Worker", arguments);
      }
      SparkProcess application = submit(home, masters, "client", series.workers());
      if (series.supervised()) {
        Deadline.after(SparkProcess.PATIENCE).await("a job ends", () -> jobs(jobFiles.get(0)) > 0);
        submit(home, masters, "cluster", 1);
      }
      awaitMoreJobs();
      for (int blow = 0; blow < series.blows(); blow++) {
        failOver(masters, "KILL");
        failOver(masters, "STOP");
      }
      finish(series, application);
      System.out.println(series + ": persist " + persist + "; restarts " + masters.restarts());
      System.out.println("  jobs " + jobFiles.stream().map(SparkFailoverTest::jobs).toList());
      millis.forEach((what, all) -> System.out.println("  " + what + ", ms " + all));
      deposedWrites.forEach(outcome -> System.out.println("  deposed write " + outcome));
    }
  }

  private SparkProcess submit(SparkHome home, SparkMasters masters, String mode, int executors)
      throws IOException {
    Path jobs = directory.resolve(mode + ".jobs");
    jobFiles.add(jobs);
    Path settings =
        Files.write(
            directory.resolve(mode + ".conf"),
            List.of(
                "spark.master " + masters.url(),
                "spark.submit.deployMode " + mode,
                "spark.master.rest.enabled false",
                "spark.ui.enabled false",
                "spark.cores.max " + executors,
                "spark.executor.cores 1",
                "spark.testing.reservedMemory 0",
                "spark.driver.memory 256m",
                "spark.executor.memory 256m",
                "spark.driver.extraJavaOptions " + SparkHome.SMALL,
                "spark.executor.extraJavaOptions " + SparkHome.SMALL));
    Object[] arguments = {
      "--supervise",
      "--properties-file",
      settings,
      "--class",
      SummingApplication.class.getName(),
      home.testJar(),
      jobs,
      directory.resolve("finish")
    };
    return home.start(mode, "SparkSubmit", arguments);
  }

  private void failOver(SparkMasters masters, String signal) throws Exception {
    SparkProcess old = masters.settle();
    old.send("hold");
    old.await("probe holds");
    long begun = System.nanoTime();
    old.signal(signal);
    SparkProcess next = masters.awaitSuccessor(old);
    note(signal + " until elected", begun);
    next.await("Recovery complete");
    note(signal + " until recovered", begun);
    assertThat(SparkProcess.after(next.log(), "Trying to recover app")).hasSameSizeAs(jobFiles);
    if (signal.equals("STOP")) {
      old.send("write");
      old.signal("CONT");
      deposedWrites.add(old.await("probe write: "));
    }
    assertThat(old.awaitExit()).isEqualTo(signal.equals("STOP") ? 0 : 137);
    awaitMoreJobs();
  }

  private void finish(Series series, SparkProcess application) throws IOException {
    List<String> launched;
    try (Stream<Path> logs = Files.walk(directory.resolve("work"), 3)) {
      launched = logs.filter(it -> it.endsWith("stderr")).map(Path::toString).toList();
    }
    assertThat(launched)
        .as("executors and drivers, of which none was started again")
        .hasSize(series.workers() + (series.supervised() ? 2 : 0));
    Files.createFile(directory.resolve("finish"));
    assertThat(application.awaitExit()).isZero();
    for (Path file : jobFiles) {
      Deadline.after(SparkProcess.PATIENCE)
          .await(file + " ends", () -> !SparkProcess.after(file, "finished").isEmpty());
      assertThat(SparkProcess.after(file, "sum ")).containsOnly("10");
    }
  }

  private void note(String what, long begun) {
    millis
        .computeIfAbsent(what, it -> new ArrayList<>())
        .add((System.nanoTime() - begun) / 1_000_000);
  }

  private static int jobs(Path file) {
    return SparkProcess.after(file, "sum ").size();
  }

  private void awaitMoreJobs() {
    for (Path file : jobFiles) {
      int before = jobs(file);
      Deadline.after(SparkProcess.PATIENCE).await(file + " grows", () -> jobs(file) > before);
    }
  }
}
