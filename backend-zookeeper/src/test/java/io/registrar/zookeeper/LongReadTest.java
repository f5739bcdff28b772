package io.registrar.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.Batch;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StorageException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A read does not begin again because the journal cannot tell what was committed meanwhile. */
@Tag("slow")
class LongReadTest {
  private static final int RECORDS = 200;
  private static final String LONG = "an id that is too long for the name of a node ";

  /** Two requests list the records, and the third fetches them. */
  private static final int FETCH = 3;

  @AutoClose private CommitsBetween registry;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    registry = CommitsBetween.start(directory);
    registry.commit(many("r", RECORDS, "old"));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void moreCommitsThanTheJournalKeeps(long seed) throws Exception {
    Random random = new Random(seed);

    int attempts =
        registry.readAround(
            request -> {
              int commits = request <= FETCH ? 350 : request < 12 ? random.nextInt(60) : 0;
              for (int i = 0; i < commits; i++) {
                commitAny(random);
              }
            });

    assertThat(attempts).isOne();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, FETCH, FETCH + 1, FETCH + 2, FETCH + 3})
  void aCommitTooLargeForTheJournal(int when) throws Exception {
    int attempts =
        registry.readAround(
            request -> {
              if (request == when) {
                registry.commit(many(LONG, 1_300, "new"));
              } else if (request < when) {
                registry.commit(Registries.put("r1", "before request " + request));
              }
            });

    assertThat(attempts).isOne();
  }

  @Test
  void theJournalTellsWhatHappenedWithoutAConnection() throws Exception {
    assertThat(readAroundALostConnection(many("new", 10, "new"))).isOne();
  }

  @Test
  void whatNeitherWatchNorJournalCanTellIsReadAgain() throws Exception {
    assertThat(readAroundALostConnection(many(LONG, 1_300, "new"))).isEqualTo(2);
  }

  private int readAroundALostConnection(Batch meanwhile) throws Exception {
    return registry.readAround(
        request -> {
          if (request == FETCH) {
            registry.disconnectReader();
            registry.commit(meanwhile);
          }
        });
  }

  /** Creates, changes or deletes a record, or moves it to a larger node. */
  private void commitAny(Random random) throws StorageException {
    RecordKey key = Registries.key((random.nextInt(5) == 0 ? LONG : "r") + random.nextInt(300));
    String value = (random.nextInt(50) == 0 ? "larger ".repeat(700) : "") + random.nextLong();
    Batch.Builder batch = Batch.of(Header.EMPTY);
    registry.commit(
        (random.nextInt(3) == 0 ? batch.delete(key) : batch.put(key, value.getBytes(UTF_8)))
            .build());
  }

  private static Batch many(String prefix, int count, String value) {
    return Registries.many(prefix, count, value.getBytes(UTF_8)).build();
  }
}
