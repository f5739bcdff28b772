package io.registrar.spark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.apache.spark.launcher.JavaModuleOptions;

/** An installation of Spark on loopback, with our jar in {@code jars/}, and what runs from it. */
final class SparkHome implements AutoCloseable {
  static final Path JAR = Path.of(System.getProperty("registrar.spark.jar"));
  static final String SMALL = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData";

  /** Starts Spark faster. */
  static final String UNVERIFIED = "-Xverify:none";

  private final Path home;
  private final SparkBuild build;
  private final List<String> flags;
  private final List<SparkProcess> started = new ArrayList<>();

  /**
   * @param flags for the JVMs that {@link #start} starts
   */
  SparkHome(Path home, SparkBuild build, String... flags) throws IOException {
    this.home = home;
    this.build = build;
    this.flags = List.of(flags);
    Path jars = Files.createDirectories(home.resolve("jars"));
    Files.createFile(home.resolve("RELEASE"));
    install(JAR);
    for (Path jar : build.jars()) {
      install(jar);
    }
    String[] pack = {"cf", testJar().toString(), "-C", "target/test-classes", "io"};
    assertThat(ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, pack))
        .isZero();
    Files.writeString(
        Files.createDirectory(home.resolve("conf")).resolve("log4j2.properties"),
        """
        rootLogger = info, console
        appender.console.type = Console
        appender.console.name = console
        appender.console.layout.type = PatternLayout
        appender.console.layout.pattern = %d{HH:mm:ss.SSS} %p %c{1}: %m%n
        logger.quiet.name = org.apache.spark
        logger.quiet.level = warn
        logger.jetty.name = org.sparkproject
        logger.jetty.level = warn
        logger.deploy.name = org.apache.spark.deploy
        logger.deploy.level = info
        """);
  }

  void install(Path jar) throws IOException {
    Files.createSymbolicLink(home.resolve("jars").resolve(jar.getFileName()), jar);
  }

  Path testJar() {
    return home.resolve("jars/tests.jar");
  }

  /** Starts a master that reads these lines as its {@code spark-defaults.conf}. */
  SparkProcess master(String name, int port, String settings) throws IOException {
    Path file = home.resolve(name + ".conf");
    Files.writeString(file, "spark.master.rest.enabled false\n" + settings);
    return start(
        name, "master.Master", "--port", port, "--webui-port", 0, "--properties-file", file);
  }

  /** Starts a class of {@code org.apache.spark.deploy}. */
  SparkProcess start(String name, String main, Object... arguments) throws IOException {
    String java = System.getProperty("java.home");
    List<String> command = new ArrayList<>(List.of(java + "/bin/java", "-Xmx256m"));
    command.addAll(List.of(SMALL.split(" ")));
    command.addAll(flags);
    command.addAll(List.of(JavaModuleOptions.defaultModuleOptionArray()));
    command.add("-Djava.io.tmpdir=" + Files.createDirectories(home.resolve("tmp")));
    command.addAll(List.of("-cp", "conf:jars/*", "org.apache.spark.deploy." + main));
    List.of(arguments).forEach(argument -> command.add(argument.toString()));
    Path log = home.resolve(started.size() + "-" + name + ".log");
    ProcessBuilder builder = new ProcessBuilder(command).directory(home.toFile());
    builder
        .environment()
        .putAll(
            Map.of(
                "JAVA_HOME",
                java,
                "SPARK_HOME",
                home.toString(),
                "SPARK_SCALA_VERSION",
                build.scala,
                "SPARK_LOCAL_DIRS",
                home.resolve("tmp").toString(),
                "SPARK_LOCAL_IP",
                "127.0.0.1",
                "SPARK_LOCAL_HOSTNAME",
                "127.0.0.1"));
    Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    started.add(new SparkProcess(process, log));
    return started.get(started.size() - 1);
  }

  @Override
  public void close() throws IOException {
    started.forEach(SparkProcess::kill);
    try (Stream<Path> jars = Files.list(home.resolve("jars"))) {
      for (Path jar : jars.toList()) {
        Files.delete(jar); // JUnit would warn of each link
      }
    }
  }
}
