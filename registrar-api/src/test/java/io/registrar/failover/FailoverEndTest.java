package io.registrar.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Registrar;
import io.registrar.internal.registrar.leading.LeadingRegistrar;
import io.registrar.operation.AdmitAgent;
import io.registrar.operation.MarkAgentGone;
import io.registrar.record.Agent;
import io.registrar.record.AgentInfo;
import io.registrar.record.AgentState;
import io.registrar.testing.TestRegistrar;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** No agent can register with a term that is ending, so that term judges none. */
@Timeout(120)
class FailoverEndTest implements FailoverListener {
  private static final AgentInfo INFO = new AgentInfo("host", 5051, Map.of(), Map.of());
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration SEVERAL_TICKS = Duration.ofMillis(300);

  @AutoClose private final TestRegistrar test = TestRegistrar.of();
  private final Registrar registrar = test.registrar();
  private final CompletableFuture<Thread> told = new CompletableFuture<>();
  private final AtomicLong readings = new AtomicLong();

  @Test
  void itNeitherGivesUpOnMissingAgentsNorPrunes() {
    test.apply(new AdmitAgent("missing", INFO));
    test.apply(new AdmitAgent("old", INFO));
    test.apply(new MarkAgentGone("old", test.clock().instant().minus(DAY.multipliedBy(2))));
    markEnding();
    start("50%");
    assertThat(told).failsWithin(SEVERAL_TICKS);
  }

  @Test
  void aMarkThatIsStillQueuedIsDropped() throws Exception {
    test.apply(new AdmitAgent("missing", INFO));
    var held = new CompletableFuture<Boolean>();
    var goOn = new CompletableFuture<Boolean>();
    try {
      registrar.apply(edit -> held.complete(true) && goOn.join());
      held.get();
      start("100%");
      await().atMost(LONG).until(() -> registrar.queued() == 1);
      markEnding();
    } finally {
      goOn.complete(true);
    }
    registrar.apply(edit -> true).get();
    assertThat(test.registry().get(Agent.TYPE, "missing").map(Agent::state))
        .contains(AgentState.REGISTERED);
  }

  @Test
  void trackingEndsWithTheRegistrar() throws Exception {
    test.apply(new AdmitAgent("missing", INFO));
    start("100%");
    Thread timer = told.get();
    registrar.close();
    await().atMost(LONG).until(() -> !timer.isAlive());
  }

  private void markEnding() {
    LeadingRegistrar.of(registrar).markEnding();
  }

  /** The agents' time is up from the second reading of the clock on. */
  private void start(String share) {
    var options =
        new FailoverOptions(
            DAY, RemovalShare.parse(share), Optional.empty(), Duration.ofMillis(20), DAY, 9);
    LongSupplier nanoTime = () -> readings.getAndIncrement() * DAY.toNanos();
    AgentFailover.start(registrar, options, this, test.clock(), nanoTime);
  }

  @Override
  public void unreachable(Agent agent) {
    told.complete(Thread.currentThread());
  }

  @Override
  public void tooManyMissing(int missing, int recovered) {
    told.complete(Thread.currentThread());
  }

  @Override
  public void pruned(List<String> ids) {
    told.complete(Thread.currentThread());
  }
}
