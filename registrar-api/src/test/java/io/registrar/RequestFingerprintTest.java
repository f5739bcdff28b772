package io.registrar;

import static io.registrar.RequestKey.fingerprintOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.registrar.spi.MalformedTextException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Currency;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RequestFingerprintTest {
  record Submission(String command) {}

  interface Later {
    record Submission(
        int retries, String command, boolean urgent, Optional<String> note, @Nullable Long limit) {}
  }

  record Start(Object first, Object second) {}

  record Stop(Object first, Object second) {}

  record Login(@JsonIgnore String password) {}

  static class Base {
    String command = "backup";
  }

  static final class Bean extends Base {
    transient int cache;
  }

  static final class Ring {
    final Ring next = this;
  }

  /** Receipts hold these hashes, so none may ever change. */
  @Test
  void theFormatStays() {
    assertThat(fingerprintOf(new Submission("backup")))
        .isEqualTo("1c7211e3037dc912b3f4780d4183e4c8aace57f58d319b11fc56479d93a6d6e4");
    assertThat(fingerprintOf(new Bean()))
        .isEqualTo("fabcc784336f98b9c4bdc15b30b647b047c9ccb2f9c4f98f1e534a141c22edad");
    assertThat(fingerprintOf(Map.of("days", Set.of(DayOfWeek.MONDAY, DayOfWeek.FRIDAY), "a", true)))
        .isEqualTo("4d2f17a5a13ea92ef2b083dd080f1ee0369918c7bcbc4e54292ed7d703867e29");
    assertThat(fingerprintOf(List.of(0, -1200L, new BigDecimal("9.990"), 0.1, Double.NaN)))
        .isEqualTo("f84e190e48dbdd27af931e968f86f58a5ba483b9a04ff2faa5ccb9e2dd4f490d");
    assertThat(
            fingerprintOf(Arrays.asList(null, "\0\u00e4\ud83d", new byte[] {1, -1}, new int[] {7})))
        .isEqualTo("f1794bc4ccf9fc0341551105d96abd31a73cee3a11c88a80e9d8df5e81ad9b13");
  }

  @Test
  void theTextsOfJavasOwnValuesStay() {
    assertText("2030-01-01T00:00:00.120Z", Instant::parse);
    assertText("2030-01-01T00:00:00.120Z", text -> Date.from(Instant.parse(text)));
    assertText("PT1H0.5S", Duration::parse);
    assertText("P1Y2D", Period::parse);
    assertText("2030-01-02", LocalDate::parse);
    assertText("09:00", LocalTime::parse);
    assertText("2030-01-02T09:00", LocalDateTime::parse);
    assertText("09:00+01:00", OffsetTime::parse);
    assertText("2030-01-02T09:00+01:00", OffsetDateTime::parse);
    assertText("2030-01-02T09:00+01:00[Europe/Berlin]", ZonedDateTime::parse);
    assertText("2030", Year::parse);
    assertText("2030-01", YearMonth::parse);
    assertText("--01-02", MonthDay::parse);
    assertText("Europe/Berlin", ZoneId::of);
    assertText("00000000-0000-0000-0000-00000000000a", UUID::fromString);
    assertText("urn:a:b", URI::create);
    assertText("EUR", Currency::getInstance);
    assertText("de_DE", text -> Locale.GERMANY);
    assertText("c", text -> 'c');
  }

  private static void assertText(String text, Function<String, Object> parse) {
    assertThat(fingerprintOf(parse.apply(text))).as(text).isEqualTo(fingerprintOf(text));
  }

  @Test
  void generatedRequestsShareAFingerprintExactlyIfTheyAreEqual() {
    Map<String, Object> seen = new HashMap<>();
    for (int seed = 0; seed < 5000; seed++) {
      Object request = draw(new Random(seed), new Random(1), 3);
      String fingerprint = fingerprintOf(request);
      assertThat(fingerprintOf(draw(new Random(seed), new Random(2), 3)))
          .as("seed %d", seed)
          .isEqualTo(fingerprint);
      assertThat(seen.computeIfAbsent(fingerprint, any -> request)).isEqualTo(request);
    }
    assertThat(seen).hasSizeGreaterThan(2000);
  }

  /** Of few scalars, so that many requests differ only in their structure. */
  private static Object draw(Random content, Random order, int depth) {
    List<Object> scalars = List.of("", "1", "a", "aa", "true", "\ud83d", "\ud83e", 0, 1, 10, true);
    int sort = depth == 0 ? 0 : content.nextInt(6);
    if (sort == 0) {
      return scalars.get(content.nextInt(scalars.size()));
    }
    List<Object> parts = new ArrayList<>();
    for (int left = sort > 3 ? 2 : content.nextInt(4); left > 0; left--) {
      parts.add(draw(content, order, depth - 1));
    }
    if (sort == 1) {
      return parts;
    } else if (sort == 2) {
      Collections.shuffle(parts, order);
      return new LinkedHashSet<>(parts);
    } else if (sort == 3) {
      Map<Object, Object> drawn = new LinkedHashMap<>();
      parts.forEach(part -> drawn.put(draw(content, order, 0), part));
      List<Map.Entry<Object, Object>> entries = new ArrayList<>(drawn.entrySet());
      Collections.shuffle(entries, order);
      Map<Object, Object> shuffled = new LinkedHashMap<>();
      entries.forEach(entry -> shuffled.put(entry.getKey(), entry.getValue()));
      return shuffled;
    }
    return sort == 4 ? new Start(parts.get(0), parts.get(1)) : new Stop(parts.get(0), parts.get(1));
  }

  @Test
  void anAddedComponentCountsOnlyOnceItIsSet() {
    assertThat(fingerprintOf(new Later.Submission(0, "a", false, Optional.empty(), null)))
        .isEqualTo(fingerprintOf(new Submission("a")));
    assertAllDiffer(
        new Submission("a"),
        new Later.Submission(1, "a", false, Optional.empty(), null),
        new Later.Submission(0, "a", true, Optional.empty(), null),
        new Later.Submission(0, "a", false, Optional.of(""), null),
        new Later.Submission(0, "a", false, Optional.empty(), 0L));
  }

  @Test
  void whatAClientCanMeanDifferentlyDiffers() {
    assertAllDiffer(Map.of(), Collections.singletonMap("a", null), Map.of("a", List.of()));
    assertAllDiffer(new Start("a", List.of()), new Start("a", Optional.empty()));
    assertAllDiffer(new Login("a"), new Login("b"));
    assertAllDiffer(new byte[] {1}, new byte[] {1, 0}, new byte[] {2}, List.of(1));
    assertAllDiffer(Long.MAX_VALUE, Long.MAX_VALUE - 1, new BigDecimal("100E+2147483647"));
  }

  @Test
  void aNumbersClassAndACacheDoNotCount() {
    assertThat(
            List.<Object>of(
                10L,
                10.0,
                10f,
                BigInteger.TEN,
                new BigDecimal("10.0"),
                OptionalInt.of(10),
                OptionalLong.of(10),
                OptionalDouble.of(10)))
        .map(RequestKey::fingerprintOf)
        .containsOnly(fingerprintOf(10));
    Bean used = new Bean();
    used.cache = 1;
    assertThat(fingerprintOf(used)).isEqualTo(fingerprintOf(new Bean()));
  }

  @Test
  void whatCouldDifferBetweenProcessesIsRejected() {
    Runnable lambda = () -> {};
    for (Object unfit :
        List.of(
            new Object(),
            lambda,
            new AtomicInteger(),
            new PriorityQueue<String>(),
            JsonNodeFactory.instance.objectNode())) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> fingerprintOf(new Start("a", unfit)))
          .withMessageContaining(unfit.getClass().getName())
          .isNotInstanceOf(MalformedTextException.class);
    }
  }

  @Test
  void depthIsLimited() {
    Object deep = "a";
    for (int i = 0; i < 1000; i++) {
      deep = List.of(deep);
    }
    assertThat(fingerprintOf(deep)).hasSize(64);
    List<Object> deeper = List.of(deep);
    assertThatThrownBy(() -> fingerprintOf(deeper)).isInstanceOf(MalformedTextException.class);
  }

  @Test
  void aRequestThatContainsItselfIsRejected() {
    Object[] array = new Object[1];
    array[0] = array;
    Map<Object, Object> asValue = new HashMap<>();
    asValue.put("a", asValue);
    Map<Object, Object> asKey = new HashMap<>();
    asKey.put(asKey, "a");

    for (Object request : List.of(array, asValue, asKey, new Ring())) {
      assertThatThrownBy(() -> fingerprintOf(request)).isInstanceOf(MalformedTextException.class);
    }
  }

  private static void assertAllDiffer(Object... requests) {
    assertThat(Arrays.stream(requests).map(RequestKey::fingerprintOf)).doesNotHaveDuplicates();
  }
}
