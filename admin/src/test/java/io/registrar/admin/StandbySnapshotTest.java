package io.registrar.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.spi.DamagedException;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.testing.ForwardingStorage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The exit status of {@code registrar verify} depends on the words of a standby's error. */
class StandbySnapshotTest {
  private final AtomicReference<StorageException> failure = new AtomicReference<>();

  @Test
  void damageIsCalledDamageWhateverTheStorageSays(@TempDir Path one, @TempDir Path two)
      throws Exception {
    SharedMemory memory = new SharedMemory();
    ElectorBuilder failing = LeaderElector.on("memory", two, () -> failing(memory.open()));
    try (EmbeddedMaster leader =
            new EmbeddedMaster(EmbeddedMaster.on(memory, one), Map.of()).awaitLeads();
        EmbeddedMaster standby = new EmbeddedMaster(failing, Map.of())) {
      standby.awaitStatus("/health/in-order", 200);

      failure.set(new UnavailableException("no answer"));
      assertThat(standby.get("/snapshot").body()).contains("no answer").doesNotContain("damaged");
      failure.set(new DamagedException("a chunk is missing"));
      assertThat(standby.get("/snapshot").body())
          .contains("the registry is damaged: a chunk is missing");
      assertThat(leader.status("GET", "/snapshot")).isEqualTo(200);
    }
  }

  private Storage failing(Storage storage) {
    return new ForwardingStorage(storage) {
      @Override
      public Snapshot read(Duration timeout) throws StorageException {
        // The standby's own checks must not find the damage first, and end it.
        if (StackWalker.getInstance()
            .walk(
                frames -> frames.anyMatch(it -> it.getClassName().endsWith(".SnapshotResource")))) {
          throw failure.get();
        }
        return super.read(timeout);
      }
    };
  }
}
