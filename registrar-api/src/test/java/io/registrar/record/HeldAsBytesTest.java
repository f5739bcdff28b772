package io.registrar.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class HeldAsBytesTest {
  record Note(String id, int size) {}

  private static final RecordType<Note> NOTE = RecordType.json("note", Note.class, Note::id);

  /** Loses the case, and spoils the array that it is given. */
  private static final class Careless implements Codec<String> {
    @Override
    public String decode(byte[] bytes) {
      String text = new String(bytes, UTF_8);
      bytes[0] = '?';
      return text;
    }

    @Override
    public byte[] encode(String value, byte @Nullable [] previous) {
      return value.getBytes(UTF_8);
    }
  }

  @Test
  void theSameIsStoredAndNoValueIsKept() {
    RecordType<Note> held = NOTE.heldAsBytes();
    Note note = new Note("a", 1);
    Records records = Records.EMPTY.with(held, note);
    assertThat(records.digest()).isEqualTo(Records.EMPTY.with(NOTE, note).digest());
    assertThat(records.all(held).findFirst().orElseThrow())
        .isEqualTo(note)
        .isNotSameAs(records.all(held).findFirst().orElseThrow());
  }

  @Test
  void everyReadGivesWhatTheBytesDecodeToWithAnyCodec() {
    RecordType<String> held = RecordType.of("text", new Careless(), any -> "a").heldAsBytes();
    Records records = Records.EMPTY.with(held, "text");
    assertThat(records.get(held, "a")).contains("text");
    assertThat(records.all(held)).containsExactly("text");
    assertThat(records.with(held, "text")).isSameAs(records);
  }

  @Test
  void unknownFieldsSurviveARewrite() {
    RecordType<Note> held = NOTE.heldAsBytes();
    byte[] later = "{\"id\":\"a\",\"size\":1,\"later\":2}".getBytes(UTF_8);
    Records records = Records.load(List.of(new StoredRecord(held.key("a"), later)), List.of(held));
    assertThat(records.with(held, new Note("a", 3)).bytes(held.key("a")).orElseThrow())
        .asString(UTF_8)
        .contains("\"size\":3", "\"later\":2");
  }

  /** Receipts are loaded so, and a string for each would be a tenth of their heap. */
  @Test
  void recordsOfAnUnknownKindShareItsName() {
    RecordKey key = new RecordKey(new String("note".getBytes(UTF_8), UTF_8), "a");
    Records records = Records.load(List.of(new StoredRecord(key, new byte[1])), List.of());
    assertThat(records.shared(key).orElseThrow().key().kind()).isSameAs("note");
  }

  @Test
  void itCombinesWithExpiryInEitherOrder() {
    Duration day = Duration.ofDays(1);
    assertThat(NOTE.expiring(any -> Optional.empty(), day).heldAsBytes().expiry()).isPresent();
    assertThat(NOTE.heldAsBytes().expiring(any -> Optional.empty(), day).retainsValues()).isFalse();
  }
}
