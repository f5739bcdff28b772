package io.registrar.leader.foreign;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.records.failure.DecodingFailure;
import io.registrar.leader.foreign.Trap.Behaviour;
import io.registrar.leader.foreign.Trap.Case;
import io.registrar.leader.foreign.Trap.Phase;
import io.registrar.leader.foreign.Trap.Place;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/**
 * Wherever code that is not the library's blocks or throws, the log has its stack, the warnings and
 * the health say so, and some master goes on serving. It tries every behaviour in every place and
 * phase that one life cycle passes through. {@code -Dforeign.only=TEXT} selects the cases whose
 * names have that, and {@code -Dforeign.log=true} shows the log.
 */
@Isolated
@Tag("slow")
class ForeignCodeTest {
  static final String THREADS = "foreign-case";
  private static final Duration CLOSES_WITHIN = Duration.ofSeconds(25);

  /** The manual lets these block: the first two always, and the last for an hour. */
  private static final Set<Place> MAY_BLOCK =
      Set.of(Place.WATCH_LISTENER, Place.START_LEADING, Place.AWAIT_END);

  /** Stands for the mark of a failure to decode, whose message is not logged. */
  private static final String UNDECODABLE = "undecodable";

  @TempDir private Path work;
  private final Logger library = (Logger) LoggerFactory.getLogger("io.registrar");
  private final Set<String> marksWithStacks = ConcurrentHashMap.newKeySet();
  private final List<String> violations = new ArrayList<>();
  private final Set<Place> sprung = EnumSet.noneOf(Place.class);

  /** This is unsynchronized, so that no master waits for the logging of the others. */
  private final UnsynchronizedAppenderBase<ILoggingEvent> stacks =
      new UnsynchronizedAppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          String stack = ThrowableProxyUtil.asString(event.getThrowableProxy());
          if (stack.contains("Trap.at")) {
            if (stack.contains(DecodingFailure.class.getName())) {
              marksWithStacks.add(UNDECODABLE);
            }
            Pattern.compile("<[A-Z_ ]+>")
                .matcher(event.getFormattedMessage() + stack)
                .results()
                .forEach(mark -> marksWithStacks.add(mark.group()));
          }
        }
      };

  @BeforeEach
  void listen() {
    stacks.start();
    library.addAppender(stacks);
    library.setLevel(Level.WARN);
    library.setAdditive(Boolean.getBoolean("foreign.log"));
  }

  @AfterEach
  void stopListening() {
    library.detachAppender(stacks);
    library.setLevel(null);
    library.setAdditive(true);
  }

  @Test
  void noMasterIsStuckInSilence() throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(80, Daemons.numbered(THREADS));
    try {
      List<Case> cases = casesOf(threads.submit(this::passedWithoutATrap).get());
      // The timed cases run apart. A JVM starts one thread at a time, and on a busy machine the
      // others' steady starts can keep that of a close waiting beyond its limit.
      judgeAll(cases.stream().filter(it -> it.phase() != Phase.CLOSING).toList(), threads);
      judgeAll(cases.stream().filter(it -> it.phase() == Phase.CLOSING).toList(), threads);
      assertThat(violations).isEmpty();
      assertThat(sprung).containsAll(cases.stream().map(Case::place).toList());
    } finally {
      threads.shutdownNow();
    }
  }

  private void judgeAll(List<Case> cases, ExecutorService threads) throws InterruptedException {
    Map<Case, Future<Boolean>> results = new LinkedHashMap<>();
    for (Case one : cases) {
      results.put(one, threads.submit(() -> judge(one)));
    }
    for (var result : results.entrySet()) {
      try {
        if (result.getValue().get()) {
          sprung.add(result.getKey().place());
        }
      } catch (ExecutionException e) {
        violations.add(result.getKey().mark() + " " + e.getCause().getMessage());
      }
    }
  }

  private Set<List<Object>> passedWithoutATrap() throws Exception {
    Trap none = new Trap(Optional.empty());
    try (LifeCycle life = new LifeCycle(none, work.resolve("none"))) {
      life.run();
    }
    assertThat(none.passed).map(it -> it.get(0)).contains((Object[]) Place.values());
    return none.passed;
  }

  private static List<Case> casesOf(Set<List<Object>> passed) {
    List<Case> cases = new ArrayList<>();
    for (Behaviour behaviour : Behaviour.values()) {
      for (Place place : Place.values()) {
        for (Phase phase : Phase.values()) {
          Case one = new Case(place, phase, behaviour);
          if (passed.contains(List.of(place, phase))
              && one.mark().contains(System.getProperty("foreign.only", ""))) {
            cases.add(one);
          }
        }
      }
    }
    return cases;
  }

  /** Runs a case, and returns whether its fault was triggered, which depends on timing. */
  private boolean judge(Case one) throws Exception {
    Path own = work.resolve(one.place() + "-" + one.phase() + "-" + one.behaviour());
    try (LifeCycle life = new LifeCycle(new Trap(Optional.of(one)), own)) {
      if (!life.run()) {
        return false;
      }
      if (one.behaviour() != Behaviour.CALLS_BACK
          && !(one.blocks() && mayBlock(one, life.trap.sprung.join()))) {
        requireReport(one, life);
      }
      if (one.behaviour() == Behaviour.RETURNS_LATE) {
        life.trap.released.complete(true);
      }
      if (one.phase() == Phase.CLOSING) {
        assertThat(life.closingTook.get()).as("closing").isLessThan(CLOSES_WITHIN);
      }
      if (one.place() == Place.RESIGN) {
        life.expireLease(); // a real lease expires if its holder cannot resign
      }
      LifeCycle.until("a master that serves", life::isServed);
      return true;
    }
  }

  /** A close does not wait for expiry's thread, and a closed elector watches no calls. */
  private static boolean mayBlock(Case one, Thread blocked) {
    return MAY_BLOCK.contains(one.place())
        || (one.phase() == Phase.CLOSING && blocked.getName().startsWith("registrar-expiry"));
  }

  private void requireReport(Case one, LifeCycle life) {
    TrappedMaster master = life.trapped();
    BooleanSupplier toldToCaller =
        () ->
            master.toldToCallers.stream()
                .flatMap(Causes::of)
                .map(it -> String.valueOf(it.getMessage()))
                // A refusal gives the place of a codec's failure, whose message may quote a value.
                .anyMatch(it -> it.contains(one.mark()) || it.contains("(Trap.java:"));
    if (one.blocks()) {
      Cell cell = Cell.of(one);
      LifeCycle.until(
          "a warning that names one of " + cell.names(),
          () -> master.elector.warnings().stream().anyMatch(cell::isNamedBy));
      if (cell.outOfOrder()) {
        LifeCycle.until("out of order", () -> !master.elector.health().isInOrder());
      }
      LifeCycle.until("the stack in the log", () -> marksWithStacks.contains(one.mark()));
      return;
    }
    LifeCycle.until(
        "a warning of the exception, or the elector's end",
        () ->
            toldToCaller.getAsBoolean()
                || master.elector.ended().isDone()
                || !master.elector.warnings().isEmpty());
    boolean decodes = one.place() == Place.DECODE || one.place() == Place.ID_FUNCTION;
    LifeCycle.until(
        "the stack in the log",
        () ->
            toldToCaller.getAsBoolean()
                || marksWithStacks.contains(one.mark())
                || (decodes && marksWithStacks.contains(UNDECODABLE)));
  }
}
