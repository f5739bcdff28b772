package io.registrar.admin.internal.watch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.RecordKey;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WatchEventsTest {
  private static final RecordKey KEY = new RecordKey("note", "a\r\nb");

  @Test
  void noIdOrValueBreaksALine() throws Exception {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    WatchEvents events = new WatchEvents(out);
    for (String value : List.of("[1,\r2]", "\n\nevent: x", "[1]")) {
      events.change(KEY, Optional.of(value.getBytes(UTF_8)));
    }
    String head = "data: {\"kind\":\"note\",\"id\":\"a\\r\\nb\",";
    assertThat(out.toString(UTF_8).lines())
        .hasSize(9)
        .contains(
            head + "\"base64\":\"WzEsDTJd\"}",
            head + "\"base64\":\"CgpldmVudDogeA==\"}",
            head + "\"json\":[1]}");
  }
}
