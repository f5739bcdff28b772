package io.registrar.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.registrar.internal.records.failure.UnreadableRecordsException;
import io.registrar.spi.StoredRecord;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A field whose type cannot hold what is stored makes its record unreadable, and no other does. */
class MisreadingTest {
  private static final JsonCodec<Fields> CODEC = JsonCodec.of(Fields.class);

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  @JsonSubTypes(@JsonSubTypes.Type(name = "mail", value = Mail.class))
  interface Work {}

  record Mail(int tries, Set<String> to, double cost) implements Work {}

  record Fields(
      @JsonAlias("former") int i,
      Long l,
      short s,
      byte b,
      BigInteger big,
      float f,
      double d,
      int[] ints,
      double[] doubles,
      OptionalInt maybe,
      Optional<Long> optional,
      Map<String, List<Integer>> nested,
      Set<String> set,
      Set<Set<Integer>> sets,
      LocalDate day,
      Instant at,
      Date date,
      Work work) {}

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      i        | 'i':0.5                          | 'i':2.0
      i        | 'former':-0.5                    | 'former':1E3
      l        | 'l':1.5                          | 'l':9223372036854775807
      s        | 's':1.5                          | 's':-32768
      b        | 'b':200                          | 'b':-128
      big      | 'big':0.5                        | 'big':123456789012345678901234567890
      f        | 'f':0.3333333333333333           | 'f':0.1
      f        | 'f':16777217                     | 'f':16777216
      f        | 'f':1.0E300                      | 'f':1.0E30
      d        | 'd':9007199254740993             | 'd':9007199254740992
      d        | 'd':0.12345678901234567890123    | 'd':0.50000000000000000000000
      d        | 'd':1E-400                       | 'd':'NaN'
      d        | 'd':1E99999999999                | 'd':4.9E-324
      ints     | 'ints':[1,2.5]                   | 'ints':[1,2]
      doubles  | 'doubles':[9007199254740993]     | 'doubles':[0.1,3]
      maybe    | 'maybe':0.5                      | 'maybe':1
      optional | 'optional':0.5                   | 'optional':null
      nested   | 'nested':{'secret':[0.5]}        | 'nested':{'secret':[1,1]}
      set      | 'set':['a','a']                  | 'set':['a','b']
      sets     | 'sets':[[1],[2,2]]               | 'sets':[[1,2,3],[],[4]]
      day      | 'day':'2020-01-01T10:00:00'      | 'day':'2020-01-01'
      at       | 'at':'2020-01-01T10:00:00+02:00' | 'at':'2020-01-01T10:00:00.123456789Z'
      date     | 'date':'2020-01-01T10:00:00.123456Z' | 'date':'2020-01-01T10:00:00.123+00:00'
      tries    | 'work':{'tries':0.5,'@type':'mail'} | 'work':{'tries':1,'cost':0.1,'@type':'mail'}
      to       | 'work':{'to':['a','a'],'@type':'mail'} | 'work':{'to':['a','b'],'@type':'mail'}
      """)
  void onlyTheValueThatDoesNotFitIsRefused(String field, String lossy, String fitting) {
    assertThat(lost(lossy)).containsExactly(field);
    assertThat(lost(fitting)).isEmpty();
  }

  @Test
  @Tag("slow")
  void whatATypeHasWrittenIsNeverRefused() {
    Random random = new Random(1);
    for (int i = 0; i < 20_000; i++) {
      float f = Float.intBitsToFloat(random.nextInt());
      double d = Double.longBitsToDouble(random.nextLong());
      if (Float.isFinite(f) && Double.isFinite(d)) {
        String json =
            "'f':"
                + f
                + ",'d':"
                + d
                + ",'at':'"
                + Instant.ofEpochMilli(random.nextLong())
                + "','day':'"
                + LocalDate.ofEpochDay(random.nextInt())
                + "'";
        assertThat(lost(json)).as(json).isEmpty();
      }
    }
  }

  @Test
  void suchRecordsDoNotLoad() {
    record Job(String id, int weight) {}
    RecordType<Job> type = RecordType.json("misread-job", Job.class, Job::id);
    List<StoredRecord> stored =
        List.of(
            new StoredRecord(type.key("j0"), json("'id':'j0','weight':1")),
            new StoredRecord(type.key("j1"), json("'id':'j1','weight':0.5")),
            new StoredRecord(type.key("j2"), json("'id':'j2','weight':0.5")));
    assertThatThrownBy(() -> Records.load(stored, List.of(type)))
        .isInstanceOfSatisfying(
            UnreadableRecordsException.class,
            e -> assertThat(e.keys()).containsExactly(type.key("j1"), type.key("j2")))
        .hasMessageContaining("[weight]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "last_number",
        "LAST-NUMBER",
        "LastNumber",
        "last.number",
        "lastnumber",
        "_last number_"
      })
  void anAbsentComponentThatIsStoredInAnotherSpellingIsLost(String stored) {
    record Counter(String id, long lastNumber) {}
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Tolerant(long lastNumber) {}
    record Outer(List<Counter> counters, Tolerant tolerant, Map<String, Long> map) {}
    Map<String, Boolean> losses =
        Map.of(
            "'counters':[{'X':1,'id':'a'}]", true,
            "'counters':[{'id':'a','lastNumber':1},{'id':'b','X':1}]", true,
            "'tolerant':{'X':1}", true,
            "'counters':[{'X':1,'lastNumber':2}]", false,
            "'counters':[{'X':null}]", false,
            "'counters':[{'Xs':1,'last_':1,'_':1,'':1}]", false,
            "'counters':[{'next_number':1}],'map':{'X':1}", false);
    losses.forEach(
        (fields, loses) -> {
          Set<String> lost =
              HealthyReadsTest.lost(
                  JsonCodec.of(Outer.class), "{" + fields.replace("X", stored) + "}");
          assertThat(lost)
              .as(fields)
              .isEqualTo(loses ? Set.of("lastNumber (stored as " + stored + ")") : Set.of());
        });
  }

  private static Set<String> lost(String fields) {
    return HealthyReadsTest.lost(CODEC, "{" + fields + "}");
  }

  private static byte[] json(String fields) {
    return ("{" + fields.replace('\'', '"') + "}").getBytes(UTF_8);
  }
}
