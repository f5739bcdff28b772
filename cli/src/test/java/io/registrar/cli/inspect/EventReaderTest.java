package io.registrar.cli.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.registrar.spi.StorageCatalog;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventReaderTest {
  /** A standby without its storage goes on sending heartbeats, but no changes. */
  @Test
  void aStreamBreaksOnceItsMastersCopyIsOutOfDate() throws IOException {
    String stream = heartbeat(30_000) + heartbeat(30_001);
    EventReader events =
        new EventReader(
            new ByteArrayInputStream(stream.getBytes(UTF_8)),
            new ChangePrinter(new WatchVerb(StorageCatalog.of(List.of()))));

    assertThat(events.advance()).isEqualTo("here");
    assertThatIOException().isThrownBy(events::advance).withMessageContaining("out of date");
  }

  private static String heartbeat(int ageMillis) {
    return "event: heartbeat\ndata: {\"ageMillis\":" + ageMillis + "}\nid: here\n\n";
  }
}
