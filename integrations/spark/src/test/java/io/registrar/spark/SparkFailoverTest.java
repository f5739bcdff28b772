package io.registrar.spark;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.process.GrowingFile;
import io.registrar.fixture.process.Ports;
import io.registrar.fixture.process.Program;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.fixture.zookeeper.Quorum;
import io.registrar.tck.fault.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.apache.spark.launcher.JavaModuleOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Spark's own processes, whose leading master is killed or stopped while applications compute. */
@Tag("packaged")
@Tag("release")
class SparkFailoverTest {
  /**
   * @param blows how many of each signal
   * @param thorough whether there are two workers and a second application, in cluster mode, writes
   *     are timed, and the JVMs verify their classes
   */
  private record Series(String name, SparkBuild build, int blows, boolean thorough) {
    static Series full(String name, int blows) {
      int given = Integer.getInteger("spark.blows." + name, blows);
      return new Series(name, SparkBuild.NEWEST, given, true);
    }

    int workers() {
      return thorough ? 2 : 1;
    }
  }

  private static final String ADMIN = "spark.registrar.admin.port 0\n";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  private final List<Path> jobFiles = new ArrayList<>();
  private final Map<String, List<Long>> millis = new TreeMap<>();
  private final List<String> deposedWrites = new ArrayList<>();

  @ParameterizedTest
  @EnumSource(names = {"NEWEST", "V3_5_SCALA_2_12"})
  void applicationOutlivesAKilledAndAStoppedLeader(SparkBuild build) throws Exception {
    runFenced(new Series("short", build, 1, false), log(""));
  }

  @ParameterizedTest
  @EnumSource(names = "NEWEST", mode = EnumSource.Mode.EXCLUDE)
  @Tag("long")
  void seriesOnOlderSpark(SparkBuild build) throws Exception {
    runFenced(new Series("older", build, 1, true), log(ADMIN));
  }

  @Test
  @Tag("long")
  void seriesOnTheLog() throws Exception {
    runFenced(Series.full("log", 10), log(ADMIN));
  }

  @Test
  @Tag("long")
  void seriesOnPostgreSql() throws Exception {
    PostgresServer server = PostgresServer.shared();
    String settings =
        option("jdbc_url", server.url(server.createDatabase()))
            + option("jdbc_user", PostgresServer.USER)
            + option("jdbc_password_file", server.passwordFile());
    runFenced(Series.full("jdbc", 3), place -> storage("jdbc", place) + ADMIN + settings);
  }

  /** Spark 4.0 brings older versions of Curator and of ZooKeeper's client than we ship. */
  @Test
  @Tag("long")
  void seriesOnZooKeeperWithTheClientOfSpark40() throws Exception {
    try (Quorum quorum = Quorum.start(40)) {
      String settings = option("zk", "zk://" + quorum.addresses() + "/spark");
      runFenced(
          new Series("zookeeper", SparkBuild.V4_0, 1, false),
          place -> storage("zookeeper", place) + settings);
    }
  }

  /** For comparison. Its servers end a session after 10 seconds; Spark asks for 60. */
  @Test
  @Tag("long")
  void seriesInSparksZooKeeperMode() throws Exception {
    try (Quorum quorum = Quorum.start(40)) {
      run(Series.full("spark", 3), place -> "spark.deploy.zookeeper.url " + quorum.addresses());
    }
  }

  private IntFunction<String> log(String more) {
    String members = new Ports().members(3);
    return place ->
        storage("replicated_log", place)
            + more
            + option("log_members", members)
            + option("log_election_timeout", "3secs")
            + option("log_replica_id", place + 1);
  }

  private static String storage(String name, int place) {
    return "spark.registrar.storage "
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
    String[] flags = series.thorough() ? new String[0] : new String[] {SparkHome.UNVERIFIED};
    try (SparkHome home = new SparkHome(directory, series.build(), flags)) {
      SparkMasters masters = new SparkMasters(home, settings);
      Program first = masters.settle();
      if (series.thorough()) {
        first.send("time");
        System.out.println(series + ": persist " + first.await("probe time: "));
      }
      for (int i = 0; i < series.workers(); i++) {
        Object[] arguments = {"-c", 3, "-m", "2g", "--webui-port", 0, masters.url()};
        home.start("worker", "worker.Worker", arguments);
      }
      Program application = submit(home, masters, "client", series.workers());
      if (series.thorough()) {
        Deadline.after(SparkMasters.PATIENCE).await("a job ends", () -> jobs(jobFiles.get(0)) > 0);
        submit(home, masters, "cluster", 1);
      }
      awaitMoreJobs();
      for (int blow = 0; blow < series.blows(); blow++) {
        failOver(masters, "KILL");
        failOver(masters, "STOP");
      }
      finish(series, application);
      System.out.println(series + ": restarts " + masters.restarts());
      System.out.println("  jobs " + jobFiles.stream().map(SparkFailoverTest::jobs).toList());
      millis.forEach((what, all) -> System.out.println("  " + what + ", ms " + all));
      deposedWrites.forEach(outcome -> System.out.println("  deposed write " + outcome));
    }
  }

  private Program submit(SparkHome home, SparkMasters masters, String mode, int executors)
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
                // A worker of Spark 3.5 does not open the JDK's modules for a driver.
                "spark.driver.extraJavaOptions "
                    + SparkHome.SMALL
                    + " "
                    + JavaModuleOptions.defaultModuleOptions(),
                "spark.executor.extraJavaOptions " + SparkHome.SMALL + " " + SparkHome.UNVERIFIED));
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
    Program old = masters.settle();
    old.send("hold");
    old.await("probe holds");
    long begun = System.nanoTime();
    if (signal.equals("KILL")) {
      old.kill();
    } else {
      old.pause();
    }
    Program next = masters.awaitSuccessor(old);
    note(signal + " until elected", begun);
    next.await("Recovery complete");
    note(signal + " until recovered", begun);
    assertThat(next.after("Trying to recover app")).hasSameSizeAs(jobFiles);
    if (signal.equals("STOP")) {
      old.send("write");
      old.resume();
      deposedWrites.add(old.await("probe write: "));
    }
    assertThat(old.awaitExit()).isEqualTo(signal.equals("STOP") ? 0 : 137);
    awaitMoreJobs();
  }

  private void finish(Series series, Program application) throws IOException {
    List<String> launched;
    try (Stream<Path> logs = Files.walk(directory.resolve("work"), 3)) {
      launched = logs.filter(it -> it.endsWith("stderr")).map(Path::toString).toList();
    }
    assertThat(launched)
        .as("executors and drivers, of which none was started again")
        .hasSize(series.workers() + (series.thorough() ? 2 : 0));
    Files.createFile(directory.resolve("finish"));
    assertThat(application.awaitExit()).isZero();
    for (Path file : jobFiles) {
      Deadline.after(SparkMasters.PATIENCE)
          .await(file + " ends", () -> !new GrowingFile(file).after("finished").isEmpty());
      assertThat(new GrowingFile(file).after("sum ")).containsOnly("10");
    }
  }

  private void note(String what, long begun) {
    millis
        .computeIfAbsent(what, it -> new ArrayList<>())
        .add((System.nanoTime() - begun) / 1_000_000);
  }

  private static int jobs(Path file) {
    return new GrowingFile(file).after("sum ").size();
  }

  private void awaitMoreJobs() {
    for (Path file : jobFiles) {
      int before = jobs(file);
      Deadline.after(SparkMasters.PATIENCE).await(file + " grows", () -> jobs(file) > before);
    }
  }
}
