package io.registrar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What needs a process of its own: standard streams, a small heap, and other callers. */
@EnabledOnOs(OS.LINUX)
@Timeout(120)
@Tag("slow")
class ShellCommandTest {
  @TempDir private Path directory;

  @Test
  void aBackupIsRestoredThroughAPipe() throws Exception {
    LevelDbMaster.admits(Files.createDirectory(directory.resolve("old")), "a1");
    assertThat(
            sh(
                0,
                "r snapshot save - --registry=leveldb --work_dir=old | r snapshot restore - --registry_name=registry --registry=leveldb --work_dir=new"))
        .contains("saved 2 records", "restored 2 records");
    assertThat(directory.resolve("-")).doesNotExist();
  }

  @Test
  void anArgumentThatTheLocaleHasGarbledIsRefused() throws Exception {
    assertThat(
            sh(
                2,
                "export LC_ALL=C; r get agent \"$(printf 'caf\\303\\251')\" --registry=in_memory"))
        .contains("set LC_ALL=C.UTF-8");
  }

  @Test
  void aLineOverTheLimitIsRefusedUnderASmallHeap() throws Exception {
    try (OutputStream out =
        new GZIPOutputStream(Files.newOutputStream(directory.resolve("long")))) {
      for (int mebibytes = 0; mebibytes < 129; mebibytes++) {
        out.write(new byte[1 << 20]);
      }
    }
    assertThat(sh(4, "r snapshot verify long")).contains("a line is longer than");
  }

  @Test
  void outputThatIsLostIsAFailureAndRevokesNoSecret() throws Exception {
    assertThat(sh(3, "r --help >/dev/full")).contains("standard output cannot be written");
    Path file = Files.writeString(directory.resolve("logins"), "a agent certificate\n");
    assertThat(sh(3, "r credential --file=logins --replace a >/dev/full"))
        .contains("no credential was added");
    assertThat(file).hasContent("a agent certificate");
  }

  @Test
  void aListStopsQuietlyWhenItsReaderHasEnough() throws Exception {
    LevelDbMaster.admitsMany(Files.createDirectory(directory.resolve("work")), 5_000);
    String list = "r list agent --registry=leveldb --work_dir=work";
    assertThat(sh(0, "{ " + list + "; echo status $? >&2; } | head -1 | cut -c1-2").lines())
        .containsExactlyInAnyOrder("ID", "status 0");
    assertThat(sh(3, list + " >/dev/full")).contains("standard output cannot be written");
  }

  @Test
  void aReadAtAMasterLoadsNoStorageNoTlsAndNoOtherVerb() throws Exception {
    sh(3, "JDK_JAVA_OPTIONS=-Xlog:class+load:loaded r get agent a1 --master=http://127.0.0.1:1");
    assertThat(Files.readString(directory.resolve("loaded")))
        .contains("GetVerb")
        .doesNotContain("LevelDbStorageProvider", "SSLContextImpl", "RestoreVerb", "logback");
  }

  @Test
  void loginsThatAreAddedAtOnceAreAllThere() throws Exception {
    Path file =
        Files.writeString(directory.resolve("logins"), "x agent certificate\n".repeat(50_000));
    sh(0, "for name in a b c; do r credential --file=logins $name & done; wait");
    assertThat(Files.readAllLines(file).size()).isEqualTo(50_003);
    assertThat(directory.toFile().list()).containsExactlyInAnyOrder("logins", "said");
  }

  /** Runs a script in which {@code r} is the command; answers what it printed. */
  private String sh(int status, String script) throws Exception {
    Path said = directory.resolve("said");
    String command =
        "r() { \"$0\" -Xmx64m -XX:TieredStopAtLevel=1 " + Main.class.getName() + " \"$@\"; }; ";
    ProcessBuilder shell =
        new ProcessBuilder(
            "sh", "-c", command + script, System.getProperty("java.home") + "/bin/java");
    shell.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    int ended =
        shell
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(said.toFile())
            .start()
            .waitFor();
    assertThat(ended).as(Files.readString(said)).isEqualTo(status);
    return Files.readString(said);
  }
}
