package io.registrar.kubernetes;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/** The three nodes of {@code cluster.sh}, and a terminal that reaches them. */
final class Cluster implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofMinutes(6);

  private static final Path SCRIPTS = Path.of("src/test/sh").toAbsolutePath();
  private static final Path LOGS = Path.of("target/cluster").toAbsolutePath();
  private static final Path TOOLS =
      Path.of(System.getProperty("user.home"), ".cache", "registrar-kubernetes");

  private final Path directory;
  private final Process namespaces;

  /** Builds the images and begins to start the cluster, or aborts the test if it cannot here. */
  Cluster(Path directory, Path archive) throws IOException, InterruptedException {
    this.directory = directory;
    assumeTrue(succeeds("unshare --net --mount --pid --fork true"), "only root can run a cluster");
    assumeTrue(
        succeeds("for p in buildah crun ip iptables openssl; do command -v $p || exit; done"),
        "install buildah, crun, iproute2, iptables and openssl");
    assumeTrue(
        succeeds("[ -d \"$TOOLS/debian\" ] || { command -v micromamba && command -v apt-get; }"),
        "install micromamba, with which tools.sh fetches Kubernetes; it also needs Debian's apt-get");
    finish(program("sh", "-c", "rm -rf \"$0\"; mkdir -p \"$0\"; ln -s \"$0\" logs", LOGS + ""));
    finish(program("bash", SCRIPTS + "/tools.sh", TOOLS.toString()));
    finish(program("bash", SCRIPTS + "/image.sh", archive.toString(), "."));
    String start = "exec unshare --net --mount --pid --kill-child --mount-proc \"$@\"";
    namespaces =
        program(
                "sh",
                "-c",
                start,
                "sh",
                SCRIPTS + "/cluster.sh",
                TOOLS + "",
                directory + "/pause.tar")
            .redirectOutput(LOGS.resolve("cluster.log").toFile())
            .start();
  }

  void awaitNodes() {
    await("three ready nodes; see " + LOGS)
        .atMost(PATIENCE)
        .failFast("cluster.sh has ended; see " + LOGS, () -> !namespaces.isAlive())
        .until(() -> Files.exists(directory.resolve("ready")));
  }

  /** Types shell commands, each of which must succeed, and returns what they printed. */
  String type(String commands) throws IOException, InterruptedException {
    String target = "--target=" + namespaces.children().findFirst().orElseThrow().pid();
    String terminal = SCRIPTS + "/terminal.sh";
    return finish(
        program(
            "nsenter", target, "--net", "--mount", "--pid", terminal, directory + "", commands));
  }

  /** The archive as it was unpacked for the image, which is the terminal's directory. */
  Path archive() {
    return directory.resolve("archive");
  }

  private String finish(ProcessBuilder program) throws IOException, InterruptedException {
    Path output = directory.resolve("output");
    String what = String.join(" ", program.command());
    Process process = program.redirectOutput(output.toFile()).start();
    process.getOutputStream().close();
    boolean ended = process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    String said = Files.readString(output);
    String entry = Instant.now() + " " + what + "\n" + said + "\n";
    Files.writeString(LOGS.resolve("terminal.log"), entry, CREATE, APPEND);
    assertThat(ended && process.exitValue() == 0).as("success of %s%n%s", what, said).isTrue();
    return said.strip();
  }

  private boolean succeeds(String line) throws IOException, InterruptedException {
    return program("sh", "-c", line).start().waitFor() == 0;
  }

  private ProcessBuilder program(String... command) {
    ProcessBuilder program = new ProcessBuilder(command).directory(directory.toFile());
    program.environment().put("TOOLS", TOOLS.toString());
    program.environment().put("JAVA_HOME", System.getProperty("java.home"));
    return program.redirectErrorStream(true);
  }

  /** With the first process of a namespace, the kernel ends all others, and drops their mounts. */
  @Override
  public void close() {
    namespaces.children().forEach(ProcessHandle::destroyForcibly);
    await("the end of the cluster").atMost(PATIENCE).until(() -> !namespaces.isAlive());
  }
}
