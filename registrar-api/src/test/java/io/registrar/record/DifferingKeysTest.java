package io.registrar.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.junit.Ids;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DifferingKeysTest {
  private static final List<String> KINDS = List.of("a", "b", "c");

  private final Random random = new Random(11);

  @Test
  void findsExactlyTheDifferencesBetweenVersionsOfEveryHeight() {
    for (int ids : List.of(3, 40, 1500)) {
      List<Records> versions = new ArrayList<>(List.of(Records.EMPTY));
      for (int round = 0; round < 30; round++) {
        Records last = versions.get(round);
        Records next = changed(last, ids, random.nextInt(round % 3 == 0 ? 4 * ids : 5));
        versions.add(next);
        check(last, next);
        check(next, versions.get(random.nextInt(versions.size())));
      }
      Records unrelated = Records.load(versions.get(29).stored().toList(), List.of());
      check(unrelated, versions.get(30));
    }
  }

  private Records changed(Records before, int ids, int changes) {
    Records after = before;
    for (int i = 0; i < changes; i++) {
      RecordKey key = new RecordKey(KINDS.get(random.nextInt(3)), Ids.of(random.nextInt(ids)));
      byte[] value = {(byte) random.nextInt(2)};
      after =
          random.nextInt(4) == 0
              ? after.without(key)
              : after.with(RecordEntry.of(new StoredRecord(key, value)));
    }
    return after;
  }

  private static void check(Records one, Records other) {
    List<RecordKey> expected =
        Stream.concat(one.stored(), other.stored())
            .map(StoredRecord::key)
            .filter(
                key -> !Arrays.equals(one.bytes(key).orElse(null), other.bytes(key).orElse(null)))
            .sorted(Comparator.comparing(RecordKey::kind).thenComparing(RecordKey::id, Ids.ORDER))
            .distinct()
            .toList();
    List<RecordKey> found = new ArrayList<>();
    one.differences(other).forEachRemaining(found::add);
    assertThat(found).isEqualTo(expected);
  }
}
