package io.registrar.leveldb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchIOException;

import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.ChildJvm;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Rule 7.3, in a child process: without the guard, the native library ends it by SIGBUS. Needs the
 * right to mount; says so and is skipped without it.
 */
@Timeout(180)
@Tag("slow")
class FullDiskTest {
  @TempDir Path directory;
  private boolean mounted;

  @ParameterizedTest
  @ValueSource(ints = {14, 20, 33})
  void aFullDiskRefusesAndGoesOnOnceThereIsRoom(int megabytes) throws Exception {
    mountDisk(megabytes);
    Path ballast = directory.resolve("ballast");
    try (ChildJvm child = ChildPrograms.start("fill", directory, "10000")) {
      assertThat(child.await("refused")).contains("free disk space").contains("it has not begun");
      int first = fullAfter(child);
      child.await("still reads");
      // Another program takes the rest.
      fillWith(ballast);
      child.send("again");
      assertThat(fullAfter(child)).isEqualTo(first);
      Files.delete(ballast);
      run("mount", "-o", "remount,size=" + (megabytes + 40) + "m", directory.toString());
      child.send("again");
      assertThat(fullAfter(child)).isGreaterThan(first + 200);
      child.send("end");
      child.await("committed");
      assertThat(child.awaitExit()).isZero();
    }
    try (ChildJvm reader = ChildPrograms.start("read", directory)) {
      reader.await("record");
    }
  }

  @Test
  void theStorageIsUnwritableOnlyWhileTheSmallestWriteIsRefused() throws Exception {
    mountDisk(30);
    try (Storage storage = TestStores.open(directory);
        StorageSession session = TestStores.acquire(storage)) {
      leaveFree(10 << 20);
      assertThatThrownBy(
              () -> session.commit(TestStores.put("a", "x".repeat(3 << 20)), TestStores.SOON))
          .isInstanceOf(UnavailableException.class);
      assertThat(storage.whyUnwritable()).isEmpty();

      leaveFree(1 << 20);
      assertThat(storage.whyUnwritable().orElseThrow()).contains("too full");
      leaveFree(10 << 20);
      assertThat(storage.whyUnwritable()).isEmpty();
    }
  }

  @Test
  void aWriteLeavesRoomToMergeEverythingWhileASnapshotIsRead() throws Exception {
    mountDisk(250);
    try (ChildJvm child = ChildPrograms.start("fill", directory, "200000")) {
      int commits = fullAfter(child);
      assertThat(child.await("still reads")).isEqualTo("still reads " + commits);
    }
  }

  @Test
  void anOpeningAsksForRoomToMergeEverythingWhileASnapshotIsRead() throws Exception {
    mountDisk(200);
    writeTables();
    leaveFree(0);
    try (ChildJvm child = ChildPrograms.start("open", directory)) {
      leaveFree(neededBytes(child.await("UnavailableException")));
    }
    try (ChildJvm child = ChildPrograms.start("merge", directory)) {
      assertThat(child.await("read")).isEqualTo("read 150");
    }
  }

  @Test
  void aSecondSnapshotNeedsRoomAndWhatTheFirstHasKeptIsRoomAgain() throws Exception {
    mountDisk(200);
    writeTables();
    leaveFree(75 << 20);
    try (ChildJvm child = ChildPrograms.start("overlap", directory)) {
      assertThat(child.await("second"))
          .contains("UnavailableException")
          .contains("free disk space");
      child.await("committed");
    }
  }

  /** Writes 150 records that take 30 MB, in tables that are still to be merged. */
  private void writeTables() throws Exception {
    try (ChildJvm child = ChildPrograms.start("write", directory, "0", "200000", "150")) {
      child.await("acknowledged 149");
    }
  }

  private static long neededBytes(String refusal) {
    Matcher needed = Pattern.compile("LevelDB needs (\\d+) to open").matcher(refusal);
    assertThat(needed.find()).as(refusal).isTrue();
    return Long.parseLong(needed.group(1));
  }

  /** Gives the disk the size at which so much of it is free. */
  private void leaveFree(long bytes) throws Exception {
    FileStore disk = Files.getFileStore(directory);
    long size = disk.getTotalSpace() - disk.getUsableSpace() + bytes + disk.getBlockSize();
    run("mount", "-o", "remount,size=" + size, directory.toString());
  }

  @Test
  void openingOnAFullDiskIsRefusedAndWorksOnceThereIsRoom() throws Exception {
    mountDisk(40);
    try (ChildJvm child = ChildPrograms.start("fill", directory, "10000")) {
      fullAfter(child);
      child.kill();
    }
    Path ballast = directory.resolve("ballast");
    fillWith(ballast);
    try (ChildJvm child = ChildPrograms.start("open", directory)) {
      assertThat(child.await("UnavailableException")).contains("free disk space");
    }
    Files.delete(ballast);
    run("mount", "-o", "remount,size=100m", directory.toString());
    try (ChildJvm child = ChildPrograms.start("open", directory)) {
      child.await("open");
    }
  }

  @Test
  void leftoverOfAnInterruptedCompactionIsNotATable() throws Exception {
    mountDisk(40);
    try (ChildJvm child = ChildPrograms.start("write", directory, "0", "10", "5")) {
      child.await("acknowledged 4");
    }
    Files.write(TestStores.files(directory).resolve("999999.sst"), new byte[30 << 20]);
    try (ChildJvm child = ChildPrograms.start("open", directory)) {
      child.await("open");
    }
    assertThat(TestStores.files(directory).resolve("999999.sst")).doesNotExist();
  }

  private static int fullAfter(ChildJvm child) throws InterruptedException {
    return Integer.parseInt(child.await("full after").substring("full after ".length()));
  }

  private static void fillWith(Path ballast) throws IOException {
    byte[] block = new byte[4096];
    try (var out = Files.newOutputStream(ballast)) {
      for (int i = 0; i < 100_000; i++) {
        out.write(block);
      }
    } catch (IOException e) {
      assertThat(e).hasMessageContaining(noSpaceLeft());
    }
  }

  private void mountDisk(int megabytes) throws Exception {
    mounted =
        exitOf(
                "mount",
                "-t",
                "tmpfs",
                "-o",
                "size=" + megabytes + "m",
                "tmpfs",
                directory.toString())
            == 0;
    if (!mounted) {
      System.err.println("SKIPPED: FullDiskTest needs the right to mount a tmpfs (run as root)");
    }
    Assumptions.assumeTrue(mounted, "needs the right to mount a tmpfs (run as root)");
  }

  @AfterEach
  void unmount() throws Exception {
    if (mounted) {
      run("umount", directory.toString());
    }
  }

  private static void run(String... command) throws Exception {
    assertThat(exitOf(command)).describedAs(String.join(" ", command)).isZero();
  }

  private static int exitOf(String... command) throws Exception {
    try {
      Process process =
          new ProcessBuilder(command)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      return process.waitFor(20, TimeUnit.SECONDS) ? process.exitValue() : -1;
    } catch (IOException e) {
      return -1; // No such program here.
    }
  }

  /** In the system's language. */
  private static String noSpaceLeft() {
    return catchIOException(() -> Files.write(Path.of("/dev/full"), new byte[1])).getMessage();
  }
}
