package io.registrar.example.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.net.Requests;
import io.registrar.fixture.net.WriteAtSigterm;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SigtermTest {
  private final int port = FreePorts.next();
  @TempDir private Path directory;

  @Test
  void theLeaderCommitsARunningCommand() throws Exception {
    assertThat(answerAtSigterm(200, "--registry=in_memory"))
        .startsWith("HTTP/1.1 200")
        .contains("version ");
  }

  /** No hold keeps this one alive. */
  @Test
  void aMasterThatDoesNotLeadAnswersARunningCommand() throws Exception {
    String members =
        "--log_members=1@127.0.0.1:" + FreePorts.next() + ",2@127.0.0.1:" + FreePorts.next();
    String work = "--work_dir=" + directory.resolve("work");
    assertThat(
            answerAtSigterm(503, "--registry=replicated_log", "--log_replica_id=1", members, work))
        .contains("this master does not lead");
  }

  private String answerAtSigterm(int statusOnceStarted, String... flags) throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<String> command =
        new ArrayList<>(List.of(java, "-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(Main.class.getName(), "--port=" + port));
    command.addAll(List.of(flags));
    Path log = directory.resolve("log");
    Process scheduler =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      awaitStatus(statusOnceStarted);
      String answer = WriteAtSigterm.answer(scheduler.pid(), port, "/", "submit ");
      assertThat(scheduler.onExit().get(1, TimeUnit.MINUTES).exitValue()).isEqualTo(143);
      assertThat(log).content().doesNotContain("requests unanswered");
      return answer;
    } finally {
      scheduler.destroyForcibly();
    }
  }

  private void awaitStatus(int status) {
    long began = System.nanoTime();
    while (!Requests.sendAsync("PUT", URI.create("http://127.0.0.1:" + port), "jobs")
        .handle((answer, notListening) -> answer != null && answer.statusCode() == status)
        .join()) {
      assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofMinutes(1));
      LockSupport.parkNanos(50_000_000);
    }
  }
}
