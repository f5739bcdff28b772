package io.registrar.record;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Keys that cannot be sorted are refused with advice that the caller can follow. */
class JsonMapKeysTest {
  private record Offer(Map<Currency, Long> prices, List<Map<Locale, String>> titles) {}

  private record Labels(Map<String, String> byName) {}

  @Test
  void aComponentIsNamed() {
    assertRefused(
        new Offer(Map.of(Currency.getInstance("EUR"), 1L), List.of()), "prices", Currency.class);
  }

  @Test
  void aNestedMapIsNamed() {
    assertRefused(
        new Offer(Map.of(), List.of(Map.of(Locale.UK, "tea"))), "titles.[0]", Locale.class);
  }

  @Test
  void aNullKeyAmongStringsIsNotAdvisedToUseStrings() {
    Map<String, String> byName = new HashMap<>();
    byName.put(null, "tea");
    RecordType<Labels> type = RecordType.json("labels", Labels.class, any -> "one");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> type.codec().encode(new Labels(byName), null))
        .withMessageContaining("byName")
        .withMessageNotContaining("use strings as keys");
  }

  private static void assertRefused(Offer offer, String path, Class<?> key) {
    RecordType<Offer> type = RecordType.json("offer", Offer.class, any -> "one");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> type.codec().encode(offer, null))
        .withMessageContainingAll(
            path + ": ", "must be Comparable", key.getName() + " is not", "use strings as keys")
        .withMessageNotContaining("SerializationFeature");
  }
}
