package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.Batch;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecentCommitsTest {
  private final RecentCommits commits = new RecentCommits();

  @ParameterizedTest
  @CsvSource({"12000, 10, 2000", "12, 1000000, 4"})
  void aFeedThatLagsGetsTheSameCommits(int count, int valueBytes, long forgotten) throws Exception {
    byte[][] values = new byte[count + 1][valueBytes];
    for (int version = 1; version <= count; version++) {
      Arrays.fill(values[version], (byte) version);
      Batch batch = Batch.of(Header.EMPTY).put(new RecordKey("note", "n"), values[version]).build();
      EntryPayload changes = EntryPayload.of(batch);
      commits.add(new RecentCommits.Commit(version, 1, PayloadCodec.encode(changes)));
    }

    assertThat(after(forgotten - 1)).isInstanceOf(ChangeEvent.StartFromSnapshot.class);
    for (int version = (int) forgotten + 1; version <= count; version++) {
      assertThat(valueAt(version)).isEqualTo(values[version]);
    }
  }

  private byte[] valueAt(long version) throws Exception {
    return ((ChangeEvent.Committed) after(version - 1)).batch().puts().get(0).value();
  }

  private ChangeEvent after(long version) throws Exception {
    return commits.next(version, 0, () -> false).orElseThrow();
  }
}
