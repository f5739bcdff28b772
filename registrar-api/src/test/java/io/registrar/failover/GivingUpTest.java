package io.registrar.failover;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.registrar.Operation;
import io.registrar.Principal;
import io.registrar.Refusal;
import io.registrar.Registrar;
import io.registrar.fixture.checkout.Checkout;
import io.registrar.leader.LeaderElector;
import io.registrar.operation.RegisterAgent;
import io.registrar.record.Agent;
import io.registrar.record.AgentInfo;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A caller who cancels a future, or lets it time out, changes nothing but that future. */
class GivingUpTest {
  private static final AgentInfo INFO = new AgentInfo("host", 5051, Map.of(), Map.of());
  private static final Duration WAIT = Duration.ofSeconds(30);
  private static final FailoverOptions OPTIONS =
      new FailoverOptions(
          Duration.ofMinutes(10),
          RemovalShare.ALL,
          Optional.empty(),
          Duration.ofHours(1),
          Duration.ofDays(1),
          100);

  @TempDir private Path work;
  private final CompletableFuture<String> unreachable = new CompletableFuture<>();

  enum Way {
    CANCEL,
    TIME_OUT;

    void giveUp(CompletableFuture<?> future) {
      if (this == CANCEL) {
        future.cancel(true);
        assertThatThrownBy(future::join).isInstanceOf(CancellationException.class);
      } else {
        assertThatThrownBy(future.orTimeout(1, MILLISECONDS)::join)
            .hasCauseInstanceOf(TimeoutException.class);
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void theWorkBehindEveryFutureGoesOn(Way way) throws Exception {
    try (LeaderElector elector = LeaderElector.on("in_memory", work, Map.of()).start()) {
      giveUpOnAll(way, elector);
    }
  }

  private void giveUpOnAll(Way way, LeaderElector elector) throws Exception {
    Registrar registrar = elector.awaitLead(WAIT);
    registrar.applyAndWait(registration("back")).result();
    registrar.applyAndWait(registration("refused")).result();
    AtomicLong elapsed = new AtomicLong();
    AgentFailover failover =
        AgentFailover.start(registrar, OPTIONS, new Listener(), Clock.systemUTC(), elapsed::get);
    Operation<String> refusing =
        edit -> {
          throw new Refusal(Refusal.Cause.FORBIDDEN, "not this agent");
        };

    CompletableFuture<Boolean> released = new CompletableFuture<>();
    try {
      registrar.apply(edit -> released.join());
      way.giveUp(registrar.apply(registration("first")));
      way.giveUp(registrar.apply(registration("second"), Principal.MASTER));
      way.giveUp(failover.register("back", registration("back"), Principal.MASTER));
      way.giveUp(failover.register("refused", refusing, Principal.MASTER));
      way.giveUp(registrar.terminated());
      way.giveUp(elector.ended());
    } finally {
      released.complete(true);
    }

    registrar.applyAndWait(registration("last")).result();
    assertThat(registrar.registry().all(Agent.TYPE).map(Agent::id)).contains("first", "second");
    FailoverStatus oneIsBack = new FailoverStatus(2, 1, 1, 0, 0, false);
    await().atMost(Duration.ofSeconds(10)).until(failover::status, oneIsBack::equals);
    elapsed.set(Duration.ofMinutes(10).toNanos());
    assertThat(unreachable).succeedsWithin(WAIT).isEqualTo("refused");

    assertThat(registrar.terminated()).isNotDone();
    assertThat(elector.ended()).isNotDone();
    elector.close();
    assertThat(registrar.terminated()).succeedsWithin(WAIT);
    assertThat(elector.ended()).succeedsWithin(WAIT);
  }

  @Test
  void noOtherMethodReturnsAFuture() throws Exception {
    List<String> found = new ArrayList<>();
    for (String name : namesOutsideInternalPackages()) {
      Class<?> type = Class.forName(name, false, getClass().getClassLoader());
      if (Modifier.isPublic(type.getModifiers())) {
        Stream.of(type.getDeclaredMethods())
            .filter(GivingUpTest::offersFuture)
            .forEach(method -> found.add(type.getSimpleName() + "." + method.getName()));
      }
    }
    assertThat(found)
        .containsExactlyInAnyOrder(
            "Registrar.apply",
            "Registrar.apply",
            "Registrar.terminated",
            "AgentFailover.register",
            "LeaderElector.ended");
  }

  @Test
  void theManualListsWhatSuchACallerCatches() throws IOException {
    List<String> page = Files.readAllLines(Checkout.file("docs/operations.md"));
    assertThat(List.of("TimeoutException", "CancellationException", "InterruptedException"))
        .allSatisfy(
            name ->
                assertThat(page)
                    .filteredOn(line -> line.startsWith("| `" + name + "` |"))
                    .singleElement()
                    .asString()
                    .contains("| unknown |", "#request-keys"));
  }

  private static boolean offersFuture(Method method) {
    return Modifier.isPublic(method.getModifiers())
        && (Future.class.isAssignableFrom(method.getReturnType())
            || CompletionStage.class.isAssignableFrom(method.getReturnType()));
  }

  private static List<String> namesOutsideInternalPackages() throws IOException {
    Path classes = Checkout.file("registrar-api/target/classes");
    try (Stream<Path> files = Files.walk(classes)) {
      return files
          .map(file -> classes.relativize(file).toString().replaceAll("[/\\\\]", "."))
          .filter(name -> name.endsWith(".class") && !name.contains(".internal."))
          .map(name -> name.substring(0, name.lastIndexOf('.')))
          .toList();
    }
  }

  private static RegisterAgent registration(String id) {
    return new RegisterAgent(id, INFO);
  }

  private final class Listener implements FailoverListener {
    @Override
    public void unreachable(Agent agent) {
      unreachable.complete(agent.id());
    }

    @Override
    public void tooManyMissing(int missing, int recovered) {
      unreachable.complete("too many");
    }

    @Override
    public void pruned(List<String> ids) {}
  }
}
