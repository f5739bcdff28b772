package io.registrar.admin.internal.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class JsonDocumentTest {
  @Test
  void theNamesInEarlierBodiesDoNotGetABodyRefused() {
    // All these names have one hash in Jackson.
    IntStream.range(1 << 14, 1 << 15)
        .filter(bits -> Integer.bitCount(bits) == 8)
        .mapToObj(bits -> Integer.toBinaryString(bits).replace("0", "aaaa").replace("1", "bbbb"))
        .map(name -> ("{\"attribute-of" + name + "\":1}").getBytes(UTF_8))
        .forEach(body -> assertThat(JsonDocument.parse(body, List.of())).hasSize(1));
  }
}
