package io.registrar.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.memory.SharedMemory;
import io.registrar.tck.fault.ChildJvm;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Processes whose {@code main} dies while their admin port is open. */
@Tag("slow")
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DaemonTest {
  private static final Duration LIFE = Duration.ofMinutes(3);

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
    try (ChildJvm process = ChildJvm.start(Dies.class, LIFE, work.toString(), "true")) {
      assertThat(process.await("kept alive")).isEqualTo("kept alive by []");
      assertThat(process.awaitExit()).isEqualTo(1);
    }
  }

  @Test
  void byDefaultThePortKeepsItAlive() throws Exception {
    try (ChildJvm process = ChildJvm.start(Dies.class, LIFE, work.toString())) {
      assertThat(process.await("kept alive")).contains("http-");
    }
  }
}
