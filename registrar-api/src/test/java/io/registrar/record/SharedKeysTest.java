package io.registrar.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Records with equal keys in their maps hold each key once, however they came into memory. */
class SharedKeysTest {
  private record Offsets(String id, Map<String, Long> partitions) {
    Offsets {
      partitions = Map.copyOf(partitions);
    }
  }

  private static final RecordType<Offsets> TYPE =
      RecordType.json("offsets", Offsets.class, Offsets::id);

  @ParameterizedTest
  @CsvSource({"3, 10", "1000, 10", "3, 200"})
  void afterAPutAndAfterALoad(int keys, int length) {
    Records put = Records.EMPTY;
    for (int record = 0; record < 5; record++) {
      Map<String, Long> partitions = new HashMap<>();
      for (int key = 0; key < keys; key++) {
        partitions.put("p".repeat(length) + key, 1L);
      }
      put = put.with(TYPE, new Offsets("group-" + record, partitions));
    }

    assertThat(keyObjectsIn(put)).isEqualTo(keys);
    assertThat(keyObjectsIn(Records.load(put.stored().toList(), List.of(TYPE)))).isEqualTo(keys);
  }

  private static int keyObjectsIn(Records records) {
    Set<String> objects = Collections.newSetFromMap(new IdentityHashMap<>());
    records.all(TYPE).forEach(it -> objects.addAll(it.partitions().keySet()));
    return objects.size();
  }
}
