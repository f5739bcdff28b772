package io.registrar.admin;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Principal;
import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who may read the files that hold records. */
@DisabledOnOs(OS.WINDOWS)
@Tag("slow")
class FileModesTest {
  @TempDir private Path work;

  @ParameterizedTest
  @ValueSource(strings = {"replicated_log", "leveldb"})
  void onlyTheOwnerReachesNewFilesWithRecords(String storage) throws Exception {
    run(storage);

    try (Stream<Path> all = Files.walk(work)) {
      List<Path> holding = all.filter(Files::isRegularFile).filter(this::holdsRecords).toList();
      assertThat(holding).hasSizeGreaterThanOrEqualTo(4).allMatch(this::isClosed);
    }
  }

  @Test
  void anOperatorsFileKeepsItsMode() throws Exception {
    Path audit = Files.createFile(work.resolve("audit"));
    Files.setPosixFilePermissions(audit, PosixFilePermissions.fromString("rw-r-----"));
    Path mark = Files.createFile(work.resolve(".audit.last"));
    Files.setPosixFilePermissions(mark, PosixFilePermissions.fromString("rw-r--r--"));

    run("in_memory");

    assertThat(mode(audit)).isEqualTo("rw-r-----");
    await().until(() -> mode(mark).equals("rw-------"));
  }

  private void run(String storage) throws Exception {
    Map<String, String> options =
        Map.of(
            "audit_file", work.resolve("audit").toString(),
            "backup_dir", work.resolve("backups").toString());
    ElectorBuilder elector = LeaderElector.on(storage, work.resolve("master"), Map.of());
    try (EmbeddedMaster master = new EmbeddedMaster(elector, options).awaitLeads()) {
      master
          .elector
          .registrar()
          .orElseThrow()
          .applyAndWait(
              edit -> {
                edit.put(EmbeddedMaster.SECRETS, new EmbeddedMaster.Note("key", "hunter2"));
                edit.audit("set", EmbeddedMaster.SECRETS, "key", "to hunter2");
                return "";
              },
              Principal.MASTER)
          .result();
      await()
          .atMost(Duration.ofMinutes(1))
          .ignoreExceptions()
          .until(
              () ->
                  holdsRecords(work.resolve(".audit.last"))
                      && master.json("/status").at("/backup/at").isTextual());
    }
  }

  private boolean holdsRecords(Path file) {
    try {
      return file.toString().endsWith(".snapshot")
          || Files.readString(file, ISO_8859_1).contains("hunter2");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** By its own mode, or that of a directory that the master has made. */
  private boolean isClosed(Path path) {
    return !path.equals(work) && (mode(path).endsWith("------") || isClosed(path.getParent()));
  }

  private static String mode(Path path) {
    try {
      return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
