package io.registrar.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verbs that root runs on a service's directory leave files that the service can write. */
class FileOwnershipTest {
  private static final int SERVICE = 12_345;
  private static final String LEVELDB = "--registry=leveldb";
  private static final String LOG = "--registry=replicated_log";

  private final Terminal terminal = new Terminal();
  @TempDir private Path home;
  private Path work;

  @BeforeEach
  void createWorkDirectory() throws IOException {
    assumeTrue(
        Files.getAttribute(home, "unix:uid").equals(0), "only root can change a file's owner");
    work = serviceDirectory("work");
  }

  @Test
  void restoreVerifyAndMigrateKeepTheOwner() throws Exception {
    terminal.succeed("snapshot", "restore", snapshot(), LOG, "--work_dir=" + work);
    assertOwnedByService(work);

    Path flags = Files.write(home.resolve("flags"), List.of(LOG, "--work_dir=" + work));
    Path elsewhere = serviceDirectory("elsewhere");
    String path = "--leveldb_path=" + elsewhere;
    terminal.succeed("migrate", "--from=" + flags, LEVELDB, path, "--work_dir=" + work);
    assertOwnedByService(work);
    assertOwnedByService(elsewhere);

    terminal.succeed("verify", LEVELDB, path, "--work_dir=" + work);
    assertOwnedByService(elsewhere);
  }

  @Test
  void leftoversOfAKilledRunAreHandedOverToo() throws Exception {
    Path store = Files.createDirectory(work.resolve("store"));
    Files.createFile(store.resolve("old"));
    try (FileOwnership owner = FileOwnership.preserve(List.of(work))) {
      Files.createFile(store.resolve("new"));
    }
    assertOwnedByService(work);
  }

  @Test
  void unrelatedFilesAndTargetsOfLinksKeepTheirOwner() throws Exception {
    Path notes = Files.createFile(work.resolve("notes"));
    Path outside = Files.createFile(home.resolve("outside"));
    try (FileOwnership owner = FileOwnership.preserve(List.of(work))) {
      Files.createSymbolicLink(work.resolve("symbolic"), home);
      Files.createLink(work.resolve("hard"), outside);
    }
    for (Path file : List.of(notes, outside, home)) {
      assertThat(Files.getAttribute(file, "unix:uid")).as("%s", file).isEqualTo(0);
    }
  }

  private String snapshot() throws Exception {
    Path old = Files.createDirectory(home.resolve("old"));
    LevelDbMaster.admits(old, "a1");
    String file = home.resolve("snapshot").toString();
    terminal.succeed("snapshot", "save", file, LEVELDB, "--work_dir=" + old);
    return file;
  }

  private Path serviceDirectory(String name) throws IOException {
    Path directory = Files.createDirectory(home.resolve(name));
    Files.setAttribute(directory, "unix:gid", SERVICE);
    return Files.setAttribute(directory, "unix:uid", SERVICE);
  }

  private static void assertOwnedByService(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      assertThat(files)
          .hasSizeGreaterThan(1)
          .allSatisfy(
              file ->
                  assertThat(Files.readAttributes(file, "unix:uid,gid").values())
                      .containsOnly(SERVICE));
    }
  }
}
