package io.registrar.internal.elector.named;

import static io.registrar.internal.elector.named.Instances.ADD;
import static io.registrar.internal.elector.named.Instances.LONG;
import static io.registrar.internal.elector.named.Instances.count;
import static io.registrar.internal.elector.named.Instances.onNextRun;
import static io.registrar.internal.elector.named.Instances.receipts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.deser.std.FromStringDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.registrar.Outcome;
import io.registrar.Principal;
import io.registrar.Refusal;
import io.registrar.Registrar;
import io.registrar.RequestKey;
import io.registrar.internal.elector.named.Instances.Counter;
import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.LeaderListener;
import io.registrar.leader.NamedOperation;
import io.registrar.micrometer.RegistrarMeters;
import io.registrar.record.AuditEntry;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a program sees of named operations while nothing is lost. */
class NamedOperationTest {
  private Instances instances;

  @BeforeEach
  void begin(@TempDir Path work) {
    instances = new Instances(work);
  }

  @AfterEach
  void end() {
    instances.close();
  }

  @Test
  void anyInstanceWritesInItsCallersNameAndReceiptsDoNotGrow() throws Exception {
    LeaderElector leader = instances.start(ADD);
    LeaderElector standby = instances.start(ADD);
    SimpleMeterRegistry meters = new SimpleMeterRegistry();
    new RegistrarMeters(meters).watch(standby);

    for (int i = 1; i <= 50; i++) {
      LeaderElector caller = i % 2 == 0 ? leader : standby;
      assertThat(caller.applyAndWait(ADD, "a", new Principal("ann"), LONG).result()).isEqualTo(i);
    }

    assertThat(receipts(leader)).isEqualTo(2);
    assertThat(leader.current(LONG).all(AuditEntry.TYPE).filter(it -> it.action().equals("add")))
        .hasSize(50)
        .allMatch(it -> it.principal().equals("ann"));
    assertThat(meters.get("registrar.calls").tag("outcome", "applied").functionCounter().count())
        .isEqualTo(25);
    assertThat(meters.get("registrar.waiting_calls").gauge().value()).isZero();
  }

  @Test
  void aCallNeverReachesAnotherRegistry(@TempDir Path elsewhere) throws Exception {
    instances.start(ADD);
    try (Instances others = new Instances(elsewhere)) {
      LeaderElector other = others.start(ADD);

      assertThat(instances.start(ADD).applyAndWait(ADD, "a", LONG).result()).isEqualTo(1);
      assertThat(count(other, "a")).isZero();
    }
  }

  @Test
  void aResultMayBeOptional() throws Exception {
    var find =
        NamedOperation.ofOptional(
            "find", String.class, Counter.class, id -> edit -> edit.get(Counter.TYPE, id));
    LeaderElector leader = instances.start(ADD, find);
    leader.applyAndWait(ADD, "a", LONG).result();

    assertThat(leader.applyAndWait(find, "a", LONG).result()).contains(new Counter("a", 1));
    assertThat(leader.applyAndWait(find, "b", LONG).result()).isEmpty();
    assertThat(leader.applyAndWait(find, "b", LONG)).isInstanceOf(Outcome.Unchanged.class);
  }

  record Cents(long amount) {
    @Override
    public String toString() {
      return amount + "c";
    }
  }

  record Price(Cents cents) {}

  static final class CentsReader extends FromStringDeserializer<Cents> {
    private static final long serialVersionUID = 1L;

    CentsReader() {
      super(Cents.class);
    }

    @Override
    protected Cents _deserialize(String text, DeserializationContext context) {
      return new Cents(Long.parseLong(text.replace("c", "")));
    }
  }

  @Test
  void modulesServeTheInputAndTheResult() throws Exception {
    SimpleModule cents =
        new SimpleModule("cents")
            .addSerializer(Cents.class, ToStringSerializer.instance)
            .addDeserializer(Cents.class, new CentsReader());
    var echo =
        NamedOperation.of("echo", Price.class, Price.class, it -> edit -> it).withModules(cents);
    instances.start(echo);
    LeaderElector standby = instances.start(echo);
    List<String> sent = new ArrayList<>();
    onNextRun(
        standby,
        call -> {
          sent.add(call.request().input());
          return LeaderLink.inProcess(call);
        });
    Price price = new Price(new Cents(5));

    assertThat(standby.applyAndWait(echo, price, LONG).result()).isEqualTo(price);
    assertThat(sent).containsExactly("{\"cents\":\"5c\"}");
  }

  @Test
  void aClientsRepeatTakesEffectOnceUnderItsKey() throws Exception {
    var keyed =
        NamedOperation.of(
            "keyed",
            String.class,
            Long.class,
            key -> RequestKey.of("ann", key, "add").once(Long.class, Instances.add("a")));
    LeaderElector leader = instances.start(keyed);
    LeaderElector standby = instances.start(keyed);

    assertThat(standby.applyAndWait(keyed, "k", LONG)).isInstanceOf(Outcome.Applied.class);
    Outcome<Long> repeat = leader.applyAndWait(keyed, "k", LONG);

    assertThat(repeat).isInstanceOf(Outcome.Unchanged.class);
    assertThat(repeat.result()).isEqualTo(1);
  }

  @Test
  void anOperationThatThrowsChangesNothingAndEndsNoTerm() throws Exception {
    var failing =
        NamedOperation.of(
            "failing",
            Boolean.class,
            Long.class,
            error ->
                edit -> {
                  Instances.add("a").perform(edit);
                  if (error) {
                    throw new AssertionError("boom");
                  }
                  throw new ArithmeticException("boom");
                });
    LeaderElector leader = instances.start(failing);
    Registrar term = leader.awaitLead(LONG);

    for (LeaderElector caller : List.of(leader, instances.start(failing))) {
      for (boolean error : List.of(false, true)) {
        assertThatThrownBy(() -> caller.applyAndWait(failing, error, LONG))
            .isInstanceOf(IllegalStateException.class)
            .hasMessageContaining("boom");
      }
    }
    assertThat(count(leader, "a")).isZero();
    assertThat(leader.registrar()).containsSame(term);
  }

  /** With little patience, the caller is settling its run by the time that the leader gives up. */
  @Tag("slow")
  @ParameterizedTest
  @ValueSource(longs = {60_000, 700})
  void anOperationThatHangsEndsOnlyOneTerm(long patienceMillis) throws Exception {
    AtomicInteger runs = new AtomicInteger();
    CompletableFuture<Boolean> released = new CompletableFuture<>();
    var hanging =
        NamedOperation.of(
            "hang",
            String.class,
            Boolean.class,
            any -> edit -> runs.incrementAndGet() > 1 || released.join());
    UnaryOperator<ElectorBuilder> limited =
        builder ->
            builder.operations(hanging).options(it -> it.operationLimit(Duration.ofSeconds(3)));
    instances.start(limited);
    LeaderElector standby = instances.start(limited);
    Instances.calls(standby).link.firstPatience = Duration.ofMillis(patienceMillis);

    try {
      assertThatThrownBy(() -> standby.applyAndWait(hanging, "", LONG))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("operation limit");
      assertThat(runs).hasValue(1);
    } finally {
      released.complete(true);
    }
  }

  @Test
  void aValueThatIsTooLargeIsRefused() throws Exception {
    var twice =
        NamedOperation.of(
            "twice",
            String.class,
            String.class,
            text -> edit -> Instances.add("a").perform(edit) + text + text);
    LeaderElector leader = instances.start(twice);

    for (int length : List.of(200_000, 300_000)) {
      assertThat(leader.applyAndWait(twice, "x".repeat(length), LONG))
          .isInstanceOfSatisfying(
              Outcome.Refused.class, it -> assertThat(it.cause()).isEqualTo(Refusal.Cause.LIMIT));
    }
    assertThat(count(leader, "a")).isZero();
  }

  @Test
  void anOperationMustNotCallButAnOutcomesCallbackMay() throws Exception {
    LeaderElector leader = instances.start(ADD);
    Registrar leads = leader.awaitLead(LONG);
    CompletableFuture<Boolean> chained = new CompletableFuture<>();

    Throwable within =
        leads
            .applyAndWait(
                edit -> catchThrowable(() -> leader.applyAndWait(ADD, "a", LONG).result()))
            .result();
    var after =
        leads
            .apply(edit -> chained.join())
            .thenApply(any -> catchThrowable(() -> leader.applyAndWait(ADD, "a", LONG).result()));
    chained.complete(true);

    assertThat(within).hasMessageContaining("must not wait for its registrar");
    assertThat(after.get()).isNull();
    assertThat(count(leader, "a")).isEqualTo(1);
  }

  @Test
  void aListenerMayCallOnlyWhileItsTermLasts() throws Exception {
    CompletableFuture<LeaderElector> self = new CompletableFuture<>();
    List<String> ends = new CopyOnWriteArrayList<>();
    Runnable call =
        () -> {
          Throwable thrown =
              catchThrowable(() -> self.join().applyAndWait(ADD, "a", LONG).result());
          ends.add(thrown == null ? "applied" : thrown.getClass().getSimpleName());
        };
    LeaderListener listener =
        new LeaderListener() {
          @Override
          public void startLeading(Registrar registrar) {
            call.run();
          }

          @Override
          public void stopLeading(LeaderEnd why) {
            call.run();
          }

          @Override
          public void standBy() {
            if (!ends.isEmpty()) {
              call.run();
            }
          }
        };
    self.complete(instances.start(it -> it.operations(ADD).listener(listener)));
    await().atMost(LONG).until(() -> !ends.isEmpty());

    instances.memory.depose();

    await().atMost(LONG).until(() -> ends.size() >= 3);
    assertThat(List.copyOf(ends))
        .startsWith("applied", "UnreachableException", "IllegalStateException");
  }

  @Test
  void mistakesAreRefusedAtOnce() {
    var namesake = NamedOperation.of("add", String.class, Long.class, Instances::add);
    LeaderElector leader = instances.start(ADD);

    assertThatThrownBy(() -> NamedOperation.of("a b", String.class, Long.class, Instances::add))
        .hasMessageContaining("name must be");
    assertThatThrownBy(() -> NamedOperation.of("a", List.class, Long.class, any -> edit -> 1L))
        .hasMessageContaining("put it into a record");
    assertThatThrownBy(() -> NamedOperation.of("a", Void.class, Long.class, any -> edit -> 1L))
        .hasMessageContaining("use Boolean");
    assertThatThrownBy(() -> instances.start(ADD, namesake)).hasMessageContaining("two operations");
    assertThatThrownBy(() -> leader.applyAndWait(namesake, "a", LONG))
        .hasMessageContaining("keep it in a constant");
    assertThatThrownBy(() -> leader.applyAndWait(ADD, "a", Duration.ofMinutes(21)))
        .hasMessageContaining("at most 20 minutes");
  }

  @Test
  void aFakeElectorNeedNotImplementIt() {
    LeaderElector fake =
        (LeaderElector)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {LeaderElector.class},
                InvocationHandler::invokeDefault);

    assertThatThrownBy(() -> fake.applyAndWait(ADD, "a", LONG))
        .isInstanceOf(UnsupportedOperationException.class);
  }
}
