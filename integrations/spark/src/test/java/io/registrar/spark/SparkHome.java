package io.registrar.spark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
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

  private final Path home;
  private final List<SparkProcess> started = new ArrayList<>();

  SparkHome(Path home) throws IOException {
    this.home = home;
    Path jars = Files.createDirectories(home.resolve("jars"));
    Files.createFile(home.resolve("RELEASE"));
    String all = Files.readString(Path.of("home/target/jars.txt")) + File.pathSeparator + JAR;
    for (String jar : all.split(File.pathSeparator)) {
      Files.createSymbolicLink(jars.resolve(Path.of(jar).getFileName()), Path.of(jar));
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
        logger.deploy.name = org.apache.spark.deploy
        logger.deploy.level = info
        """);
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
                "2.13",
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
