package io.registrar.jdbc.internal.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * The form of a condition decides how long the server takes, and whether a commit fits a packet.
 */
class MySqlRecordsTest {
  private final MySqlRecords records = new MySqlRecords("r");

  @Test
  void theIdsOfAKindAreOneList() {
    List<RecordKey> keys =
        List.of(new RecordKey("a", "3"), new RecordKey("b", "2"), new RecordKey("a", "1"));
    assertThat(records.conditions(keys))
        .containsExactly(
            " where name = x'72' and (kind=x'61' and id in (x'31',x'33')"
                + " or kind=x'62' and id in (x'32'))");
  }

  @Test
  void keysOfDifferentKindsTakeAtMostTwiceTheirCountedBytes() {
    List<RecordKey> keys =
        IntStream.range(0, 1000).mapToObj(n -> new RecordKey("k" + n, "1")).toList();
    assertThat(String.join("", records.conditions(keys)).length())
        .isLessThan(2 * keys.stream().mapToInt(StoredRecord::countedBytes).sum());
  }
}
