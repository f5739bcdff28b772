package io.registrar.cli;

import static io.registrar.cli.RegistryLocation.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.registrar.fixture.disk.RealSyncs;
import io.registrar.fixture.net.FreePorts;
import io.registrar.spi.Floor;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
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
    terminal.succeed(
        "snapshot", "restore", snapshot(), "--registry_name=registry", LOG, "--work_dir=" + work);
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
  void logRecoverKeepsTheOwner() throws Exception {
    String members = "1@127.0.0.1:" + FreePorts.next() + ",2@127.0.0.1:" + FreePorts.next();
    try (Storage one = member(1, members, work);
        Storage two = member(2, members, serviceDirectory("lost"))) {
      one.acquire("test", Floor.NONE, TIMEOUT).close();
    }
    try (Stream<Path> files = Files.walk(work)) {
      for (Path file : files.toList()) {
        giveToService(file);
      }
    }

    terminal.succeed(
        "log",
        "recover",
        "--the-others-are-lost-for-good",
        work.resolve("replicated_log/registry.log").toString());

    assertOwnedByService(work);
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
  @Tag("slow")
  void eachChangeOfOwnerIsSynced() throws Exception {
    FileOwnership owner = FileOwnership.preserve(List.of(work));
    Files.createFile(Files.createDirectory(work.resolve("store")).resolve("new"));

    assertThat(RealSyncs.during(owner::close)).containsSubsequence("new", ".");
  }

  @Test
  @Tag("slow")
  void rootNeedsNoRightToReadTheFilesOfOthers() throws Exception {
    Files.setPosixFilePermissions(work, PosixFilePermissions.fromString("rwxrwxrwx"));
    Process root =
        new ProcessBuilder(
                "setpriv",
                "--bounding-set=-dac_override,-dac_read_search",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                TwoPrivateFiles.class.getName(),
                work.toString())
            .redirectErrorStream(true)
            .start();
    String said = new String(root.getInputStream().readAllBytes(), UTF_8);

    assertThat(root.waitFor()).as(said).isZero();
    assertThat(work.resolve("b")).exists();
    assertOwnedByService(work);
  }

  static final class TwoPrivateFiles {
    private TwoPrivateFiles() {}

    public static void main(String[] arguments) throws Exception {
      Path directory = Path.of(arguments[0]);
      try (FileOwnership owner = FileOwnership.preserve(List.of(directory))) {
        for (String name : List.of("a", "b")) {
          Path file = Files.createFile(directory.resolve(name));
          Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        }
      }
    }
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

  @Test
  void aDirectoryReplacedByALinkIsNotFollowed() throws Exception {
    Path store = serviceDirectory("work/store");
    Path outside = Files.createDirectories(home.resolve("outside/store"));
    Path file = Files.createFile(outside.resolve("file"));

    try (FileOwnership owner = FileOwnership.preserve(List.of(work, store))) {
      Files.move(work, home.resolve("aside"));
      Files.createSymbolicLink(work, home.resolve("outside"));
    }

    assertThat(Files.getAttribute(outside, "unix:uid")).isEqualTo(0);
    assertThat(Files.getAttribute(file, "unix:uid")).isEqualTo(0);
  }

  private String snapshot() throws Exception {
    Path old = Files.createDirectory(home.resolve("old"));
    LevelDbMaster.admits(old, "a1");
    String file = home.resolve("snapshot").toString();
    terminal.succeed("snapshot", "save", file, LEVELDB, "--work_dir=" + old);
    return file;
  }

  private Path serviceDirectory(String name) throws IOException {
    return giveToService(Files.createDirectory(home.resolve(name)));
  }

  private static Path giveToService(Path file) throws IOException {
    Files.setAttribute(file, "unix:gid", SERVICE);
    return Files.setAttribute(file, "unix:uid", SERVICE);
  }

  private static Storage member(int id, String members, Path directory) throws Exception {
    StorageProvider log = StorageCatalog.discover().named("replicated_log");
    Map<String, String> options =
        Map.of("log_replica_id", String.valueOf(id), "log_members", members);
    return log.open(StorageSettings.read(log, RegistryName.DEFAULT, directory, options), TIMEOUT);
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
