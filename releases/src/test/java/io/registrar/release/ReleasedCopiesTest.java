package io.registrar.release;

import static io.registrar.release.Release.SIXTH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.Progress;
import io.registrar.RecoveryException;
import io.registrar.RegistryImport;
import io.registrar.RegistryMovedException;
import io.registrar.RegistryOrigin;
import io.registrar.Witness;
import io.registrar.record.MasterInfo;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Storage;
import io.registrar.spi.StoredRecord;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an earlier release saved, restored or moved opens whole, for the masters that it did. */
class ReleasedCopiesTest {
  private static final long RESTORED_EPOCH = RegistryImport.AHEAD + 3;
  private static final long MOVED_EPOCH = RegistryImport.AHEAD + 4;

  @TempDir private Path home;

  @Test
  void aSnapshotFileIsRestored() throws Exception {
    Path file = SIXTH.copy("registry.snapshot", home.resolve("file"));
    assertThat(SnapshotFile.verify(file, Progress.NONE).records())
        .isEqualTo(SIXTH.records().size());
    long epoch;
    try (Storage storage = OpenedRegistry.open("leveldb", home, Map.of())) {
      RegistryImport.Source source = () -> SnapshotFile.open(file);
      Duration timeout = Duration.ofSeconds(60);
      epoch =
          new RegistryImport(source, storage, RegistryOrigin.Role.COPY, Progress.NONE, timeout)
              .run()
              .epoch();
    }
    new OpenedRegistry(SIXTH, epoch, SIXTH.records()).check("leveldb", home, Map.of());
  }

  /** The witness of the first names the copy, that of the second still the original. */
  @ParameterizedTest
  @ValueSource(strings = {"restored", "replaced"})
  void aRestoredRegistryIsLed(String store) throws Exception {
    SIXTH.unpack(store, home);
    new OpenedRegistry(SIXTH, RESTORED_EPOCH, SIXTH.records()).check("leveldb", home, Map.of());
  }

  @Test
  void aMasterOfTheOriginalRefusesACopyThatDoesNotReplaceIt(@TempDir Path original)
      throws Exception {
    SIXTH.unpack("restored", home);
    Witness witness = Witness.in(SIXTH.unpack("leveldb-native", original), "leveldb");
    try (Storage copy = OpenedRegistry.open("leveldb", home, Map.of())) {
      assertThatThrownBy(() -> OpenedRegistry.lead(copy, witness))
          .isInstanceOf(RecoveryException.class);
    }
  }

  /** With the witness that the move wrote, of a master that saw it, and of one that was down. */
  @ParameterizedTest
  @ValueSource(strings = {"target", "source", "down"})
  void theTargetOfAMoveIsLed(String witness) throws Exception {
    Path target = SIXTH.unpack("moved", home).resolve("target");
    SIXTH.unpack("leveldb-native", home.resolve("down"));
    Files.copy(
        home.resolve(witness).resolve(Witness.FILE_NAME),
        target.resolve(Witness.FILE_NAME),
        StandardCopyOption.REPLACE_EXISTING);
    List<StoredRecord> moved;
    try (Storage source = OpenedRegistry.open("leveldb", home.resolve("source"), Map.of())) {
      moved = OpenedRegistry.read(source);
    }
    new OpenedRegistry(SIXTH, MOVED_EPOCH, moved).check("replicated_log", target, Map.of());
  }

  @Test
  void theSourceOfAMoveKeepsItsRecordsAndIsNotLed(@TempDir Path down) throws Exception {
    Path source = SIXTH.unpack("moved", home).resolve("source");
    Witness witness = Witness.in(SIXTH.unpack("leveldb-native", down), "leveldb");
    try (Storage storage = OpenedRegistry.open("leveldb", source, Map.of())) {
      // The command that moved it was its last leader.
      RecordKey leader = MasterInfo.TYPE.key(MasterInfo.LEADING);
      assertThat(OpenedRegistry.read(storage))
          .hasSameSizeAs(SIXTH.records())
          .containsAll(SIXTH.records().stream().filter(it -> !it.key().equals(leader)).toList());
      assertThatThrownBy(() -> OpenedRegistry.lead(storage, witness))
          .satisfies(refusal -> assertThat(RegistryMovedException.in(refusal)).isPresent())
          .hasMessageContaining("--registry=replicated_log");
    }
  }
}
