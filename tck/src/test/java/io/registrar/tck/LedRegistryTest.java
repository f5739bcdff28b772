package io.registrar.tck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.registrar.spi.RecordKey;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.tck.plain.ChosenStorageProvider;
import io.registrar.tck.plain.PlainSnapshot;
import io.registrar.tck.plain.PlainStorage;
import io.registrar.tck.plain.PlainStorageProvider;
import java.nio.file.Path;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LedRegistryTest {
  @Test
  void aKeyThatDamageChangesIntoAnotherMayBeLeftToTheRegistrar(@TempDir Path directory)
      throws Exception {
    RegistryUnderTest underTest =
        new RegistryUnderTest(
            work -> ChosenStorageProvider.target(WithoutChecksums.class, work),
            Faults.none(),
            directory);
    Path files = underTest.target().workDirectory().resolve(PlainStorageProvider.DIRECTORY);
    LedRegistry led = LedRegistry.written(underTest, files);

    assertThatCode(() -> led.mustDetectOrSurvive(() -> WithoutChecksums.damaged = true, "a key"))
        .doesNotThrowAnyException();
    assertThat(led.refuses()).isTrue();
  }

  /** Once it is damaged, one bit differs in one of its keys. */
  public static class WithoutChecksums extends PlainStorage {
    static volatile boolean damaged;

    @Override
    protected PlainSnapshot snapshot() {
      return new PlainSnapshot(this, version, epoch, header, new TreeMap<>(records)) {
        @Override
        public Optional<StoredRecord> next() throws StorageException {
          return super.next().map(it -> damaged ? changed(it) : it);
        }
      };
    }

    private static StoredRecord changed(StoredRecord stored) {
      String id = stored.key().id().replace("agent-9", "agent-1");
      return new StoredRecord(new RecordKey(stored.key().kind(), id), stored.value());
    }
  }
}
