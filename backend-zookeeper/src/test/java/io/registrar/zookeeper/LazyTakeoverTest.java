package io.registrar.zookeeper;

import static io.registrar.zookeeper.Registries.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.zookeeper.EmbeddedServer;
import io.registrar.spi.Batch;
import io.registrar.spi.FencedException;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A session of a registry that is too large to be listed at the takeover. */
@Tag("slow")
class LazyTakeoverTest {
  private static final int RECORDS = 4_000;

  private final Map<String, String> model = new TreeMap<>();
  private EmbeddedServer server;
  private Storage storage;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    server = EmbeddedServer.start(directory);
    storage = Registries.open("zk://" + server.connectString() + "/lazy");
    Batch.Builder batch = Batch.of(Header.EMPTY);
    for (int i = 0; i < RECORDS; i++) {
      put(batch, "r" + i, i % 100 == 0 ? "large ".repeat(800) : "small");
    }
    Registries.lead(storage).commit(batch.build(), TIMEOUT);
  }

  @AfterEach
  void stop() throws Exception {
    storage.close();
    server.close();
  }

  private void put(Batch.Builder batch, String id, String value) {
    batch.put(Registries.key(id), value.getBytes(StandardCharsets.UTF_8));
    model.put(id, value);
  }

  @Test
  void theFirstCommitNeedsNoListingOfAllBuckets() throws Exception {
    server.forget("/lazy/registry/records/3f");

    assertThat(Registries.commit(Registries.lead(storage), "r1", "new")).isEqualTo(2);
  }

  @Test
  void commitsCreateChangeMoveAndDeleteRecordsThatWereNotListed() throws Exception {
    StorageSession session = Registries.lead(storage);
    Random random = new Random(1);
    for (int commit = 0; commit < 80; commit++) {
      Batch.Builder batch = Batch.of(Header.EMPTY);
      for (int i :
          random.ints(0, RECORDS + 500).distinct().limit(commit == 0 ? 300 : 30).toArray()) {
        if (random.nextInt(3) == 0) {
          batch.delete(Registries.key("r" + i));
          model.remove("r" + i);
        } else {
          put(batch, "r" + i, ("v" + commit).repeat(random.nextInt(8) == 0 ? 2_500 : 1));
        }
      }
      session.commit(batch.build(), TIMEOUT);
    }

    assertThat(Registries.read(storage)).isEqualTo(model);
  }

  @Test
  void theSnapshotIsListedWhenItIsRead() throws Exception {
    StorageSession session = storage.acquire("test", Floor.NONE, TIMEOUT);

    assertThat(Registries.drain(session.snapshot())).isEqualTo(model);
    assertThat(Registries.commit(session, "r1", "new")).isEqualTo(2);
  }

  @Test
  void aLaterTakeoverFencesTheSnapshotAndTheFirstCommit() throws Exception {
    StorageSession session = storage.acquire("test", Floor.NONE, TIMEOUT);
    Registries.commit(Registries.lead(storage), "r1", "later");

    assertThatThrownBy(session.snapshot()::next).isInstanceOf(FencedException.class);
    session.snapshot().close();
    assertThatThrownBy(() -> Registries.commit(session, "r1", "late"))
        .isInstanceOf(FencedException.class);
  }
}
