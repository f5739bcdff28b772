package io.registrar.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.registrar.fixture.junit.Ids;
import io.registrar.fixture.junit.Search;
import io.registrar.fixture.junit.ThisRun;
import io.registrar.spi.RecordKey;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class KeysTest {
  private static final List<String> LETTERS =
      List.of("", "\0", "\n", " ", "!", "\"", "#", "@", "a", "\177", Ids.of(0), Ids.of(1));

  private record Parts(String text, long number, Instant time) {
    static final Comparator<Parts> ORDER =
        Comparator.comparing(Parts::text, Ids.ORDER)
            .thenComparingLong(Parts::number)
            .thenComparing(Parts::time);

    String key() {
      return Keys.of(text, number, time);
    }
  }

  /** Stored ids hold these keys, so no expectation here may ever change. */
  @Test
  void theFormatIsFrozen() {
    assertThat(Keys.of()).isEmpty();
    assertThat(Keys.of("web", 7, 10L, "")).isEqualTo("web!a7!b10!!");
    assertThat(Keys.of("\0 !\"#/\u00e9")).isEqualTo("\"@\"`\"a\"b#/\u00e9!");
    assertThat(Keys.of(0, -1, -10, -11)).isEqualTo("a0!Z9!Z0!Y89!");
    assertThat(Keys.of(Long.MIN_VALUE, Long.MAX_VALUE))
        .isEqualTo("H0776627963145224192!s9223372036854775807!");
    assertThat(Keys.of(Instant.EPOCH, Instant.ofEpochMilli(-1))).isEqualTo("a0a0!Z9i999000000!");
    assertThat(Keys.of(Instant.MIN, Instant.MAX))
        .isEqualTo("J68442985832780800a0!q31556889864403199i999999999!");
  }

  @Test
  void anotherSortOfPartIsRefusedByItsClass() {
    for (Object part : new Object[] {(short) 1, (byte) 1, 1.0, 'a', DayOfWeek.MONDAY, null}) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> Keys.of("web", part))
          .withMessageEndingWith(
              "got %s; convert it to one of these",
              part == null ? null : part.getClass().getName());
    }
  }

  @Test
  @Search
  void keysAreIdsThatSortAsTheirPartsAndBeginWithTheKeysOfTheirFirstParts() {
    long seed = ThisRun.seed(36);
    Random random = new Random(seed);
    for (int step = 0; step < ThisRun.cases(3_000, 30_000); step++) {
      Parts one = new Parts(text(random), number(random), time(random));
      Parts other =
          new Parts(
              random.nextBoolean() ? one.text : text(random),
              random.nextBoolean() ? one.number : number(random),
              time(random));
      String where = "seed " + seed + ", step " + step;
      String key = RecordKey.requireId(one.key());

      assertThat(Integer.signum(Ids.ORDER.compare(key, other.key())))
          .as(where)
          .isEqualTo(Integer.signum(Parts.ORDER.compare(one, other)));
      assertThat(key.startsWith(Keys.of(other.text)))
          .as(where)
          .isEqualTo(one.text.equals(other.text));
      assertThat(key.startsWith(Keys.of(other.text, other.number)))
          .as(where)
          .isEqualTo(one.text.equals(other.text) && one.number == other.number);
    }
  }

  private static String text(Random random) {
    StringBuilder text = new StringBuilder();
    random.ints(random.nextInt(4), 0, LETTERS.size()).forEach(i -> text.append(LETTERS.get(i)));
    return text.toString();
  }

  private static long number(Random random) {
    return random.nextLong() >> random.nextInt(64);
  }

  private static Instant time(Random random) {
    return Instant.ofEpochSecond(
        number(random) >> 10, random.nextInt(1_000_000_000) >> random.nextInt(30));
  }
}
