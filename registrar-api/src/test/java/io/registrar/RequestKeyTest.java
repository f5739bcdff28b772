package io.registrar;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.annotation.JsonAlias;
import io.registrar.internal.registrar.request.Receipt;
import io.registrar.record.RecordType;
import io.registrar.testing.TestRegistrar;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestKeyTest {
  record Count(String id, long value) {
    static final RecordType<Count> TYPE = RecordType.json("count", Count.class, Count::id);
  }

  private static final Operation<Count> ADD =
      edit -> {
        Count next = new Count("c", edit.get(Count.TYPE, "c").map(Count::value).orElse(0L) + 1);
        edit.put(Count.TYPE, next);
        return next;
      };

  @AutoClose private final TestRegistrar registry = TestRegistrar.of(Count.TYPE);

  private long add(RequestKey key) {
    return registry.apply(key.once(Count.class, ADD)).value();
  }

  @Test
  void aRepeatGetsTheFirstResultAlsoAfterAFailover() {
    assertThat(add(RequestKey.of("ann", "k", "add"))).isEqualTo(1);
    assertThat(add(RequestKey.of("an", "nk", "add"))).as("another scope").isEqualTo(2);
    registry.failOver();
    assertThat(registry.perform(RequestKey.of("ann", "k", "add").once(Count.class, ADD)))
        .isEqualTo(new Outcome.Unchanged<>(new Count("c", 1), registry.registry().version()));
    assertThat(registry.registry().get(Count.TYPE, "c")).contains(new Count("c", 2));
  }

  record Charge(String order, long cents, Set<String> tags) {}

  record Renamed(String order, long cents, Set<String> tags) {}

  record Wider(String order, long cents, Set<String> tags, Optional<String> note) {}

  record Aliased(@JsonAlias("order") String id, long cents, Set<String> tags) {}

  record Refund(String order, long refunded) {}

  private static final Charge CHARGE = new Charge("o", 1999, Set.of("a", "b", "c", "d"));

  @ParameterizedTest
  @ValueSource(classes = {Charge.class, Renamed.class, Wider.class, Aliased.class})
  void aRepeatIsRecognisedByAClassThatKnowsEachField(Class<?> later) {
    RequestKey key = RequestKey.of("ann", "k", "o");
    registry.apply(key.once(Charge.class, edit -> CHARGE));

    assertThat(registry.perform(repeatAs(key, later))).isInstanceOf(Outcome.Unchanged.class);
  }

  @Test
  void aResultOfAnotherClassWithOtherFieldsIsOfAnotherRequest() {
    RequestKey key = RequestKey.of("ann", "k", "o");
    registry.apply(key.once(Charge.class, edit -> CHARGE));

    assertThat(registry.refuse(repeatAs(key, Refund.class)).reason()).contains("another request");
  }

  /** Each is what another version of the class has stored, or 1.10.0 where it names none. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "true  | {\"order\":\"o\",\"cents\":1,\"removed\":2}",
        "true  | {\"order\":\"o\"}",
        "true  | {\"id\":\"o\",\"cents\":1,\"tags\":[\"b\",\"a\"]}",
        "false | {\"order\":\"o\",\"refunded\":1}"
      })
  void aRepeatIsRecognisedByTheSameClassWhateverItsFields(boolean named, String stored) {
    RequestKey key = RequestKey.of("ann", "k", "o");
    registry.apply(key.once(Charge.class, edit -> CHARGE));
    Receipt own = registry.registry().all(Receipt.TYPE).findFirst().orElseThrow();
    assertThat(own.resultClass()).isEqualTo(Charge.class.getName());
    registry.apply(
        edit -> {
          edit.put(
              Receipt.TYPE,
              new Receipt(
                  own.id(),
                  own.fingerprint(),
                  stored,
                  own.at(),
                  60,
                  named ? own.resultClass() : null,
                  null,
                  null));
          return true;
        });

    assertThat(registry.perform(repeatAs(key, Charge.class))).isInstanceOf(Outcome.Unchanged.class);
  }

  private static <R> Operation<R> repeatAs(RequestKey key, Class<R> result) {
    return key.once(
        result,
        edit -> {
          throw new AssertionError("it runs again");
        });
  }

  @Test
  void theSameKeyWithAnotherFingerprintOrResultTypeIsRefused() {
    add(RequestKey.of("ann", "k", "add"));
    assertThat(registry.refuse(RequestKey.of("ann", "k", "sub").once(Count.class, ADD)).reason())
        .contains("used for another request");
    assertThat(
            registry.refuse(RequestKey.of("ann", "k", "add").once(Long.class, edit -> 1L)).reason())
        .contains("has taken effect before");
  }

  @Test
  void aUsedKeyIsToldFromTheOperationsOwnConflict() {
    add(RequestKey.of("ann", "k", "add"));
    var another = registry.refuse(RequestKey.of("ann", "k", "sub").once(Count.class, ADD));
    var unreadable = registry.refuse(RequestKey.of("ann", "k", "add").once(Long.class, edit -> 1L));
    for (Outcome.Refused<?> refused : List.of(another, unreadable)) {
      assertThat(refused.cause()).isEqualTo(Refusal.Cause.CONFLICT);
      assertThat(refused.keyWasUsed()).isTrue();
      assertThatThrownBy(refused::result)
          .isInstanceOfSatisfying(Refusal.class, it -> assertThat(it.keyWasUsed()).isTrue());
    }
    Operation<Count> own =
        edit -> {
          throw new Refusal(Refusal.Cause.CONFLICT, "not yet");
        };
    assertThat(registry.refuse(RequestKey.of("ann", "new", "").once(Count.class, own)).keyWasUsed())
        .isFalse();
  }

  @Test
  void aFormerFingerprintIsAcceptedButNotStored() {
    String content = RequestKey.fingerprintOf(List.of("add"));
    add(RequestKey.of("", "old", "add"));
    RequestKey both = RequestKey.of("", "old", content).alsoAccepting("add").alsoAccepting("plus");
    assertThat(add(both.keptFor(Duration.ofDays(2)))).isEqualTo(1);
    registry.refuse(RequestKey.of("", "old", content).alsoAccepting("sub").once(Count.class, ADD));

    assertThat(add(RequestKey.of("", "new", content).alsoAccepting("add"))).isEqualTo(2);
    assertThat(add(RequestKey.of("", "new", content))).isEqualTo(2);
    registry.refuse(RequestKey.of("", "new", "add").once(Count.class, ADD));
  }

  @Test
  void aRefusalIsNotRemembered() {
    RequestKey key = RequestKey.of("ann", "k", "add");
    registry.refuse(
        key.once(
            Count.class,
            edit -> {
              throw new Refusal(Refusal.Cause.CONFLICT, "not yet");
            }));
    assertThat(add(key)).isEqualTo(1);
  }

  @Test
  void plainValuesAreResultsToo() {
    RequestKey key = RequestKey.of("", "k", "");
    assertThat(registry.apply(key.once(String.class, edit -> "first \"\u00e4")))
        .isEqualTo("first \"\u00e4");
    assertThat(registry.apply(key.once(String.class, edit -> "second")))
        .isEqualTo("first \"\u00e4");
  }

  @SuppressWarnings("ArrayRecordComponent") // never equal to its decoded copy
  record Order(Map<String, Object> details, byte[] input) {}

  @Test
  void theFirstAnswerAndEachRepeatGetWhatIsStored() {
    Order order = new Order(Map.of("price", 9.99, "count", 2), new byte[] {1});
    Operation<Order> once = RequestKey.of("", "k", "").once(Order.class, edit -> order);
    for (int i = 0; i < 2; i++) {
      Order answer = registry.apply(once);
      assertThat(answer.details()).isEqualTo(Map.of("price", new BigDecimal("9.99"), "count", 2));
      assertThat(answer.input()).containsExactly(1);
      registry.failOver();
    }
  }

  record Keyed(Map<Count, String> byCount) {}

  @Test
  void aResultThatAPutWouldRefuseChangesNothing() {
    Operation<Keyed> unreadable = edit -> new Keyed(Map.of(ADD.perform(edit), ""));
    var refused = registry.refuse(RequestKey.of("", "k", "").once(Keyed.class, unreadable));
    assertThat(refused.cause()).isEqualTo(Refusal.Cause.INVALID);
    assertThat(refused.reason()).contains("result cannot be stored", "byCount");
    assertThat(registry.registry().count(Count.TYPE)).isZero();
  }

  @Test
  void eachReceiptIsKeptForItsOwnTime() {
    RequestKey brief = RequestKey.of("", "brief", "").keptFor(Duration.ofHours(1));
    RequestKey usual = RequestKey.of("", "usual", "");
    add(usual);
    add(brief);
    registry.failOver();
    registry.clock().advance(Duration.ofHours(23));
    await().until(() -> registry.registry().records().count(Receipt.KIND) < 2);
    assertThat(add(usual)).isEqualTo(1);
    assertThat(add(brief)).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"PT1S", "PT1.5S", "PT9223372036854775807.5S"})
  void aReceiptIsKeptNoShorterThanAsked(Duration kept) {
    RequestKey key = RequestKey.of("", "k", "").keptFor(kept);
    add(key);

    registry.clock().advance(Collections.min(List.of(kept, Duration.ofDays(365))));

    assertThat(registry.apply(key.once(Count.TYPE, ADD)).value()).isEqualTo(1);
  }

  /** The expected texts are what release 1.0.0 stores. */
  @Test
  void unusualResultsAreStoredAsBefore() {
    Instant at = Instant.parse("2030-01-01T00:00:00.120Z");
    Map.of(
            "\"ok\"", "\\\"ok\\\"",
            "\"a\\n/\"", "\\\"a\\\\n/\\\"",
            "\"\u00e4\"", "\\\"\u00e4\\\"")
        .forEach(
            (result, stored) ->
                assertThat(
                        Receipt.TYPE
                            .codec()
                            .encode(new Receipt("a", "b", result, at, 1, null, null, null), null))
                    .asString(UTF_8)
                    .isEqualTo(
                        "{\"id\":\"a\",\"fingerprint\":\"b\",\"result\":\""
                            + stored
                            + "\",\"at\":\"2030-01-01T00:00:00.120Z\",\"keptSeconds\":1}"));
  }

  @Test
  void theStoredFormStays() {
    add(RequestKey.of("ann", "k", "add"));
    assertThat(registry.registry().records().stored("registrar-receipt"))
        .map(it -> new String(it.value(), UTF_8))
        .containsExactly(
"""
{"id":"819b17503d17943200552a26cdb5da0792a3edc6a52d6a4f747e800d5c4a3d95",\
"fingerprint":"96a659d3804e3bbc86af03764bc3f1136a8b51c3efcaae729f1e37876f2c704a",\
"result":"{\\"id\\":\\"c\\",\\"value\\":1}","at":"2030-01-01T00:00:00Z","keptSeconds":86400,\
"resultClass":"io.registrar.RequestKeyTest$Count","migration":0,"kind":"count"}""");
  }
}
