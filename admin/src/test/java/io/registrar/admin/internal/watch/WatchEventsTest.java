package io.registrar.admin.internal.watch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.record.Digest;
import io.registrar.spi.RecordKey;
import java.io.ByteArrayOutputStream;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WatchEventsTest {
  private static final RecordKey KEY = new RecordKey("note", "a\r\nb");

  private static String at(long version) {
    return "r:1:" + version + ":" + new Digest(0, version);
  }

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

  @Test
  void onlyRecentPositionsBetweenUpdatesAreResumed() {
    RecentKeys recent = new RecentKeys();
    recent.add(at(1), List.of(KEY));
    recent.add(at(5), List.of(KEY));
    assertThat(recent.since(at(1))).containsExactly(KEY, KEY);
    assertThat(recent.since(at(3))).as("a record may have come and gone").isEmpty();
    recent.add(at(6), Collections.nCopies(RecentKeys.MAX_KEYS - 1, KEY));
    assertThat(recent.since(at(1))).isEmpty();
    assertThat(recent.since(at(5))).isNotEmpty();
  }
}
