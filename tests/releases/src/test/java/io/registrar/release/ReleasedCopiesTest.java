package io.registrar.release;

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
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What an earlier release saved, restored or moved opens whole, for the masters that it did. */
@Tag("slow")
class ReleasedCopiesTest {
  private static final long RESTORED_EPOCH = RegistryImport.AHEAD + 3;
  private static final long MOVED_EPOCH = RegistryImport.AHEAD + 4;

  @TempDir private Path home;

  static Stream<Release> releases() {
    return Release.SIXTH.onwards();
  }

  static Stream<Arguments> restoredStores() {
    return Stream.of("restored", "replaced").flatMap(Release.SIXTH::onwardsWith);
  }

  static Stream<Arguments> witnessesOfAMove() {
    return Stream.of("target", "source", "down").flatMap(Release.SIXTH::onwardsWith);
  }

  static Stream<Release> releasesThatAcceptLosses() {
    return Release.SEVENTH.onwards();
  }

  @ParameterizedTest
  @MethodSource("releases")
  void aSnapshotFileIsRestored(Release release) throws Exception {
    Path file = release.copy("registry.snapshot", home.resolve("file"));
    assertThat(SnapshotFile.verify(file, Progress.NONE).records())
        .isEqualTo(release.records().size());
    long epoch;
    try (Storage storage = OpenedRegistry.open("leveldb", home, Map.of())) {
      RegistryImport.Source source = () -> SnapshotFile.open(file);
      Duration timeout = Duration.ofSeconds(60);
      epoch =
          new RegistryImport(source, storage, RegistryOrigin.Role.COPY, Progress.NONE, timeout)
              .run()
              .epoch();
    }
    new OpenedRegistry(release, epoch, release.records()).check("leveldb", home, Map.of());
  }

  /** The witness of the first names the copy, that of the second still the original. */
  @ParameterizedTest
  @MethodSource("restoredStores")
  void aRestoredRegistryIsLed(Release release, String store) throws Exception {
    release.unpack(store, home);
    new OpenedRegistry(release, RESTORED_EPOCH, release.records()).check("leveldb", home, Map.of());
  }

  @ParameterizedTest
  @MethodSource("releases")
  void aMasterOfTheOriginalRefusesACopyThatDoesNotReplaceIt(Release release, @TempDir Path original)
      throws Exception {
    release.unpack("restored", home);
    Witness witness = Witness.in(release.unpack("leveldb-native", original), "leveldb");
    try (Storage copy = OpenedRegistry.open("leveldb", home, Map.of())) {
      assertThatThrownBy(() -> OpenedRegistry.lead(copy, witness))
          .isInstanceOf(RecoveryException.class);
    }
  }

  @ParameterizedTest
  @MethodSource("releasesThatAcceptLosses")
  void aMasterOfTheOriginalLeadsACopyInWhichItsLossWasAccepted(
      Release release, @TempDir Path original) throws Exception {
    release.unpack("accepted", home);
    Files.copy(
        release.unpack("leveldb-native", original).resolve(Witness.FILE_NAME),
        home.resolve(Witness.FILE_NAME),
        StandardCopyOption.REPLACE_EXISTING);
    new OpenedRegistry(release, RESTORED_EPOCH + 1, release.records())
        .check("leveldb", home, Map.of());
  }

  /** With the witness that the move wrote, of a master that saw it, and of one that was down. */
  @ParameterizedTest
  @MethodSource("witnessesOfAMove")
  void theTargetOfAMoveIsLed(Release release, String witness) throws Exception {
    Path target = release.unpack("moved", home).resolve("target");
    release.unpack("leveldb-native", home.resolve("down"));
    Files.copy(
        home.resolve(witness).resolve(Witness.FILE_NAME),
        target.resolve(Witness.FILE_NAME),
        StandardCopyOption.REPLACE_EXISTING);
    List<StoredRecord> moved;
    try (Storage source = OpenedRegistry.open("leveldb", home.resolve("source"), Map.of())) {
      moved = OpenedRegistry.read(source);
    }
    new OpenedRegistry(release, MOVED_EPOCH, moved).check("replicated_log", target, Map.of());
  }

  @ParameterizedTest
  @MethodSource("releases")
  void theSourceOfAMoveKeepsItsRecordsAndIsNotLed(Release release, @TempDir Path down)
      throws Exception {
    Path source = release.unpack("moved", home).resolve("source");
    Witness witness = Witness.in(release.unpack("leveldb-native", down), "leveldb");
    try (Storage storage = OpenedRegistry.open("leveldb", source, Map.of())) {
      // The command that moved it was its last leader.
      RecordKey leader = MasterInfo.TYPE.key(MasterInfo.LEADING);
      assertThat(OpenedRegistry.read(storage))
          .hasSameSizeAs(release.records())
          .containsAll(release.records().stream().filter(it -> !it.key().equals(leader)).toList());
      assertThatThrownBy(() -> OpenedRegistry.lead(storage, witness))
          .satisfies(refusal -> assertThat(RegistryMovedException.in(refusal)).isPresent())
          .hasMessageContaining("--registry=replicated_log");
    }
  }
}
