package io.registrar.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.registrar.fixture.junit.Search;
import io.registrar.fixture.junit.ThisRun;
import io.registrar.record.ElementModel.Score;
import io.registrar.record.ElementModel.Shape;
import io.registrar.spi.StoredRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An older version edits lists and sets. Each element must keep its own unknown field. */
class ElementIdentityTest {
  private static final int PUTS = ThisRun.cases(700, 3_500);

  @Test
  @Search
  void withAnIdNothingIsGainedLostOrRefused() {
    for (Shape shape : List.of(Shape.TEXT_ID, Shape.NUMBER_ID)) {
      for (boolean set : List.of(false, true)) {
        ElementModel model = new ElementModel(shape, set, ThisRun.seed(1)).run(PUTS);
        assertThat(model.actual).as("%s, set: %s", shape, set).isEqualTo(new Score(0, 0, 0));
        assertThat(model.byIndex.gains()).as("what the edits put to the test").isPositive();
      }
    }
  }

  @Test
  @Search
  void withoutOneTheFieldsDoFarBetterThanTheIndex() {
    Score actual = new Score(0, 0, 0);
    Score byIndex = new Score(0, 0, 0);
    List<Shape> shapes = List.of(Shape.NAME, Shape.LONG_NUMBER, Shape.TWO_TEXTS, Shape.ANONYMOUS);
    for (Shape shape : shapes) {
      for (boolean set : List.of(false, true)) {
        ElementModel model = new ElementModel(shape, set, ThisRun.seed(1)).run(PUTS);
        System.out.println(
            shape + ", set " + set + ": " + model.actual + ", by index " + model.byIndex);
        actual = actual.plus(model.actual);
        byIndex = byIndex.plus(model.byIndex);
      }
    }
    System.out.println(actual + ", by index " + byIndex);

    assertThat(actual.gains()).isLessThanOrEqualTo(byIndex.gains() * 28 / 100);
    assertThat(actual.losses()).isLessThanOrEqualTo(byIndex.losses() * 58 / 100);
    assertThat(actual.refusals()).isLessThanOrEqualTo(2 * shapes.size() * PUTS / 200);
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_OBJECT)
  @JsonSubTypes(@JsonSubTypes.Type(value = Card.class, name = "card"))
  interface InObject {}

  record Card(String id, int limit) implements InObject {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_ARRAY)
  @JsonSubTypes(@JsonSubTypes.Type(value = Loan.class, name = "loan"))
  interface InArray {}

  record Loan(String id, int limit) implements InArray {}

  @Test
  void theIdOfAWrappedSubtypeCountsToo() {
    record Wallet(List<InObject> cards, List<InArray> loans) {}
    assertThat(
            rewritten(
                "{'cards':[{'card':{'id':'a','limit':1,'x':1}},{'card':{'id':'b','limit':2,'x':2}}],"
                    + "'loans':[['loan',{'id':'a','limit':1,'x':1}],['loan',{'id':'b','limit':2,'x':2}]]}",
                new Wallet(List.of(new Card("b", 1)), List.of(new Loan("b", 1)))))
        .isEqualTo(
            "{'cards':[{'card':{'id':'b','limit':1,'x':2}}],'loans':[['loan',{'id':'b','limit':1,'x':2}]]}");
  }

  record Step(String name, String state) {}

  record Queue(List<Step> steps) {}

  @Test
  void contradictingFieldsAreRefusedOnlyWhileSomethingIsUnknown() {
    String steps = "{'steps':[{'name':'a','state':'RUNS'%s},{'name':'b','state':'WAITS'}]}";
    Queue next = new Queue(List.of(new Step("b", "RUNS")));

    assertThat(rewritten(steps.replace("%s", ""), next))
        .isEqualTo("{'steps':[{'name':'b','state':'RUNS'}]}");
    assertThatThrownBy(() -> rewritten(steps.replace("%s", ",'x':1"), next))
        .hasMessageContainingAll("either of two", "separate puts", "'id'");
  }

  @SuppressWarnings("unchecked") // its own class
  private static <V> String rewritten(String stored, V value) {
    RecordType<V> type = RecordType.json("any", (Class<V>) value.getClass(), any -> "a");
    byte[] bytes = stored.replace('\'', '"').getBytes(UTF_8);
    Records before = Records.load(List.of(new StoredRecord(type.key("a"), bytes)), List.of(type));
    return new String(before.with(type, value).bytes(type.key("a")).orElseThrow(), UTF_8)
        .replace('"', '\'');
  }
}
