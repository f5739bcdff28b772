package io.registrar.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.RegistrarOptions;
import io.registrar.record.Agent;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.record.Weight;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * What an earlier release has stored is written again to the same bytes, and so keeps its digest.
 * {@link OpenedRegistry} checks that each kept store holds exactly these records.
 */
class ReleasedBytesTest {
  /** The embedder's type, as {@code WriteStores} declares it. */
  record Job(String name, List<Step> steps, Optional<Duration> limit) {}

  record Step(String command, int retries, String shell) {}

  /** It has fields that no release knows, so only the stored bytes can supply them. */
  private static final RecordKey LATER_AGENT = Agent.TYPE.key("later");

  /** The audit trail appends this to a decision's JSON; it is no part of the value. */
  private static final String THINNABLE = ",\"thinnable\":true}";

  @ParameterizedTest
  @EnumSource
  void everyJsonRecordIsWrittenAsItWas(Release release) throws IOException {
    Map<String, RecordType<?>> types = new HashMap<>();
    RegistrarOptions.BUILT_IN.forEach(type -> types.put(type.kind(), type));
    types.put("job", RecordType.json("job", Job.class, Job::name));
    types.put("invention", RecordType.json("invention", Weight.class, Weight::role));
    List<StoredRecord> json =
        release.records().stream().filter(stored -> !stored.key().kind().equals("blob")).toList();
    assertThat(json).isNotEmpty();
    for (StoredRecord stored : json) {
      assertThat(types).containsKey(stored.key().kind());
      writeAgain(types.get(stored.key().kind()), stored);
    }
  }

  private static <V> void writeAgain(RecordType<V> type, StoredRecord stored) {
    // A value of its own: a put of the very object that the records hold would encode nothing.
    V value = type.codec().decode(stored.value());
    String text = new String(stored.value(), UTF_8);
    assertWritten(
        Records.load(List.of(stored), List.of(type)).with(type, value), stored.key(), text);
    if (!stored.key().equals(LATER_AGENT)) {
      assertWritten(Records.EMPTY.with(type, value), stored.key(), text.replace(THINNABLE, "}"));
    }
  }

  private static void assertWritten(Records records, RecordKey key, String expected) {
    assertThat(records.bytes(key).orElseThrow()).asString(UTF_8).as("%s", key).isEqualTo(expected);
  }
}
