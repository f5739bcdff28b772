package io.registrar.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.registrar.fixture.checkout.Checkout;
import io.registrar.tck.fault.ChildJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** The command hides the warnings of storages, but not those about the files that it writes. */
class ShownWarningsTest {
  private static final String LEVELDB = "--registry=leveldb";

  @TempDir private Path home;

  @Test
  @Tag("slow")
  void aChangeOfOwnerThatIsNotSynced() throws Exception {
    assumeTrue(
        Files.getAttribute(home, "unix:uid").equals(0), "only root can change a file's owner");
    Path work = registry();
    Files.setAttribute(work, "unix:uid", 12_345);
    // The storage never syncs this one. It gets the owner with the store's new files.
    Path extra = Files.createDirectory(work.resolve("registry.leveldb/extra"));

    assertThat(errorsWithoutSyncsOf(extra, "verify", LEVELDB, "--work_dir=" + work))
        .contains("the new owner of", work + " may not survive a power cut");
    assertThat(Files.getAttribute(extra, "unix:uid")).isEqualTo(12_345);
  }

  @Test
  @Tag("slow")
  void aSnapshotWhoseNameIsNotSynced() throws Exception {
    Path backups = Files.createDirectory(home.resolve("backups"));
    String file = backups.resolve("snapshot").toString();

    assertThat(
            errorsWithoutSyncsOf(
                backups, "snapshot", "save", file, LEVELDB, "--work_dir=" + registry()))
        .contains("cannot sync " + backups);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "io.registrar.cli.FileOwnership",
        "io.registrar.internal.base.disk.NamedFiles",
        "io.registrar.internal.base.path.GarbledPaths",
        "io.registrar.internal.registrar.witness.WitnessFile",
        "io.registrar.internal.registrar.witness.WitnessUpdater",
        "io.registrar.jdbc.internal.mysql.RecoveredLog"
      })
  void theWarningsOfThisClassAreShownToo(Class<?> source) {
    assertThat(LoggerFactory.getLogger(source).isWarnEnabled()).isTrue();
  }

  private Path registry() throws Exception {
    Path work = Files.createDirectory(home.toRealPath().resolve("work"));
    LevelDbMaster.admits(work, "a1");
    return work;
  }

  /** Runs the real program, which must succeed, and returns its standard error. */
  private String errorsWithoutSyncsOf(Path directory, String... arguments) throws Exception {
    String library = home.resolve("no-sync.so").toString();
    String source = Checkout.file("cli/src/test/c/no-sync.c").toString();
    Process gcc =
        new ProcessBuilder("gcc", "-shared", "-fPIC", "-o", library, source, "-ldl")
            .inheritIO()
            .start();
    assertThat(gcc.waitFor()).isZero();
    List<String> launcher =
        List.of("env", "LD_PRELOAD=" + library, "NO_SYNC=" + directory.toRealPath());
    ChildJvm command =
        ChildJvm.startBy(
            launcher, Main.class, Duration.ofMinutes(2), List.of(), List.of(arguments));
    try (command) {
      assertThat(command.awaitExit()).as(command::errorText).isZero();
    }
    return command.errorText(); // complete only once it is closed
  }
}
