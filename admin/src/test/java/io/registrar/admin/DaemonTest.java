package io.registrar.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.memory.SharedMemory;
import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Processes whose {@code main} dies while their admin port is open. */
@Tag("slow")
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DaemonTest {
  @TempDir private Path work;

  static final class Dies {
    public static void main(String[] given) throws Exception {
      Map<String, String> options =
          given.length == 1
              ? Map.of()
              : Map.of(
                  "daemon", given[1], "backup_dir", given[0], "audit_file", given[0] + "/audit");
      Path own = Path.of(given[0], "master");
      EmbeddedMaster master =
          new EmbeddedMaster(EmbeddedMaster.on(new SharedMemory(), own), options).awaitLeads();
      master.admin.address().resolve("/watch").toURL().openStream().read(); // stays open
      List<Thread> keeping =
          Thread.getAllStackTraces().keySet().stream()
              .filter(it -> !it.isDaemon() && !it.equals(Thread.currentThread()))
              .toList();
      System.out.println("kept alive by " + keeping);
      throw new IllegalStateException("main dies");
    }
  }

  @Test
  void withDaemonThreadsTheProcessEnds() throws Exception {
    Process process = start(work.toString(), "true");
    try {
      assertThat(report(process)).isEqualTo("kept alive by []");
      assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
      assertThat(process.exitValue()).isEqualTo(1);
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  @Test
  void byDefaultThePortKeepsItAlive() throws Exception {
    Process process = start(work.toString());
    try {
      assertThat(report(process)).contains("http-");
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  private static Process start(String... arguments) throws Exception {
    ProcessBuilder java =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            Dies.class.getName());
    java.command().addAll(List.of(arguments));
    return java.redirectErrorStream(true).start();
  }

  private static String report(Process process) {
    BufferedReader said = process.inputReader(UTF_8);
    return said.lines()
        .filter(line -> line.startsWith("kept alive") || line.startsWith("Exception in"))
        .findFirst()
        .orElseThrow();
  }
}
