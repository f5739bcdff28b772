package io.registrar.internal.registrar.witness;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Witness;
import io.registrar.fixture.disk.WatchedDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After a power loss a witness may lag, but it is there, and whole. */
class WitnessSyncsTest {
  @TempDir private Path directory;

  @Test
  void theFirstIsOnDiskAndLaterOnesCostOneSync() throws IOException {
    WatchedDisk disk = new WatchedDisk(directory);
    file(disk).write(seen(1));
    assertThat(disk.atRisk()).isEmpty();
    file(disk).write(seen(2));
    file(disk).advance(Optional.of(seen(2)), seen(3));
    assertThat(disk.atRisk()).containsExactly("name of " + Witness.FILE_NAME);
    assertThat(disk.steps()).containsOnlyOnce("sync .");
  }

  @Test
  void theFirstOfAStandbyIsOnDisk() throws IOException {
    WatchedDisk disk = new WatchedDisk(directory);
    assertThat(file(disk).advance(Optional.empty(), seen(1))).isTrue();
    assertThat(disk.atRisk()).isEmpty();
  }

  @Test
  void onlyADirectoryThatCannotBeSyncedIsTolerated() throws Throwable {
    assertThat(
            WatchedDisk.unreportedFailures(
                directory,
                disk -> {
                  file(disk).write(seen(1));
                  file(disk).advance(Optional.of(seen(1)), seen(2));
                }))
        .containsExactly("sync .");
  }

  private static WitnessFile file(WatchedDisk disk) {
    return new WitnessFile(Witness.in(disk.root(), "backend"));
  }

  private static LastSeen seen(long version) {
    return new LastSeen("backend", "id", 1, version, Map.of(), WitnessFile.FORMAT, null);
  }
}
