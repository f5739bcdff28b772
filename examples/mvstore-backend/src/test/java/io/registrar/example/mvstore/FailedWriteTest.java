package io.registrar.example.mvstore;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.registrar.spi.Batch;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.UnavailableException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailedWriteTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Batch BATCH =
      Batch.of(Header.EMPTY).put(new RecordKey("test", "a"), new byte[1]).build();

  @Test
  void itsOutcomeIsUnknownAndNothingIsReadUntilReopening(@TempDir Path work) throws Exception {
    try (MvStoreStorage storage = new MvStoreStorage(work.resolve("registry.mv"))) {
      MvStoreSession session = storage.acquire("test", Floor.NONE, LONG);
      assertThrows(
          CommitUnknownException.class,
          () ->
              storage.run(
                  () -> {
                    Thread.currentThread().interrupt(); // closes the file at the next write
                    return storage.commit(session, BATCH);
                  }));
      assertThrows(UnavailableException.class, () -> storage.read(LONG));
    }
  }
}
