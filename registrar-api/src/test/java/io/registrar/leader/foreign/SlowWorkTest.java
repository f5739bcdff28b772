package io.registrar.leader.foreign;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.registrar.Operation;
import io.registrar.Registrar;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.foreign.HookedMaster.Site;
import io.registrar.leader.foreign.TrappedMaster.Item;
import io.registrar.memory.SharedMemory;
import io.registrar.record.RecordType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** Each call is judged by itself, so a long run of short calls raises no alarm. */
@Isolated
@Tag("slow")
class SlowWorkTest {
  private static final int CALLS = 100;
  private static final long CALL_MILLIS = 120;
  private static final int DEAD = 700;

  @TempDir private Path work;

  @Test
  void raisesNoAlarm() throws Exception {
    Queue<String> logged = new ConcurrentLinkedQueue<>();
    AppenderBase<ILoggingEvent> alarms =
        new AppenderBase<>() {
          @Override
          protected void append(ILoggingEvent event) {
            if (event.getLevel().isGreaterOrEqual(Level.WARN)) {
              logged.add(event.getFormattedMessage());
            }
          }
        };
    Logger library = (Logger) LoggerFactory.getLogger("io.registrar");
    alarms.start();
    library.addAppender(alarms);
    try (Trials trials = new Trials()) {
      for (Site site : Site.values()) {
        trials.start(site.name(), () -> runSlowly(site));
      }
      trials.start("expiry", this::expireSlowly);
      trials.requireAllPass();
    } finally {
      library.detachAppender(alarms);
    }
    assertThat(logged).isEmpty();
  }

  private void runSlowly(Site site) throws Exception {
    Queue<Site> calls = new ConcurrentLinkedQueue<>();
    HookedMaster master =
        new HookedMaster(
            site,
            () -> {
              if (calls.size() < CALLS) {
                take(CALL_MILLIS);
                calls.add(site);
              }
            });
    RecordType<Item> type = master.type();
    SharedMemory memory = new SharedMemory();
    if (site == Site.DECODE) {
      seed(memory);
    }
    try (LeaderElector elector =
        master.start(
            work.resolve(site.name()),
            memory,
            type,
            it -> it.storeTimeout(Duration.ofSeconds(4)).operationLimit(Duration.ofSeconds(4)))) {
      LifeCycle.until(
          "the lead",
          () -> {
            assertThat(elector.warnings()).isEmpty();
            return elector.registrar().isPresent() && elector.health().isInOrder();
          });
      Registrar term = elector.awaitLead(LifeCycle.LONG);
      List<CompletableFuture<?>> puts = new ArrayList<>();
      for (int i = 0; i < CALLS; i++) {
        puts.add(master.put(term, type, "item" + i));
        if (site == Site.COMMIT || site == Site.OBSERVER) { // which are called once for each batch
          puts.get(i).get(1, TimeUnit.MINUTES);
          requireCalm(elector, term);
        }
      }
      LifeCycle.until(
          "all calls",
          () -> {
            requireCalm(elector, term);
            return calls.size() >= CALLS && puts.stream().allMatch(Future::isDone);
          });
      assertThat(puts).noneMatch(CompletableFuture::isCompletedExceptionally);
    }
  }

  private void seed(SharedMemory memory) throws Exception {
    try (LeaderElector earlier =
        LeaderElector.on("memory", work.resolve("seed"), memory::open)
            .types(TrappedMaster.PLAIN)
            .start()) {
      earlier
          .awaitLead(LifeCycle.LONG)
          .applyAndWait(stamping(TrappedMaster.PLAIN, "old", CALLS))
          .result();
    }
  }

  /** If the grace period restarted, two expiries would be that whole period apart. */
  private void expireSlowly() throws Exception {
    Duration grace = Duration.ofSeconds(10);
    Queue<Long> expiries = new ConcurrentLinkedQueue<>();
    RecordType<Item> type =
        TrappedMaster.PLAIN
            .expiring(Item::at, Duration.ofSeconds(5))
            .withGrace(grace)
            .onExpiry(
                it ->
                    edit -> {
                      take(10);
                      return expiries.add(System.nanoTime());
                    });
    try (LeaderElector elector =
        new HookedMaster(Site.COMMIT, () -> {})
            .start(work.resolve("expiry"), new SharedMemory(), type, it -> it)) {
      Registrar term = elector.awaitLead(LifeCycle.LONG);
      term.applyAndWait(stamping(type, "dead", DEAD)).result();
      term.applyAndWait(stamping(type, "living", 5)).result();
      LifeCycle.until(
          "the dead workers' expiry",
          () -> {
            assertThat(term.registry().all(type).filter(it -> it.id().startsWith("living")).count())
                .as("living workers")
                .isEqualTo(5);
            term.applyAndWait(stamping(type, "living", 5)).result();
            requireCalm(elector, term);
            return term.registry().all(type).count() == 5;
          });
      List<Long> times = List.copyOf(expiries);
      assertThat(times).hasSize(DEAD);
      for (int i = 1; i < DEAD; i++) {
        assertThat(Duration.ofNanos(times.get(i) - times.get(i - 1)))
            .as("the gap before expiry %d", i)
            .isLessThan(grace.minusSeconds(2));
      }
    }
  }

  private static Operation<Boolean> stamping(RecordType<Item> type, String prefix, int count) {
    return edit -> {
      for (int i = 0; i < count; i++) {
        edit.put(type, new Item(prefix + i, Optional.of(edit.now())));
      }
      return true;
    };
  }

  private static void requireCalm(LeaderElector elector, Registrar term) {
    assertThat(elector.warnings()).isEmpty();
    assertThat(elector.health().isInOrder()).as("%s", elector.health()).isTrue();
    assertThat(elector.registrar()).containsSame(term);
  }

  private static void take(long millis) {
    new CompletableFuture<Boolean>().completeOnTimeout(true, millis, TimeUnit.MILLISECONDS).join();
  }
}
