package io.registrar.record;

import static io.registrar.record.KeptOrderTest.json;
import static io.registrar.record.KeptOrderTest.stored;
import static io.registrar.record.KeptOrderTest.type;
import static java.time.temporal.ChronoUnit.MICROS;
import static java.time.temporal.ChronoUnit.MILLIS;
import static java.time.temporal.ChronoUnit.MINUTES;
import static java.time.temporal.ChronoUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a codec, a pattern or a map's key may drop of a time, and the advice if it drops more. */
class StoredTimesTest {
  private static final String TO_SECONDS = "yyyy-MM-dd'T'HH:mm:ssXXX";
  private static final String ALL = "yyyy-MM-dd'T'HH:mm:ss.SSSSSSSSSXXX'['VV']'";
  private static final Instant AT = Instant.parse("2030-10-27T01:30:07.123456789Z");
  private static final ZonedDateTime BERLIN = AT.atZone(ZoneId.of("Europe/Berlin"));

  record Seen(Object at) {}

  record Slot(@JsonFormat(pattern = TO_SECONDS) ZonedDateTime start) {}

  record Slots(@JsonFormat(pattern = TO_SECONDS) Set<ZonedDateTime> starts) {}

  record InUtc(@JsonFormat(pattern = TO_SECONDS, timezone = "UTC") ZonedDateTime start) {}

  record Load(Map<ZonedDateTime, Integer> byHour) {}

  record ByOffset(Map<OffsetDateTime, Integer> byHour) {}

  record Whole(
      @JsonFormat(pattern = ALL) ZonedDateTime start,
      @JsonFormat(pattern = "dd.MM.yyyy") LocalDate day,
      ZonedDateTime plain) {}

  @Test
  void anOwnCodecMayCutATimeToMicrosMillisOrSeconds() {
    List<Function<Instant, Object>> kinds =
        List.of(
            at -> at,
            at -> at.atZone(BERLIN.getZone()),
            at -> at.atOffset(ZoneOffset.UTC),
            at -> at.atOffset(ZoneOffset.UTC).toLocalDateTime(),
            at -> Duration.between(Instant.EPOCH, at),
            Date::from);
    for (Function<Instant, Object> kind : kinds) {
      Seen put = new Seen(kind.apply(AT));
      for (ChronoUnit unit : List.of(MICROS, MILLIS, SECONDS)) {
        Seen cut = new Seen(kind.apply(AT.truncatedTo(unit)));
        assertThat(back(readingAs(cut), put)).isEqualTo(cut);
      }
      for (Instant other : List.of(AT.truncatedTo(MINUTES), AT.plusMillis(1))) {
        assertThatThrownBy(() -> back(readingAs(new Seen(kind.apply(other))), put))
            .hasMessageContaining("'at'");
      }
    }
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void eachCutTimeInASetFindsItsOwnCopy() {
    for (int size : List.of(2, 3, 20_000)) {
      Set<Instant> put = new LinkedHashSet<>();
      Set<Instant> cut = new HashSet<>();
      for (int i = size - 1; i >= 0; i--) {
        put.add(Instant.ofEpochMilli(i).plusNanos(1_001));
        cut.add(Instant.ofEpochMilli(i));
      }
      assertThat(back(readingAs(new Seen(cut)), new Seen(put)).at).isEqualTo(cut);
    }
    Seen two = new Seen(Set.of(AT, AT.plusNanos(1)));
    assertThatThrownBy(() -> back(readingAs(new Seen(Set.of(AT.truncatedTo(MILLIS)))), two))
        .hasMessageContaining("'at'");
  }

  @Test
  void aTimeInEtcUtcComesBackInZ() {
    ZonedDateTime put = AT.truncatedTo(SECONDS).atZone(ZoneId.of("Etc/UTC"));
    assertThat(back(type(Slot.class), new Slot(put)).start).hasToString("2030-10-27T01:30:07Z");
    assertThat(back(type(Load.class), new Load(Map.of(put, 1))).byHour)
        .hasToString("{2030-10-27T01:30:07Z=1}");
  }

  @Test
  void theAdviceForAPatternCanBeFollowed() {
    assertThatThrownBy(() -> back(type(Slot.class), new Slot(BERLIN)))
        .hasMessageContainingAll("'start'", "withFixedOffsetZone()")
        .hasMessageNotContaining("Berlin");
    ZonedDateTime fixed = BERLIN.withFixedOffsetZone();
    assertThatThrownBy(() -> back(type(Slot.class), new Slot(fixed)))
        .hasMessageContainingAll("'start'", "truncatedTo(ChronoUnit.SECONDS)");
    Slot followed = new Slot(fixed.truncatedTo(SECONDS));
    assertThat(back(type(Slot.class), followed)).isEqualTo(followed);

    Slots several = new Slots(Set.of(BERLIN, BERLIN.plusDays(1), BERLIN.plusDays(2)));
    assertThatThrownBy(() -> back(type(Slots.class), several))
        .hasMessageContainingAll("'starts'", "withFixedOffsetZone()");
    assertThatThrownBy(() -> back(type(InUtc.class), new InUtc(followed.start)))
        .hasMessageContainingAll("'start'", "withZoneSameInstant");
    InUtc converted = new InUtc(followed.start.withZoneSameInstant(ZoneOffset.UTC));
    assertThat(back(type(InUtc.class), converted).start).isEqualTo(converted.start);
  }

  @Test
  void theAdviceForAKeyCanBeFollowed() {
    Load refused = new Load(Map.of(BERLIN, 1, BERLIN.plusDays(1), 2, BERLIN.plusDays(2), 3));
    assertThatThrownBy(() -> back(type(Load.class), refused))
        .hasMessageContainingAll("'byHour'", "withFixedOffsetZone()");
    Load followed = new Load(Map.of(BERLIN.withFixedOffsetZone(), 1));
    assertThat(back(type(Load.class), followed)).isEqualTo(followed);

    RecordType<ByOffset> changed = type(ByOffset.class);
    String text = json(Records.EMPTY.with(type(Load.class), followed));
    assertThat(stored(text, changed).get(changed, "a"))
        .contains(new ByOffset(Map.of(BERLIN.toOffsetDateTime(), 1)));
  }

  @Test
  void theRisksNameOnlyKeysAndPatternsThatDropSomething() {
    assertThat(JsonCodec.of(Slot.class).risks()).containsOnlyKeys(Slot.class.getName() + ".start");
    assertThat(JsonCodec.of(Slots.class).risks()).hasSize(1);
    assertThat(JsonCodec.of(Load.class).risks()).containsOnlyKeys(Load.class.getName() + ".byHour");
    assertThat(JsonCodec.of(ByOffset.class).risks()).isEmpty();
    assertThat(JsonCodec.of(Whole.class).risks()).isEmpty();
    Whole whole = new Whole(BERLIN, BERLIN.toLocalDate(), BERLIN);
    assertThat(back(type(Whole.class), whole)).isEqualTo(whole);
  }

  static <V> V back(RecordType<V> type, V value) {
    return Records.EMPTY.with(type, value).get(type, "a").orElseThrow();
  }

  /** A type with a codec of the application, which reads whatever was put as the given value. */
  static <V> RecordType<V> readingAs(V read) {
    Codec<V> codec =
        new Codec<>() {
          @Override
          public V decode(byte[] bytes) {
            return read;
          }

          @Override
          public byte[] encode(V value, byte @Nullable [] previous) {
            return new byte[] {1};
          }
        };
    return RecordType.of("any", codec, any -> "a");
  }
}
