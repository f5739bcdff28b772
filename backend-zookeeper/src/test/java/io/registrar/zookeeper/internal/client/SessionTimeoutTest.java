package io.registrar.zookeeper.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.OptionSpelling;
import io.registrar.spi.Storage;
import io.registrar.zookeeper.Registries;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.Test;

/** The servers have bounds of their own for the time after which they give up a client. */
class SessionTimeoutTest {
  @Test
  void bothNumbersAndTheSettingAreNamed() {
    assertThat(
            new SessionTimeout(Duration.ofSeconds(10), Duration.ofSeconds(10))
                .difference(OptionSpelling.FLAGS))
        .isEmpty();
    assertThat(
            new SessionTimeout(Duration.ofSeconds(1), Duration.ofSeconds(4))
                .difference(OptionSpelling.FLAGS))
        .hasValueSatisfying(
            text -> assertThat(text).contains("4secs applies", "1secs", "minSessionTimeout"));
    assertThat(
            new SessionTimeout(Duration.ofMinutes(5), Duration.ofSeconds(40))
                .difference(OptionSpelling.FLAGS))
        .hasValueSatisfying(
            text -> assertThat(text).contains("40secs applies", "5mins", "maxSessionTimeout"));
  }

  @Test
  void timeoutAboveTheServersLimitWarnsOnce() throws Exception {
    PrintStream before = System.err;
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    try (TestingServer server = new TestingServer()) {
      System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
      try (Storage storage =
          Registries.open(
              "zk://" + server.getConnectString() + "/long",
              Map.of("zk_session_timeout", "1hrs"))) {
        Registries.commit(Registries.lead(storage), "a", "1");
      }
    } finally {
      System.setErr(before);
    }
    assertThat(log.toString(StandardCharsets.UTF_8))
        .containsOnlyOnce("--zk_session_timeout")
        .containsOnlyOnce("maxSessionTimeout");
  }
}
