package io.registrar.record;

import static io.registrar.record.KeptOrderTest.json;
import static io.registrar.record.KeptOrderTest.stored;
import static io.registrar.record.KeptOrderTest.type;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.registrar.spi.StoredRecord;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Which puts are refused, which come near that and are stored, and what a refusal says. */
class RefusedValuesTest {
  record Context(Map<String, Object> values) {}

  record Box<T>(T value) {}

  record Boxed(Box<Map<String, Object>> box) {}

  record Count(int value) {}

  record Masked(@JsonSerialize(using = ToStringSerializer.class) Map<String, Count> counts) {}

  record Checked(Map<String, Strict> all) {}

  record Strict(@JsonSerialize(using = ToStringSerializer.class) StringBuilder text) {
    @JsonCreator
    static Strict of(@JsonProperty("text") String text) {
      throw new IllegalArgumentException("not " + text);
    }
  }

  record Tree(Set<Tree> children, Object leaf) {}

  static final class Job {
    public String name = "a";
    public Object detail;
    private int attempts;

    int attempts() {
      return attempts;
    }
  }

  /** A list of the application's own, which is not one of the JDK's with a field added. */
  static final class Page extends AbstractList<String> {
    private final List<String> lines = new ArrayList<>();
    int total;

    @Override
    public void add(int index, String line) {
      lines.add(index, line);
    }

    @Override
    public String get(int index) {
      return lines.get(index);
    }

    @Override
    public int size() {
      return lines.size();
    }
  }

  record Result(Page page) {}

  private static final RecordType<Context> CONTEXT = type(Context.class);

  @Test
  void jsonFromAClientIsStoredAndCanBePutAgain() throws IOException {
    String text =
        "{'values':{'z':[12345678.0,-0.0,1e10,0.00001,6,12345678901,null],'a':{'b':null}}}";
    Context sent = new ObjectMapper().readValue(text.replace('\'', '"'), Context.class);
    Context read = Records.EMPTY.with(CONTEXT, sent).get(CONTEXT, "a").orElseThrow();
    assertThat(read.values.get("z")).asInstanceOf(LIST).startsWith(new BigDecimal("12345678"));
    assertThat(Records.EMPTY.with(CONTEXT, read).get(CONTEXT, "a")).contains(read);

    var plain = RecordType.json("any", Map.class, any -> "a");
    Map<?, ?> bare = Records.EMPTY.with(plain, sent.values).get(plain, "a").orElseThrow();
    assertThat(Records.EMPTY.with(plain, bare).get(plain, "a")).contains(read.values);
    assertThat(json(Records.EMPTY.with(type(Boxed.class), new Boxed(new Box<>(Map.of("n", 0.5))))))
        .isEqualTo("{'box':{'value':{'n':0.5}}}");
  }

  @Test
  void whatElseWouldChangeItsClassUnderObjectIsRefused() {
    for (Object value : List.of(6L, 0.5f, Instant.EPOCH, new Count(1), Set.of(1), Double.NaN)) {
      assertThatThrownBy(() -> Records.EMPTY.with(CONTEXT, new Context(Map.of("k", value))))
          .hasMessageContainingAll("'values'", "would come back as");
    }
    // Its reader would cast the decimal to a Double.
    assertThatThrownBy(() -> Records.EMPTY.with(type(Box.class), new Box<>(0.5)))
        .hasMessageContaining("'value'");
  }

  @Test
  void aFieldThatIsLostIsRefusedAlthoughTheBytesAreTheStoredOnes() {
    RecordType<Job> type = type(Job.class);
    Job job = new Job();
    Records records = Records.EMPTY.with(type, job);
    job.attempts++;
    assertThatThrownBy(() -> records.with(type, job))
        .hasMessageContainingAll("'attempts' of Job", "@JsonProperty");
  }

  @Test
  void aPutThatWouldLeaveOnlyAMisnamedFieldIsRefused() {
    record Counter(@Nullable Long lastNumber) {}
    RecordType<Counter> type = type(Counter.class);
    Records records = stored("{'lastNumber':2,'last_number':1}", type);
    assertThat(json(records.with(type, new Counter(3L))))
        .isEqualTo("{'lastNumber':3,'last_number':1}");
    assertThatThrownBy(() -> records.with(type, new Counter(null)))
        .hasMessageContaining("last_number");
  }

  @Test
  void aCollectionOfTheApplicationIsComparedByItsFields() {
    RecordType<Result> type = type(Result.class);
    Page page = new Page();
    page.add("a");
    assertThat(json(Records.EMPTY.with(type, new Result(page)))).isEqualTo("{'page':['a']}");
    page.total = 40;
    assertThatThrownBy(() -> Records.EMPTY.with(type, new Result(page)))
        .hasMessageContaining("'total'");
  }

  @Test
  void aCodecOfTheApplicationIsHeldToTheSameRule() {
    Codec<Job> names =
        new Codec<>() {
          @Override
          public Job decode(byte[] bytes) {
            Job job = new Job();
            job.name = new String(bytes, UTF_8);
            return job;
          }

          @Override
          public byte[] encode(Job job, byte @Nullable [] previous) {
            return job.name.getBytes(UTF_8);
          }
        };
    RecordType<Job> type = RecordType.of("any", names, any -> "a");
    Job job = new Job();
    assertThat(json(Records.EMPTY.with(type, job))).isEqualTo("a");
    job.detail = "forgotten";
    assertThatThrownBy(() -> Records.EMPTY.with(type, job)).hasMessageContaining("'detail' of Job");
  }

  @Test
  void aRefusalQuotesNoValue() {
    List<ThrowingCallable> puts =
        List.of(
            () ->
                Records.EMPTY.with(
                    CONTEXT, new Context(Map.of("secret", new StringBuilder("secret")))),
            () -> Records.EMPTY.with(CONTEXT, new Context(Map.of("secret", "secret\0"))),
            () ->
                Records.EMPTY.with(type(Masked.class), new Masked(Map.of("secret", new Count(1)))),
            () ->
                Records.EMPTY.with(
                    type(Checked.class),
                    new Checked(Map.of("secret", new Strict(new StringBuilder("secret"))))),
            () -> {
              byte[] other = "{\"value\":\"secret\"}".getBytes(UTF_8);
              RecordType<Count> type = type(Count.class);
              Records.load(List.of(new StoredRecord(type.key("a"), other)), List.of())
                  .with(type, new Count(1));
            });
    assertThat(puts)
        .allSatisfy(
            put ->
                assertThatIllegalArgumentException()
                    .isThrownBy(put)
                    .withMessageContaining("the field '")
                    .withMessageNotContaining("secret"));
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aLossDeepInAValueIsFoundWithoutRetracingEachLevel() {
    Object nested = 6L;
    Tree tree = new Tree(Set.of(), 6L);
    for (int i = 0; i < 60; i++) {
      nested = new LinkedHashMap<>(Map.of("a", 1, "b", nested));
      tree =
          new Tree(
              Set.of(new Tree(Set.of(), 1), new Tree(Set.of(), 2), new Tree(Set.of(), 3), tree), 0);
    }
    Context context = new Context(Map.of("k", nested));
    Tree top = tree;
    assertThatThrownBy(() -> Records.EMPTY.with(CONTEXT, context)).hasMessageContaining("Long");
    assertThatThrownBy(() -> Records.EMPTY.with(type(Tree.class), top))
        .hasMessageContainingAll("'leaf'", "Long");
  }

  @Test
  void theRisksNameWhatOnlySomeValuesWouldShow() {
    assertThat(JsonCodec.of(Job.class).risks())
        .containsOnlyKeys(Job.class.getName() + ".attempts", Job.class.getName() + ".detail");
    assertThat(JsonCodec.of(Count.class).risks()).isEmpty();
  }
}
