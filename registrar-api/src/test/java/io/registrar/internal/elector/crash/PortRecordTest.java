package io.registrar.internal.elector.crash;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.record.MasterInfo;
import io.registrar.record.Records;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PortRecordTest {
  private static final RecordKey KEY = new RecordKey("registrar-crash-detection", "leading");

  @Test
  void theFormatsStayReadable() {
    assertThat(PortRecord.ofLeader(ledByAnn("{'format':1,'master':'ann','address':'a:1','x':2}")))
        .contains(new PortRecord(1, "ann", "a:1"));
    assertThat(new PortGreeting("ann", "7-x").bytes())
        .asString(UTF_8)
        .isEqualTo("registrar-leadership 1 ann 7-x\n");
    assertThat(PortGreeting.parse("registrar-leadership 2 ann 7-x")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'format':1,'master':'an earlier process','address':'a:1'}",
        "{'format':2,'master':'ann','address':'a:1'}",
        "{'format':1,'master':'ann'}",
        "{'format':1,'address':'a:1'}",
        "damaged"
      })
  void anyOtherRecordIsIgnored(String json) {
    assertThat(PortRecord.ofLeader(ledByAnn(json))).isEmpty();
  }

  private static Records ledByAnn(String json) {
    StoredRecord stored = new StoredRecord(KEY, json.replace('\'', '"').getBytes(UTF_8));
    return Records.load(List.of(stored), List.of())
        .with(MasterInfo.TYPE, new MasterInfo("ann", "", "", ""));
  }
}
