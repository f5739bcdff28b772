package io.registrar.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.deser.ContextualDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.registrar.spi.StoredRecord;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A migration notices what its former type replaces by a fallback of its own. */
class OwnFallbackTest {
  enum State {
    OPEN,
    @JsonEnumDefaultValue
    UNKNOWN
  }

  @JsonDeserialize(using = Lenient.class)
  enum Marked {
    OPEN,
    @JsonEnumDefaultValue
    UNKNOWN
  }

  enum OfModule {
    OPEN,
    @JsonEnumDefaultValue
    UNKNOWN
  }

  /** Serves any enum, whose last constant is its fallback. */
  static class Lenient extends JsonDeserializer<Object> implements ContextualDeserializer {
    private Object[] constants = {};

    @Override
    public JsonDeserializer<?> createContextual(DeserializationContext context, BeanProperty any) {
      Lenient bound = new Lenient();
      bound.constants = context.getContextualType().getRawClass().getEnumConstants();
      return bound;
    }

    @Override
    public Object deserialize(JsonParser json, DeserializationContext context) throws IOException {
      return constants[json.getText().startsWith("o") ? 0 : constants.length - 1];
    }
  }

  static class LenientKeys extends KeyDeserializer {
    @Override
    public Object deserializeKey(String key, DeserializationContext context) {
      return key.startsWith("o") ? State.OPEN : State.UNKNOWN;
    }
  }

  static class Signs extends JsonSerializer<State> {
    @Override
    public void serialize(State state, JsonGenerator json, SerializerProvider any)
        throws IOException {
      json.writeString(state == State.OPEN ? "o" : "?");
    }
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type", defaultImpl = Cash.class)
  @JsonSubTypes(
      @JsonSubTypes.Type(
          value = Card.class,
          names = {"card", "plastic"}))
  interface Payment {}

  record Card(int sum) implements Payment {}

  record Cash(int sum) implements Payment {}

  @JsonTypeInfo(
      use = JsonTypeInfo.Id.NAME,
      include = JsonTypeInfo.As.EXISTING_PROPERTY,
      property = "type",
      visible = true,
      defaultImpl = AnyEvent.class)
  interface Event {}

  record AnyEvent(String type) implements Event {}

  record Order(
      int added,
      String note,
      @JsonDeserialize(using = Lenient.class) State state,
      @JsonDeserialize(contentUsing = Lenient.class) List<State> list,
      @JsonDeserialize(keyUsing = LenientKeys.class) Map<State, Integer> keys,
      @JsonDeserialize(using = Lenient.class) @JsonSerialize(using = Signs.class) State sign,
      Marked marked,
      OfModule ofModule,
      Payment payment,
      List<Payment> payments,
      Event event) {}

  private static final RecordType<String> TEXTS = RecordType.json("text", String.class, it -> "o");
  private static final RecordType<Order> FORMER =
      RecordType.of("order", JsonCodec.of(Order.class).withModules(module()), any -> "o");

  @SuppressWarnings("unchecked") // it gives the constants of the enum that it is asked for
  private static SimpleModule module() {
    JsonDeserializer<?> lenient = new Lenient();
    return new SimpleModule("own")
        .addDeserializer(OfModule.class, (JsonDeserializer<OfModule>) lenient);
  }

  private static List<RecordEntry> convert(String fields) {
    Migration migration = Migration.of(1, "texts").convert(FORMER, TEXTS, any -> "converted");
    byte[] stored = ("{" + fields.replace('\'', '"') + "}").getBytes(UTF_8);
    return new Conversion(List.of(migration), List.of(TEXTS), Runnable::run)
        .of(RecordEntry.of(new StoredRecord(FORMER.key("o"), stored)), 0, 1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'state':'SECRET'                       | an enum constant | state
          'state':'SECRET','note':'SECRET'       | an enum constant | state
          'list':['open','SECRET']               | an enum constant | list
          'keys':{'SECRET':1}                    | an enum constant | keys
          'sign':'SECRET'                        | an enum constant | sign
          'marked':'SECRET'                      | an enum constant | marked
          'ofModule':'SECRET'                    | an enum constant | ofModule
          'payment':{'type':'SECRET','sum':1}    | a subtype        | payment
          'payments':[{'sum':1,'type':'SECRET'}] | a subtype        | payments
          """)
  void whatItReplacesIsRefused(String fields, String part, String field) {
    assertThatThrownBy(() -> convert(fields))
        .hasMessageContaining("lacks " + part + " that is stored in the field '" + field + "';")
        .hasMessageNotContaining("SECRET");
  }

  /** None is stored as the former type would write it, so each is looked at closely. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "'state':'opened','list':['o'],'keys':{'open':1},'marked':'open','ofModule':'open'",
        "'state':'unknown','keys':{'UNKNOWN':1},'marked':'UNKNOWN','ofModule':'UNKNOWN'",
        "'sign':'?','state':null,'list':[null]",
        "'payment':{'sum':1},'payments':[{'type':'plastic','sum':1},{'type':'','sum':1}]",
        "'payment':{'type':'OwnFallbackTest$Cash','sum':1}",
        "'event':{'type':'kept'}"
      })
  void whatItKeepsOrOnlySpellsOtherwiseIsConverted(String fields) {
    assertThat(convert(fields)).map(RecordEntry::key).containsExactly(TEXTS.key("o"));
  }
}
