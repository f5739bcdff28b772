package io.registrar.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.junit.ThisRun;
import io.registrar.spi.StoredRecord;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The quick ways through a snapshot's lines give what the general ones give. */
class LineShortcutsTest {
  private static final String BYTES = "{}[]\",:\\/-+.019eEunt \t\n\r\0\177\200\303\251\377";
  private static final List<String> VALUES =
      List.of(
          "{\"id\":\"a\\\"1\\\\\",\"n\":[0,-10.25,true,false,null,{},[]],\"m\":{\"\":\"\\n\"}}",
          "[[1],{\"a\":2}]",
          "\"text\"",
          "-0.5",
          "null");
  private static final List<String> LINES =
      List.of(
          "{\"kind\":\"agent\",\"id\":\"a1\",\"json\":{\"id\":\"a1\"}}",
          "{\"kind\":\"k\",\"id\":\"\\\"\303\251\",\"json\":1}",
          "{\"kind\":\"k\",\"id\":\"a b\",\"base64\":\"AAEC\"}");

  private final Random random = new Random(ThisRun.seed(1));

  @Test
  void usualValuesNeedNoParser() {
    assertThat(VALUES).allMatch(it -> CompactJson.matches(it.getBytes(UTF_8)));
  }

  @Test
  void whatIsCompactIsJsonToTheParser() {
    for (int i = 0; i < ThisRun.cases(50_000); i++) {
      assertSameVerdict(changed(VALUES));
    }
  }

  @Test
  void theParsersLimitsHold() {
    for (int size : new int[] {100, 101, 997, 1_001, 50_001}) {
      for (String value :
          List.of(
              "[".repeat(size) + "]".repeat(size),
              "{\"a\":".repeat(size) + "1" + "}".repeat(size),
              "1".repeat(size),
              "0." + "1".repeat(size),
              "{\"" + "n".repeat(size) + "\":1}")) {
        assertSameVerdict(value.getBytes(UTF_8));
      }
    }
  }

  @Test
  void aLineGivesTheParsersRecordOrRefusal() {
    for (int i = 0; i < ThisRun.cases(10_000); i++) {
      byte[] line = changed(LINES);
      assertThat(outcome(RecordLine::read, line))
          .as(new String(line, ISO_8859_1))
          .isEqualTo(outcome(RecordLine::parse, line));
    }
  }

  @Test
  void linesComeBackWhereverTheReadsEnd() throws IOException {
    List<String> lines = new ArrayList<>();
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (int i = 0; i < 2_000; i++) {
      lines.add("é".repeat(i == 1_000 ? 100_000 : random.nextInt(8)));
      all.writeBytes((lines.get(i) + "\n").getBytes(UTF_8));
    }
    LineReader reader =
        new LineReader(
            new ByteArrayInputStream(all.toByteArray()) {
              @Override
              public synchronized int read(byte[] into, int from, int most) {
                return super.read(into, from, Math.min(most, 1 + random.nextInt(40)));
              }
            });

    for (String line : lines) {
      assertThat(reader.next().orElseThrow()).isEqualTo(line.getBytes(UTF_8));
    }
    assertThat(reader.next()).isEmpty();
  }

  private static void assertSameVerdict(byte[] value) {
    if (CompactJson.matches(value)) {
      assertThat(RecordLine.isOneLineOfJson(value)).as(new String(value, ISO_8859_1)).isTrue();
    }
  }

  private static Object outcome(Function<byte[], StoredRecord> reader, byte[] line) {
    try {
      return reader.apply(line);
    } catch (IllegalArgumentException e) {
      return e.toString();
    }
  }

  /** One of these, with a few bytes added, replaced, deleted or cut off. */
  private byte[] changed(List<String> samples) {
    StringBuilder text = new StringBuilder(samples.get(random.nextInt(samples.size())));
    for (int left = random.nextInt(3); left >= 0 && !text.isEmpty(); left--) {
      int at = random.nextInt(text.length());
      char other = BYTES.charAt(random.nextInt(BYTES.length()));
      switch (random.nextInt(7)) {
        case 0, 1 -> text.insert(random.nextInt(text.length() + 1), other);
        case 2, 3 -> text.setCharAt(at, other);
        case 4, 5 -> text.deleteCharAt(at);
        default -> text.setLength(at);
      }
    }
    return text.toString().getBytes(ISO_8859_1);
  }
}
