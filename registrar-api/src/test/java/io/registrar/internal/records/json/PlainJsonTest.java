package io.registrar.internal.records.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.registrar.fixture.junit.ThisRun;
import io.registrar.internal.registrar.request.Receipt;
import io.registrar.record.Agent;
import io.registrar.record.AgentInfo;
import io.registrar.record.Digest;
import io.registrar.record.JsonCodec;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Differential fuzzing: whatever the fast path does not decline, it does exactly as Jackson. */
@Tag("slow")
class PlainJsonTest {
  private static final long SEED = ThisRun.seed(1);
  private static final int VALUES = ThisRun.cases(250);
  private static final int MUTATIONS = 40;
  private static final TextBinding DIGEST = new TextBinding(Digest.class, Digest::parse);
  private static final Pattern TOKEN = Pattern.compile("\"[^\"]*\"|[\\w.-]+");
  private static final Pattern FIELD = Pattern.compile(",?\"\\w+\":(\"[^\"]*\"|[\\w.-]+)");
  private static final String[] FRAGMENTS =
      """
      , : { } [ ] " \\ . - E e + 0 1 6 9 00 -0 -0.0 1. .5 1.00 1.0E999 1.0E-7 null true false "" {} []
      2147483648 4294967297 9223372036854775808 18446744073709551617 9007199254740993.0
      ,"later":1 \\u0041 "GONE" "gone" "5" "pt1s" "P1D" "2023-02-29T00:00:00Z"
      "2016-12-31T23:59:60Z" "2020-01-01T24:00:00Z" "0000-01-01T00:00:00.1Z"
      """
          .split("\\s+");

  private final Random random = new Random(SEED);

  static Stream<String> classes() {
    return PlainJson.BUILT_IN.stream().sorted();
  }

  @ParameterizedTest
  @MethodSource("classes")
  <V> void agreesWithJackson(Class<V> type) throws ReflectiveOperationException {
    PlainJson<V> fast = PlainJson.of(type, DIGEST);
    JacksonCodec<V> jackson = new JacksonCodec<>(type);
    JsonCodec<V> codec = JsonCodec.of(type);
    RandomValues values = new RandomValues(random);
    int roundTrips = 0;
    int mutantsRead = 0;
    for (int i = 0; i < VALUES; i++) {
      V value = type.cast(values.of(type));
      assertSameResult(
          value, () -> text(codec.encode(value, null)), () -> text(jackson.encode(value, null)));
      byte[] bytes = fast.encode(value);
      if (bytes == null) {
        continue;
      }
      assertThat(codec.decode(bytes)).isEqualTo(value).isEqualTo(jackson.decode(bytes));
      assertThat(fast.encodeWhole(value).back()).isEqualTo(value);
      roundTrips += fast.decode(bytes) != null ? 1 : 0;
      for (int m = 0; m < MUTATIONS; m++) {
        String text = m % 4 == 3 ? mutate(mutate(text(bytes))) : mutate(text(bytes));
        byte[] mutant = text.getBytes(StandardCharsets.ISO_8859_1);
        boolean read = fast.decode(mutant) != null;
        mutantsRead += read ? 1 : 0;
        // What is declined goes to Jackson itself: a sample of that is enough.
        if (read || m == 0) {
          assertSameResult(text, () -> codec.decode(mutant), () -> jackson.decode(mutant));
          assertSameResult(
              text,
              () -> text(codec.encode(value, mutant)),
              () -> text(jackson.encode(value, mutant)));
        }
      }
    }
    assertThat(roundTrips).as("values that took the fast path").isGreaterThan(VALUES / 3);
    assertThat(mutantsRead).as("mutants that took the fast path").isGreaterThan(VALUES / 3);
  }

  @Test
  @SuppressWarnings("unchecked")
  void declinesAMapThatHoldsOtherTypesThanItDeclares() {
    for (Map<?, ?> polluted : List.of(Map.of("rack", 1), Map.of(1, "rack"))) {
      AgentInfo info = new AgentInfo("host", 1, (Map<String, String>) polluted, Map.of());
      assertThat(PlainJson.of(Agent.class, DIGEST).encode(Agent.registered("a", info))).isNull();
    }
  }

  @Test
  void takesAReceiptWhoseResultIsFullOfQuotes() {
    PlainJson<Receipt> fast = PlainJson.of(Receipt.class, DIGEST);
    JacksonCodec<Receipt> jackson = new JacksonCodec<>(Receipt.class);
    JsonCodec<Receipt> codec = JsonCodec.of(Receipt.class);
    String alphabet = "\"\"\\\\/{}:nu0 \u00e9\u20ac";
    for (int i = 0; i < VALUES; i++) {
      StringBuilder result = new StringBuilder();
      random.ints(i % 12, 0, alphabet.length()).forEach(at -> result.append(alphabet.charAt(at)));
      Receipt receipt =
          new Receipt("a", "b", result.toString(), Instant.EPOCH, 1, "a.B$C", 2, "job");
      byte[] stored = jackson.encode(receipt, null);
      assertThat(fast.decode(stored)).isEqualTo(receipt);
      assertThat(fast.encode(receipt)).isEqualTo(stored);
      for (int m = 0; m < MUTATIONS; m++) {
        byte[] mutant = mutate(text(stored)).getBytes(StandardCharsets.ISO_8859_1);
        if (fast.decode(mutant) != null) {
          assertSameResult(text(mutant), () -> codec.decode(mutant), () -> jackson.decode(mutant));
        }
      }
    }
  }

  public record Rivals(String name) {
    public static Rivals valueOf(String name) {
      return new Rivals(name);
    }

    public static Rivals fromString(String name) {
      return new Rivals(name);
    }
  }

  @Test
  void declinesARecordWhoseFactoriesJacksonCannotTellApart() {
    JacksonCodec<Rivals> jackson = new JacksonCodec<>(Rivals.class);
    byte[] bytes = jackson.encode(Rivals.valueOf("a"), null);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> jackson.roundTrip(Rivals.fromString("a"), bytes));

    assertThat(PlainJson.of(Rivals.class, DIGEST)).isNull();
  }

  private String mutate(String json) {
    int at = random.nextInt(json.length() + 1);
    String before = json.substring(0, at);
    String after = json.substring(Math.min(json.length(), at + random.nextInt(2)));
    String fragment = FRAGMENTS[random.nextInt(FRAGMENTS.length)];
    return switch (random.nextInt(9)) {
      case 0 -> before;
      case 1 -> before + after;
      case 2 -> before + (char) random.nextInt(256) + after;
      case 3 -> before + random.nextInt(10) + after;
      case 4 -> before + fragment + after;
      case 5 ->
          before
              + FIELD.matcher(json.substring(at)).replaceFirst(random.nextBoolean() ? "" : "$0$0");
      default -> {
        int value = json.indexOf(':', at) + 1;
        yield json.substring(0, value)
            + TOKEN.matcher(json.substring(value)).replaceFirst(Matcher.quoteReplacement(fragment));
      }
    };
  }

  private static void assertSameResult(Object input, Supplier<?> actual, Supplier<?> expected) {
    assertThat(resultOf(actual)).as("seed %d: %s", SEED, input).isEqualTo(resultOf(expected));
  }

  private static Object resultOf(Supplier<?> call) {
    try {
      return call.get();
    } catch (IllegalArgumentException e) {
      return "refused: " + e.getMessage();
    }
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }
}
