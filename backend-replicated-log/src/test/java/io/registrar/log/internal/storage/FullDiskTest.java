package io.registrar.log.internal.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIOException;

import io.registrar.log.internal.consensus.step.Damage;
import io.registrar.tck.fault.ChildJvm;
import io.registrar.tck.fault.SmallDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A disk that is full ends the store with an error, not the process, and loses nothing synced. */
@Tag("slow")
class FullDiskTest {
  private static final long SIZE = 3 << 20;

  @TempDir Path mountPoint;

  /** Writes until the disk is full, then tells how far it came and what it was told. */
  public static final class Writer {
    private Writer() {}

    /** The directory is the first argument. */
    public static void main(String[] arguments) throws IOException {
      long synced = 0;
      try (SegmentedStore store = open(Path.of(arguments[0]))) {
        for (var ignored : store.survived()) {
          synced++;
        }
        while (true) {
          store.append(List.of(SampleRecords.promised(synced + 1)), List::of);
          store.append(List.of(SampleRecords.accepted(1, 100_000)), List::of);
          store.sync();
          synced += 2;
        }
      } catch (IOException e) {
        System.out.println("full after " + synced + ": " + e.getMessage());
      }
    }
  }

  private static SegmentedStore open(Path home) throws IOException {
    return SegmentedStore.open(home, SampleRecords.ID, SegmentSizes.DEFAULT);
  }

  @Test
  void endsTheStoreAndNotTheProcess() throws Exception {
    try (SmallDisk disk = SmallDisk.mount(mountPoint, SIZE)) {
      Path home = mountPoint.resolve("log");
      String said;
      try (ChildJvm writer = ChildJvm.start(Writer.class, Duration.ofMinutes(3), home.toString())) {
        said = writer.await("full after ");
        assertThat(writer.awaitExit()).isZero();
      }
      assertThat(said).contains(noSpaceLeft());
      long synced = Long.parseLong(said.substring(11, said.indexOf(':')));
      assertThat(synced).isGreaterThan(10);
      try (SegmentedStore store = open(home)) {
        assertThat(store.damage()).isEqualTo(Damage.none());
        assertThat(SampleRecords.all(store.survived())).hasSizeGreaterThanOrEqualTo((int) synced);
      }
    }
  }

  @Test
  void worksAgainWhenThereIsRoom() throws Exception {
    try (SmallDisk disk = SmallDisk.mount(mountPoint, SIZE)) {
      Path home = mountPoint.resolve("log");
      disk.fillUntilFree(512 << 10);
      try (ChildJvm writer = ChildJvm.start(Writer.class, Duration.ofMinutes(3), home.toString())) {
        assertThat(writer.await("full after ")).contains(noSpaceLeft());
      }
      disk.makeRoom();
      try (SegmentedStore store = open(home)) {
        store.append(SampleRecords.founded(), List::of);
        store.sync();
      }
      try (SegmentedStore store = open(home)) {
        assertThat(SampleRecords.all(store.survived()))
            .endsWith(
                SampleRecords.founded()
                    .toArray(new io.registrar.log.internal.consensus.model.DurableRecord[0]));
      }
    }
  }

  /** In the system's language. */
  private static String noSpaceLeft() {
    return catchIOException(() -> Files.write(Path.of("/dev/full"), new byte[1])).getMessage();
  }
}
