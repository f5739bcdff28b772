package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.log.node.Pace;
import io.registrar.spi.StorageException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader that writes nothing must not go on serving records that another process changes. */
class IdleLockTest {
  private static final Duration CALL = TestEnsemble.CALL;

  @TempDir private Path root;

  @Test
  void theCheckOfItsFilesEndsAReplicaWhoseLockWasTaken() throws Exception {
    try (TestEnsemble ensemble =
        new TestEnsemble(root, new Pace(Duration.ofSeconds(2), Duration.ofMillis(200)))) {
      LogStorage one = ensemble.open(1, 1);
      EnsembleTest.put(EnsembleTest.lead(one), "a", "1");
      try (Stream<Path> files = Files.walk(root)) {
        Path lock = files.filter(it -> it.endsWith("lock")).findAny().orElseThrow();
        Files.delete(lock);
        Files.writeString(lock, "process 7");
      }
      assertThat(one.deletedFile()).as("it is no other directory").isEmpty();
      assertThat(one.log().awaitStatus(it -> it.hasEnded(), CALL.toNanos()).hasEnded()).isTrue();
      assertThatThrownBy(() -> one.read(CALL).close()).isInstanceOf(StorageException.class);
      ensemble.close(1);
      assertThat(EnsembleTest.records(ensemble.open(1, 1).read(CALL))).isEqualTo(Map.of("a", "1"));
    }
  }
}
