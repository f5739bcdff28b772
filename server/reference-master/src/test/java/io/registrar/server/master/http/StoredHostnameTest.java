package io.registrar.server.master.http;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.junit.ThisRun;
import io.registrar.record.Agent;
import io.registrar.record.AgentInfo;
import io.registrar.record.Records;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredHostnameTest {
  private static final RecordKey KEY = Agent.TYPE.key("a");
  private static final List<String> PARTS =
      List.of("hostname", "hostname", "Web-1", "\"", ":", "\\", "\t", "İ", "😀", "\ufffd");

  @Test
  void isTheNameThatWasPut() {
    long seed = ThisRun.seed(1);
    Random random = new Random(seed);
    for (int round = 0; round < ThisRun.cases(2_000); round++) {
      AgentInfo info = new AgentInfo(text(random), 1, Map.of(text(random), text(random)), Map.of());
      Agent agent = Agent.registered(text(random), info);
      Records records = Records.EMPTY.with(Agent.TYPE, agent);
      assertThat(StoredHostname.of(records.stored().findFirst().orElseThrow()))
          .as("seed %d, %s", seed, agent)
          .isEqualTo(agent.hostname());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'hostname':'17'",
        "'hostname' : '17'",
        "'hostname':'1\\u0037'",
        "'hostname':'other','hostname':'17'",
        "'attributes':{'hostname':'other'},'hostname':'17'",
        "'attributes':{'hostname':'other'},'h\\u006fstname':'17'"
      })
  void isWhatARecordOfAnotherWriterDecodesTo(String fields) {
    String text = ("{" + fields + ",'id':'a','port':1,'state':'REGISTERED'}").replace('\'', '"');
    for (byte[] bytes : List.of(text.getBytes(UTF_8), text.getBytes(UTF_16LE))) {
      assertThat(StoredHostname.of(new StoredRecord(KEY, bytes))).isEqualTo("17");
    }
  }

  private static String text(Random random) {
    return random
        .ints(random.nextInt(1, 3), 0, PARTS.size())
        .mapToObj(PARTS::get)
        .collect(Collectors.joining());
  }
}
