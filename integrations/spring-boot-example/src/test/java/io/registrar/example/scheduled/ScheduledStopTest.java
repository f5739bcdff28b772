package io.registrar.example.scheduled;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMinutes;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.context.SmartLifecycle.DEFAULT_PHASE;

import io.registrar.Registrar;
import io.registrar.fixture.net.Requests;
import io.registrar.leader.LeaderElector;
import java.net.URI;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Applications that stop while a run holds a lock, which it keeps until it hears of that. */
class ScheduledStopTest {
  private static final String WEB = "--spring.main.web-application-type=servlet";
  private static final String NO_WEB = "--spring.main.web-application-type=none";

  @EnableAutoConfiguration
  @RestController
  static class Service {
    @PostMapping("/write")
    void write() {}
  }

  /** One of the application's own lifecycles. */
  private static final class Part implements SmartLifecycle {
    private final int phase;
    private final Runnable onStop;
    private volatile boolean running;

    Part(int phase, Runnable onStop) {
      this.phase = phase;
      this.onStop = onStop;
    }

    @Override
    public void start() {
      running = true;
    }

    @Override
    public void stop() {
      running = false;
      onStop.run();
    }

    @Override
    public boolean isRunning() {
      return running;
    }

    @Override
    public int getPhase() {
      return phase;
    }
  }

  private final CompletableFuture<Boolean> told = new CompletableFuture<>();

  @Test
  void aRunHearsOfTheEventAtOnceAndNoOtherBegins() {
    try (var context = start(beans -> {}, NO_WEB)) {
      LockProvider locks = context.getBean(LockProvider.class);
      ApplicationListener<ContextClosedEvent> listener =
          new ApplicationListener<>() {
            @Override
            public void onApplicationEvent(ContextClosedEvent event) {
              told.complete(lock(locks, "another").isPresent());
            }
          };
      context.addApplicationListener(listener);
      var lastWrite = runUntilTold(context);
      Registrar term = termOf(context);
      context.close();
      assertThat(told).as("another lock is granted").isCompletedWithValue(false);
      assertThat(lastWrite).succeedsWithin(ofMinutes(1)).isEqualTo(true);
      assertThat(term.registry().records().stored("registrar-lock")).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "close, " + DEFAULT_PHASE + ", " + WEB,
    "close, " + (DEFAULT_PHASE - 1023) + ", " + WEB,
    "stop, " + (DEFAULT_PHASE - 100) + ", " + WEB,
    "close, " + DEFAULT_PHASE + ", " + NO_WEB,
    "stop, " + (DEFAULT_PHASE - 1023) + ", " + NO_WEB
  })
  void aRunHearsOfALifecycleAtOnceAndCanStillWrite(String how, int phase, String web) {
    try (var context = start(part(phase, () -> told.complete(true)), web)) {
      var lastWrite = runUntilTold(context);
      Registrar term = termOf(context);
      Runnable end = how.equals("stop") ? context::stop : context::close;
      end.run();
      assertThat(isOver(term)).isTrue();
      assertThat(lastWrite).succeedsWithin(ofMinutes(1)).isEqualTo(true);
      assertThat(term.registry().records().stored("registrar-lock")).isEmpty();
    }
  }

  @Test
  void aSlowLifecycleDoesNotDelayTheHandOverOnceTheRunHasEnded() {
    var term = new CompletableFuture<Registrar>();
    var handedOver = new CompletableFuture<Boolean>();
    Runnable slow =
        () -> {
          told.complete(true);
          term.join().terminated().orTimeout(30, SECONDS).join();
          handedOver.complete(true);
        };
    try (var context = start(part(DEFAULT_PHASE - 1, slow), NO_WEB)) {
      term.complete(termOf(context));
      var lastWrite = runUntilTold(context);
      context.close();
      assertThat(handedOver).isCompleted();
      assertThat(lastWrite).succeedsWithin(ofMinutes(1)).isEqualTo(true);
    }
  }

  /** The web server's phase stands for the server, and phase 0 for a client that a run needs. */
  @ParameterizedTest
  @CsvSource({(DEFAULT_PHASE - 1024) + ", " + WEB, "0, " + NO_WEB})
  void whatARunNeedsOutlastsTheTermHoweverShortSpringsPatience(int phase, String web) {
    var term = new CompletableFuture<Registrar>();
    var termWasOver = new CompletableFuture<Boolean>();
    Consumer<GenericApplicationContext> beans =
        part(phase, () -> termWasOver.complete(isOver(term.join())))
            .andThen(part(DEFAULT_PHASE - 1, () -> told.completeOnTimeout(true, 1, SECONDS)));
    try (var context = start(beans, web, "--spring.lifecycle.timeout-per-shutdown-phase=10ms")) {
      term.complete(termOf(context));
      var lastWrite = runUntilTold(context);
      context.close();
      assertThat(termWasOver).isCompletedWithValue(true);
      assertThat(lastWrite).succeedsWithin(ofMinutes(1)).isEqualTo(true);
    }
  }

  @Test
  void withoutARunTheTermEndsBeforeAnyLaterPhase() {
    var term = new CompletableFuture<Registrar>();
    Runnable look = () -> told.complete(isOver(term.join()));
    try (var context = start(part(DEFAULT_PHASE - 1, look), NO_WEB)) {
      term.complete(termOf(context));
    }
    assertThat(told).isCompletedWithValue(true);
  }

  @ParameterizedTest
  @ValueSource(classes = {Object.class, Service.class})
  void aChildContextThatClosesLeavesTheLocksAlone(Class<?> configuration) {
    try (var context = start(beans -> {}, NO_WEB)) {
      var child = new SpringApplicationBuilder(configuration).web(WebApplicationType.NONE);
      child
          .initializers(it -> it.setParent(context))
          .run("--spring.config.name=none", "--registrar.forward.enabled=false")
          .close();
      lock(context.getBean(LockProvider.class), "a").orElseThrow().unlock();
    }
  }

  /** Gives whether the run's last write, after it was told, has succeeded. */
  private CompletableFuture<Boolean> runUntilTold(ConfigurableApplicationContext context) {
    SimpleLock lock = lock(context.getBean(LockProvider.class), "import").orElseThrow();
    LeaderElector elector = context.getBean(LeaderElector.class);
    String port = context.getEnvironment().getProperty("local.server.port");
    return told.thenApplyAsync(
        any -> {
          try {
            if (port == null) {
              return elector.registrar().isPresent();
            }
            URI write = URI.create("http://127.0.0.1:" + port + "/write");
            return Requests.sendAsync("POST", write, "").join().statusCode() == 200;
          } finally {
            lock.unlock();
          }
        },
        run -> new Thread(run).start());
  }

  private static Optional<SimpleLock> lock(LockProvider locks, String name) {
    return locks.lock(new LockConfiguration(Instant.now(), name, ofMinutes(10), ZERO));
  }

  /**
   * A closed registrar refuses at once, whereas its {@code hasTerminated} follows a little later.
   */
  private static boolean isOver(Registrar term) {
    return term.apply(edit -> true).handle((outcome, refusal) -> refusal != null).join();
  }

  private static Registrar termOf(ConfigurableApplicationContext context) {
    return context.getBean(LeaderElector.class).registrar().orElseThrow();
  }

  private static Consumer<GenericApplicationContext> part(int phase, Runnable onStop) {
    return it -> it.registerBean("part" + phase, Part.class, () -> new Part(phase, onStop));
  }

  private static ConfigurableApplicationContext start(
      Consumer<GenericApplicationContext> beans, String... arguments) {
    return new SpringApplicationBuilder(Service.class)
        .properties("registrar.storage=in_memory", "server.address=127.0.0.1", "server.port=0")
        .properties("spring.config.name=none", "registrar.forward.enabled=true")
        .initializers(it -> beans.accept((GenericApplicationContext) it))
        .run(arguments);
  }
}
