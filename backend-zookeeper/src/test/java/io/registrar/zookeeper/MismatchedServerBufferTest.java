package io.registrar.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.zookeeper.Quorum;
import io.registrar.spi.Batch;
import io.registrar.spi.LimitExceededException;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three servers, of which one in turn has not been given the buffer that the others have. */
@Tag("long")
class MismatchedServerBufferTest {
  private static final int BUFFER = 8 << 20;
  private static final List<String> LARGER = List.of("-Djute.maxbuffer=" + BUFFER);
  private static final List<String> DEFAULT = List.of();

  private static Batch batchOf(long bytes) {
    return Registries.many("r", (int) (bytes / 101_000), new byte[100_000]).build();
  }

  private static Storage open(Quorum quorum) throws Exception {
    return Registries.open(
        "zk://" + quorum.addresses() + "/large", Map.of("zk_max_buffer", Integer.toString(BUFFER)));
  }

  /** They still serve, and start again: what a leader has logged, each follower has to take. */
  private static void assertThatAllLive(Quorum quorum, List<List<String>> options)
      throws Exception {
    for (int i = 0; i < options.size(); i++) {
      assertThat(quorum.server(i).isAlive()).as("server %d", i).isTrue();
      quorum.restart(i, options.get(i));
    }
  }

  @Test
  void largestBatchIsRefusedIfOneServerHasASmallerBuffer() throws Exception {
    List<List<String>> options = new ArrayList<>(Collections.nCopies(3, LARGER));
    try (Quorum quorum = Quorum.start(40, LARGER)) {
      for (int forgotten = 0; forgotten < 3; forgotten++) {
        options.set(forgotten, DEFAULT);
        quorum.restart(forgotten, DEFAULT);
        try (Storage storage = open(quorum)) {
          StorageSession session = Registries.lead(storage);
          Batch largest = batchOf(storage.limits().maxBatchBytes());

          assertThatThrownBy(() -> session.commit(largest, Registries.TIMEOUT))
              .isInstanceOf(LimitExceededException.class)
              .hasMessageContaining(quorum.address(forgotten));

          session.commit(batchOf(storage.usualBatch().bytes()), Registries.TIMEOUT);
          assertThatAllLive(quorum, options);
        }
        options.set(forgotten, LARGER);
        quorum.restart(forgotten, LARGER);
      }

      try (Storage storage = open(quorum)) {
        Batch largest = batchOf(storage.limits().maxBatchBytes());
        Registries.lead(storage).commit(largest, Registries.TIMEOUT);
        assertThatAllLive(quorum, options);
        assertThat(Registries.read(storage)).hasSize(largest.keys());
      }
    }
  }
}
