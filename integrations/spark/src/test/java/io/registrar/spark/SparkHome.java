package io.registrar.spark;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.process.Command;
import io.registrar.fixture.process.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
  private final List<Program> started = new ArrayList<>();

  /**
   * @param flags for the JVMs that {@link #start} starts
   */
  SparkHome(Path home, SparkBuild build, String... flags) throws IOException {
    this.home = home;
    this.build = build;
    this.flags = List.of(flags);
    Path jars = Files.createDirectories(home.resolve("jars"));
    Files.createDirectories(home.resolve("tmp"));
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
  Program master(String name, int port, String settings) {
    Path file = home.resolve(name + ".conf");
    try {
      Files.writeString(file, "spark.master.rest.enabled false\n" + settings);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return start(
        name, "master.Master", "--port", port, "--webui-port", 0, "--properties-file", file);
  }

  /** Starts a class of {@code org.apache.spark.deploy}. */
  Program start(String name, String main, Object... arguments) {
    String java = System.getProperty("java.home");
    List<String> command = new ArrayList<>(List.of(java + "/bin/java", "-Xmx256m"));
    command.addAll(List.of(SMALL.split(" ")));
    command.addAll(flags);
    command.addAll(List.of(JavaModuleOptions.defaultModuleOptionArray()));
    command.add("-Djava.io.tmpdir=" + home.resolve("tmp"));
    command.addAll(List.of("-cp", "conf:jars/*", "org.apache.spark.deploy." + main));
    List.of(arguments).forEach(argument -> command.add(argument.toString()));
    List<String> environment =
        List.of(
            "env",
            "JAVA_HOME=" + java,
            "SPARK_HOME=" + home,
            "SPARK_SCALA_VERSION=" + build.scala,
            "SPARK_LOCAL_DIRS=" + home.resolve("tmp"),
            "SPARK_LOCAL_IP=127.0.0.1",
            "SPARK_LOCAL_HOSTNAME=127.0.0.1");
    started.add(new Program(name, Command.of(command).by(environment).in(home)));
    return started.get(started.size() - 1);
  }

  @Override
  public void close() throws IOException {
    started.forEach(Program::close);
    try (Stream<Path> jars = Files.list(home.resolve("jars"))) {
      for (Path jar : jars.toList()) {
        Files.delete(jar); // JUnit would warn of each link
      }
    }
  }
}
