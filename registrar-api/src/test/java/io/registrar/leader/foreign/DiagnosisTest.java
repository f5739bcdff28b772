package io.registrar.leader.foreign;

import static io.registrar.leader.foreign.LifeCycle.LONG;
import static io.registrar.leader.foreign.LifeCycle.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.RegistryEdit;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.leader.AfterLostLead;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.Storage;
import io.registrar.testing.ForwardingStorage;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Any backend can report a deleted file and explain a lost lease, and cannot do harm that way. */
class DiagnosisTest {
  enum Mistake {
    BLOCKS,
    THROWS,
    RETURNS_NULL
  }

  private final SharedMemory memory = new SharedMemory();
  private final Map<String, Supplier<Optional<?>>> answers = new ConcurrentHashMap<>();
  private final CompletableFuture<Optional<?>> released = new CompletableFuture<>();
  private LeaderElector elector;

  @BeforeEach
  void lead(@TempDir Path work) throws Exception {
    elector =
        LeaderElector.on(
                "own", work, () -> new ForwardingStorage(own(Storage.class, memory.open())) {})
            .afterLostLead(AfterLostLead.EXIT)
            .options(it -> it.operationLimit(Duration.ofSeconds(4)))
            .start();
    elector.awaitLead(LONG);
  }

  @AfterEach
  void close() {
    elector.close();
    released.complete(Optional.empty());
  }

  @Test
  void theOperatorLearnsWhyTheLeaseWasLost() throws Exception {
    answers.put("whyLost", () -> Optional.of("its session has ended"));

    assertThat(loseTheLease()).contains("its lease was lost: its session has ended");
  }

  @ParameterizedTest
  @EnumSource
  void theMasterStepsDownWithoutAnExplanation(Mistake mistake) throws Exception {
    CompletableFuture<Boolean> servedMeanwhile = new CompletableFuture<>();
    answers.put(
        "whyLost",
        () -> {
          servedMeanwhile.complete(elector.registrar().isPresent());
          return make(mistake);
        });

    assertThat(loseTheLease()).contains("its lease was lost: it was cut off");
    assertThat(servedMeanwhile).succeedsWithin(LONG).isEqualTo(false);
  }

  @Test
  @Tag("slow")
  void aDeletedFileIsFoundAfterChecksThatWentWrong() throws Exception {
    AtomicInteger calls = new AtomicInteger();
    answers.put(
        "deletedFile",
        () ->
            make(Mistake.values()[Math.min(calls.getAndIncrement(), Mistake.values().length - 1)]));
    until(
        "a warning of the blocked call",
        () ->
            elector.warnings().stream()
                .anyMatch(it -> it.contains("deletedFile") && it.contains("not returned")));
    assertThat(elector.health().isInOrder()).isTrue();
    elector.registrar().orElseThrow().applyAndWait(RegistryEdit::fencingToken).result();

    answers.put("deletedFile", () -> Optional.of(Path.of("own.db")));
    until("out of order", () -> elector.health().explanation().contains("own.db has been deleted"));
  }

  @Test
  void aMasterIsOutOfOrderWhileItsStorageTakesNoWrite() {
    answers.put("whyUnwritable", () -> Optional.of("the disk is full"));
    until("out of order", () -> elector.health().explanation().contains("the disk is full"));
    assertThat(elector.registrar()).isPresent();

    answers.remove("whyUnwritable");
    until("in order", () -> elector.health().isInOrder());
  }

  private String loseTheLease() throws Exception {
    // By the time that a term is counted, it watches its lease.
    until("the term", () -> ElectorView.of(elector).terms().begun() > 0);
    memory.depose();
    return elector.ended().get(LONG.toSeconds(), TimeUnit.SECONDS).explanation();
  }

  private Optional<?> make(Mistake mistake) {
    return switch (mistake) {
      case BLOCKS -> released.join();
      case THROWS -> throw new NoClassDefFoundError("the engine");
      case RETURNS_NULL -> null;
    };
  }

  /** Implements nothing but the public interface, as a third party's backend does. */
  private <T> T own(Class<T> type, Object target) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (answers.containsKey(method.getName())) {
            return answers.get(method.getName()).get();
          }
          try {
            Object result = method.invoke(target, arguments);
            if (result instanceof Optional<?> maybe
                && maybe.orElse(null) instanceof Leadership won) {
              return Optional.of(own(Leadership.class, won));
            }
            return method.getReturnType() == Election.class ? own(Election.class, result) : result;
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
