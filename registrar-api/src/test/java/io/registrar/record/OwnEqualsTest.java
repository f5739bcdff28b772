package io.registrar.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonManagedReference;
import com.fasterxml.jackson.annotation.JsonValue;
import io.registrar.CapturedLog;
import io.registrar.record.EqualsTypes.Bare;
import io.registrar.record.EqualsTypes.BareEntity;
import io.registrar.record.EqualsTypes.BareMore;
import io.registrar.record.EqualsTypes.ById;
import io.registrar.record.EqualsTypes.ByIdMore;
import io.registrar.record.EqualsTypes.Open;
import io.registrar.record.EqualsTypes.Typed;
import java.sql.Timestamp;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What is refused and what is warned of, where a class's own {@code equals} hides a loss. */
@SuppressWarnings({"NullAway", "JavaUtilDate"})
class OwnEqualsTest {
  enum Bodied {
    ONE {}
  }

  static final class Derived extends ById {
    public List<String> unset = new ArrayList<>();

    public String getLabel() {
      return "label of " + id;
    }
  }

  static final class Unlisted extends Typed {}

  static final class Child extends ById {
    @JsonBackReference public Healthy owner;
  }

  /** It has all that the manual lists as coming back otherwise. */
  static final class Healthy extends ById {
    public ZonedDateTime at = ZonedDateTime.of(2026, 1, 1, 0, 0, 0, 0, ZoneId.of("Europe/Paris"));
    public Map<String, Object> loose =
        Map.of("long", 6L, "set", Set.of("x"), "bean", new ByIdMore());
    public Bodied bodied = Bodied.ONE;
    public byte[] bytes = {1};
    public transient long loadedAt = System.nanoTime();
    @JsonManagedReference public List<Child> children = new ArrayList<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final UUID instance = UUID.randomUUID();
    private @Nullable String text;

    @Override
    public String toString() {
      text = text != null ? text : lock + " of " + instance;
      return text;
    }
  }

  static class Name {
    private final String text;

    Name(String text) {
      this.text = text;
    }

    @JsonValue
    String text() {
      return text;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Name it && text.equals(it.text);
    }

    @Override
    public int hashCode() {
      return text.hashCode();
    }
  }

  static final class Prefixed extends Name {
    public final String prefix = "p-";

    Prefixed(String rest) {
      super("p-" + rest);
    }
  }

  static final class Defaulting extends ById {
    private int port;
    private String secret = "";

    public int getPort() {
      return port == 0 ? 80 : port;
    }

    public String getSecret() {
      return "*".repeat(secret.length());
    }
  }

  /** Stands for a list whose classes are in an optional jar, or that loads itself when used. */
  static final class Untouchable extends AbstractList<String> {
    int touched;

    @Override
    public String get(int index) {
      throw new IndexOutOfBoundsException(index);
    }

    @Override
    public int size() {
      touched++;
      throw new NoClassDefFoundError("optional/Tracer");
    }
  }

  static final class Ignoring extends ById {
    @JsonIgnore public Untouchable lazy = new Untouchable();
  }

  record Named(Name name) {}

  record Dated(Date at) {}

  record Holder(ById payment) {}

  private final CapturedLog log = new CapturedLog("io.registrar.record");
  private final String kind = "k" + UUID.randomUUID().toString().substring(0, 8);

  @AfterEach
  void close() {
    log.close();
  }

  @Test
  void aSubclassWithAValueIsRefusedWhateverEqualsHidesIt() {
    ByIdMore transfer = new ByIdMore();
    transfer.account = "DE02";
    BareMore bare = new BareMore();
    bare.account = "DE02";
    BareEntity entity = new BareEntity();
    entity.set = Set.of(bare);

    assertRefused(
        ById.class, transfer, "it is a ByIdMore, but comes back as a ById, without 'account'");
    assertRefused(Holder.class, new Holder(transfer), "its field 'payment' is a ByIdMore");
    assertRefused(BareEntity.class, entity, "its field 'set' is a BareMore");
    assertRefused(Bare.class, bare, "it is a BareMore");
    assertRefused(Typed.class, new Unlisted(), "Unlisted");
  }

  @Test
  void aSubclassWithoutAValueIsStoredWithOneWarning() {
    put(Holder.class, new Holder(new Derived()));
    put(Holder.class, new Holder(new Derived()));

    assertThat(log.lines())
        .singleElement()
        .asString()
        .contains(kind, "'payment' is a Derived", "@JsonTypeInfo and @JsonSubTypes");
  }

  @Test
  void aSubclassThatIsWrittenWholeIsStored() {
    Records records = put(Named.class, new Named(new Prefixed("a")));

    assertThat(records.get(type(Named.class), "a")).contains(new Named(new Name("p-a")));
  }

  @Test
  void aSubclassOfTheJdkIsNamedToo() {
    put(Dated.class, new Dated(new Timestamp(0)));

    assertThat(log.lines()).singleElement().asString().contains("is a Timestamp", "plain Date");
  }

  @Test
  void whatTheManualListsAndCachesGetNoWarning() {
    Healthy value = new Healthy();
    Child child = new Child();
    child.owner = value;
    value.children.add(child);
    assertThat(value.toString()).isNotEmpty();

    Records records = put(Healthy.class, value);

    assertThat(records.with(type(Healthy.class), value)).isSameAs(records);
    assertThat(log.lines()).isEmpty();
  }

  @Test
  void aGetterMaySupplyADefaultButNotHideAValue() {
    Defaulting value = new Defaulting();
    put(Defaulting.class, value);
    assertThat(log.lines()).isEmpty();

    value.secret = "word";
    put(Defaulting.class, value);
    assertThat(log.lines()).singleElement().asString().contains("'secret'");
  }

  @Test
  void anIgnoredFieldIsNotTouched() {
    Ignoring value = new Ignoring();
    Records records = put(Ignoring.class, value);
    assertThat(records.with(type(Ignoring.class), value)).isSameAs(records);
    assertThat(value.lazy.touched).isZero();
    assertThat(log.lines()).noneMatch(line -> line.startsWith("WARN"));
  }

  @Test
  void aDroppedUpdateIsNamedAlsoWithACodecOfTheEmbedders() {
    Codec<Open> json = JsonCodec.of(Open.class);
    Codec<Open> own =
        new Codec<>() {
          @Override
          public Open decode(byte[] bytes) {
            return json.decode(bytes);
          }

          @Override
          public byte[] encode(Open value, byte @Nullable [] previous) {
            return json.encode(value, previous);
          }
        };
    RecordType<Open> type = RecordType.of(kind, own, Open::id);
    Records records = Records.EMPTY.with(type, new Open("a", 12));

    assertThat(records.with(type, new Open("a", 12))).isSameAs(records);
    assertThat(log.lines()).isEmpty();
    assertThat(records.with(type, new Open("a", 21))).isSameAs(records);
    assertThat(log.lines()).singleElement().asString().contains(kind, "dropped", "'count'");
  }

  private <V> void assertRefused(Class<V> of, V value, String words) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> put(of, value))
        .withMessageContainingAll(words, "@JsonTypeInfo", "@JsonSubTypes");
  }

  private <V> Records put(Class<V> of, V value) {
    return Records.EMPTY.with(type(of), value);
  }

  private <V> RecordType<V> type(Class<V> of) {
    return RecordType.json(kind, of, any -> "a");
  }
}
