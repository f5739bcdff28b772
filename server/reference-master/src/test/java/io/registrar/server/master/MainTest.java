package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The program in a process of its own. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class MainTest {
  @TempDir private Path directory;

  @Test
  void aMasterThatIsToldToStopWhileItStartsDoesNotWaitForItsEngine() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Process master =
          start(
              "--registry=zookeeper",
              "--zk=zk://127.0.0.1:" + silent.getLocalPort() + "/registrar",
              "--registry_fetch_timeout=10mins",
              "--work_dir=" + directory.resolve("work"),
              "--port=0");
      try (Socket asked = silent.accept()) {
        assertThat(asked.isConnected()).isTrue();
        master.destroy(); // SIGTERM
        assertThat(master.waitFor(60, TimeUnit.SECONDS)).as("it has ended").isTrue();
        assertThat(master.exitValue()).as(said()).isEqualTo(ExitCode.OK.status());
      } finally {
        master.destroyForcibly();
      }
    }
  }

  @Test
  void onSighupItReadsItsFilesAgainAndGoesOn() throws Exception {
    Path flags = Files.writeString(directory.resolve("flags"), "log_level=warn\n");
    Path credentials = directory.resolve("credentials");
    Keys.ofEachRole(credentials);
    ProcessBuilder builder =
        command(
            "--registry=in_memory",
            "--port=0",
            "--flags_file=" + flags,
            "--credentials=" + credentials);
    builder.environment().putAll(RunningMaster.NO_LOGINS);
    // Under nohup every child inherits that the signal is ignored, and no shell can undo that.
    if (new ProcessBuilder("sh", "-c", "kill -HUP $$").start().waitFor() == 0) {
      builder.command().addAll(0, List.of("env", "--default-signal=HUP"));
    }
    Process master = builder.start();
    try {
      awaitSaid(master, "leads at");
      Files.writeString(flags, "log_level=info\n");
      hangUp(master);
      awaitSaid(master, "SIGHUP: reloading --log_level");
      awaitSaid(master, "reloaded [" + credentials + "]");
      Files.writeString(flags, "log_level=loud\n");
      Files.writeString(credentials, "what is this\n");
      hangUp(master);
      awaitSaid(master, "[" + credentials + "]; keeping the previous content");
      awaitSaid(master, "--log_level is unchanged");
      assertThat(said()).doesNotContain("SIGHUP is ignored");
      assertThat(master.isAlive()).isTrue();
      master.destroy();
      assertThat(master.waitFor(60, TimeUnit.SECONDS)).as("it has ended").isTrue();
      assertThat(master.exitValue()).as(said()).isEqualTo(ExitCode.OK.status());
    } finally {
      master.destroyForcibly();
    }
  }

  @Test
  void underNohupItSaysThatSighupIsIgnored() throws Exception {
    ProcessBuilder builder = command("--registry=in_memory", "--port=0");
    builder.command().add(0, "nohup");
    Process master = builder.start();
    try {
      awaitSaid(master, "SIGHUP is ignored");
    } finally {
      master.destroyForcibly();
    }
  }

  @Test
  void aCrowdOfConnectionsLeavesDescriptorsForTheStorage() throws Exception {
    ProcessBuilder builder =
        command("--registry=replicated_log", "--port=0", "--work_dir=" + directory.resolve("work"));
    builder.command().addAll(0, List.of("sh", "-c", "ulimit -n 512 && exec \"$@\"", "sh"));
    Process master = builder.start();
    List<Socket> crowd = new ArrayList<>();
    try {
      awaitSaid(master, "leads at");
      int port = Integer.parseInt(said().replaceFirst("(?s).*leads at \\S+:(\\d+) .*", "$1"));
      for (int i = 0; i < 600; i++) {
        crowd.add(new Socket(InetAddress.getLoopbackAddress(), port));
      }
      awaitSaid(master, "open files");
      assertThat(said()).contains("further clients wait").doesNotContain("Too many open files");
    } finally {
      master.destroyForcibly();
      for (Socket socket : crowd) {
        socket.close();
      }
    }
  }

  @Test
  void aLogThatNobodyReadsDoesNotKeepItFromLeading() throws Exception {
    ProcessBuilder builder = command("--registry=in_memory", "--port=0");
    // Fills the pipe first; cat then blocks until this test ends.
    builder.command().addAll(0, List.of("sh", "-c", "cat /dev/zero >&2 & exec \"$@\"", "sh"));
    Process master = builder.redirectErrorStream(false).start();
    try {
      awaitSaid(master, "leads at");
    } finally {
      master.destroyForcibly();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @EnabledOnOs(OS.LINUX)
  void linesHaveAPriorityOnlyIfTheJournalIsTheirStream(boolean own) throws Exception {
    Path stream = own ? Files.createFile(directory.resolve("said")) : directory;
    String id =
        Files.getAttribute(stream, "unix:dev") + ":" + Files.getAttribute(stream, "unix:ino");
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      for (String port : List.of("none", Integer.toString(taken.getLocalPort()))) {
        ProcessBuilder builder = command("--registry=in_memory", "--port=" + port);
        builder.environment().put("JOURNAL_STREAM", id);

        assertThat(builder.start().waitFor()).isNotZero();
        assertThat(said().lines()).isNotEmpty().allMatch(line -> line.matches("<\\d>.*") == own);
        assertThat(said().contains("<3>")).isEqualTo(own);
      }
    }
  }

  @Test
  void eachLineOfAStackTraceHasThePriority() {
    assertThat(JournalEncoder.prefixed(4, "failed\n\tat A\n<0>text\n"))
        .isEqualTo("<4>failed\n<4>\tat A\n<4><0>text\n");
  }

  private static void hangUp(Process master) throws Exception {
    String pid = Long.toString(master.pid());
    assertThat(new ProcessBuilder("kill", "-HUP", pid).start().waitFor()).isZero();
  }

  private void awaitSaid(Process master, String text) {
    await().atMost(Duration.ofSeconds(60)).until(() -> said().contains(text) || !master.isAlive());
    assertThat(said()).contains(text);
  }

  private Process start(String... flags) throws Exception {
    return command(flags).start();
  }

  private ProcessBuilder command(String... flags) {
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            // As its script does; otherwise a newer JDK itself writes a warning, past the log.
            "-Dguice_bytecode_gen_option=DISABLED",
            "-Dsun.misc.unsafe.memory.access=allow",
            "-cp",
            System.getProperty("java.class.path"),
            Main.class.getName());
    builder.command().addAll(List.of(flags));
    File said = directory.resolve("said").toFile();
    return builder.redirectErrorStream(true).redirectOutput(said);
  }

  private String said() {
    try {
      return Files.readString(directory.resolve("said"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
