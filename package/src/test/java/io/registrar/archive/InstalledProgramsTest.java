package io.registrar.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The programs themselves, where there is a Java runtime, and little else. */
@Tag("long")
class InstalledProgramsTest {
  private static final List<String> TOOLS =
      List.of(
          "sh",
          "basename",
          "dirname",
          "readlink",
          "ls",
          "cksum",
          "find",
          "mkdir",
          "mv",
          "nice",
          "rm");

  @TempDir private Path directory;

  @Test
  void aFleetRegistersWithAMasterThatIsStartedAgain() throws Exception {
    Path root = ProcessResult.unpack(Files.createDirectory(directory.resolve("with a space")));
    Path tools = Files.createDirectory(directory.resolve("tools"));
    for (String tool : TOOLS) {
      Files.createSymbolicLink(tools.resolve(tool), Path.of("/usr/bin", tool));
    }
    Files.createSymbolicLink(
        tools.resolve("java"), Path.of(System.getProperty("java.home"), "bin", "java"));
    Map<String, String> environment =
        Map.of("PATH", tools.toString(), "HOME", directory.resolve("home").toString());
    String fleet = root.resolve("bin/agent-fleet").toString();
    String file = "--file=" + directory.resolve("fleet.log");

    try (Master master = new Master(environment, root, directory)) {
      ProcessResult ran =
          ProcessResult.of(environment, fleet, "--master=" + master.address, "--agents=100", file);
      assertThat(ran.status()).as(ran.err()).isZero();
      assertThat(master.stop()).isZero();
    }
    awaitClassArchives(directory.resolve("home/.cache/registrar"));
    try (Master master = new Master(environment, root, directory)) {
      ProcessResult ran =
          ProcessResult.of(environment, fleet, "--master=" + master.address, "--check", file);
      assertThat(ran.status()).as(ran.out() + ran.err()).isZero();
    }
  }

  @Test
  void aMasterWhoseHeapIsFullEndsAndNamesTheRemedy() throws Exception {
    Map<String, String> environment =
        Map.of(
            "PATH", "/usr/bin:/bin",
            "JAVA_HOME", System.getProperty("java.home"),
            "REGISTRAR_JAVA_OPTS", "-Xmx4m -XX:+UseSerialGC");
    String master = ProcessResult.unpack(directory).resolve("bin/reference-master").toString();
    ProcessResult ran = ProcessResult.of(environment, master, "--registry=in_memory", "--port=0");
    assertThat(ran.status()).as(ran.out() + ran.err()).isEqualTo(3);
    assertThat(ran.err()).contains("out of memory", "-Xmx");
  }

  /** Those that the first starts have made: the master's and the fleet's. */
  private static void awaitClassArchives(Path cache) throws Exception {
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(5);
    List<String> names;
    do {
      assertThat(System.nanoTime()).isLessThan(deadline);
      TimeUnit.MILLISECONDS.sleep(100);
      try (Stream<Path> files = Files.list(cache)) {
        names = files.map(Path::toString).toList();
      }
    } while (names.size() != 2 || !names.stream().allMatch(name -> name.endsWith(".jsa")));
  }

  /** A master with the sample flags, but for its place and port. */
  private static final class Master implements AutoCloseable {
    private final Process process;
    private final String address;

    Master(Map<String, String> environment, Path root, Path directory) throws Exception {
      ProcessBuilder builder =
          new ProcessBuilder(
                  root.resolve("bin/reference-master").toString(),
                  "--flags_file=" + root.resolve("share/flags/reference-master.flags"),
                  "--work_dir=" + directory.resolve("work"),
                  "--backup_dir=" + directory.resolve("backups"),
                  "--port=0")
              .redirectError(directory.resolve("master.err").toFile());
      builder.environment().clear();
      builder.environment().putAll(environment);
      process = builder.start();
      BufferedReader says = process.inputReader();
      String line = says.readLine();
      assertThat(line).as(Files.readString(directory.resolve("master.err"))).contains("leads at");
      address = line.replaceFirst(".*leads at ([^ ]+) .*", "$1");
    }

    int stop() throws InterruptedException {
      process.destroy();
      assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
      return process.exitValue();
    }

    @Override
    public void close() {
      process.destroyForcibly();
    }
  }
}
