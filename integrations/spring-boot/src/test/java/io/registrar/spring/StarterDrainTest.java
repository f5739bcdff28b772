package io.registrar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Registrar;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.registrar.leading.LeadingRegistrar;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderHealth;
import io.registrar.memory.SharedMemory;
import io.registrar.spring.internal.forward.BusyGate;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.support.GenericApplicationContext;

/** The steps of a stop that come before the end of the term, without a web server. */
class StarterDrainTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  @AutoClose private final LeaderElector elector;
  @AutoClose private final GenericApplicationContext context = new GenericApplicationContext();
  private final ClosingListener closing = new ClosingListener();

  StarterDrainTest(@TempDir Path work) {
    elector = LeaderElector.on("memory", work, new SharedMemory()::open).start();
    context.getBeanFactory().registerSingleton("closing", closing);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void admittedWritesFinishInATermThatExpiresNothing(boolean byAnInterruptedListener)
      throws Exception {
    Registrar term = elector.awaitLead(LONG);
    var busy = new BusyGate();
    context.getBeanFactory().registerSingleton("gate", busy.gate);
    Future<Boolean> stopped =
        whileClosing(
            () -> {
              if (byAnInterruptedListener) {
                closing.begin(context);
                Thread.currentThread().interrupt();
              }
              ApplicationStop.begin(context, elector);
              return true;
            });
    try {
      await().pollInterval(Duration.ofMillis(1)).atMost(LONG).until(busy::isClosed);
      assertThat(LeadingRegistrar.of(term).isEnding()).isTrue();
      assertThat(stopped).failsWithin(Duration.ofMillis(150));
      assertThat(elector.registrar()).containsSame(term);
    } finally {
      busy.endRequest();
    }
    assertThat(stopped).succeedsWithin(LONG);
    assertThat(elector.health().state()).isEqualTo(LeaderHealth.State.ENDED);
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true"})
  void onlyAClosingListenerHasItsInterruptKeptUntilTheLastBean(
      boolean isListener, boolean interrupted) {
    Future<List<Boolean>> flags =
        whileClosing(
            () -> {
              if (isListener) {
                closing.begin(context);
              }
              return flagsAroundDestroy(interrupted);
            });
    assertThat(flags)
        .succeedsWithin(LONG)
        .isEqualTo(List.of(interrupted && !isListener, isListener && interrupted));
  }

  @Test
  void aMereStopTakesNoInterruptAway() {
    closing.begin(context);
    assertThat(flagsAroundDestroy(true)).containsExactly(true, false);
  }

  @Test
  void locksAreRefusedFromTheOwnContextsClosingOn() {
    var refusals = new AtomicInteger();
    var stop = new ApplicationStop(context, () -> refusals.incrementAndGet() < 0, () -> {});
    stop.onApplicationEvent(new ContextClosedEvent(new GenericApplicationContext(context)));
    assertThat(refusals).as("a child has closed").hasValue(0);
    stop.onApplicationEvent(new ContextClosedEvent(context));
    assertThat(refusals).hasValue(1);
  }

  private List<Boolean> flagsAroundDestroy(boolean interrupted) {
    List<Boolean> flags = new ArrayList<>();
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    closing.deferInterrupt();
    closing.deferInterrupt();
    flags.add(Thread.interrupted());
    closing.destroy();
    flags.add(Thread.interrupted());
    return flags;
  }

  private <T> Future<T> whileClosing(Callable<T> steps) {
    var result = new FutureTask<>(steps);
    context.addApplicationListener(
        event -> {
          if (event instanceof ContextClosedEvent) {
            result.run();
          }
        });
    context.refresh();
    Daemons.start("closing", context::close);
    return result;
  }
}
