package io.registrar.leader.foreign;

import static io.registrar.leader.foreign.LifeCycle.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import io.registrar.Registrar;
import io.registrar.internal.elector.term.ListenerList;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.internal.registrar.leading.LeadingRegistrar;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderListener;
import io.registrar.memory.SharedMemory;
import io.registrar.record.RecordType;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.support.Uninterruptibly;
import io.registrar.testing.ForwardingStorage;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * Each call of foreign code on the elector's thread outlasts the grace in turn: the log, the
 * storage's feed, a framework's list of listeners, and a follower such as the meters. The lease is
 * still there when the listener gets the registrar, and goes one grace later.
 */
@Tag("slow")
class GraceAtTakeoverTest {
  private static final Duration GRACE = Duration.ofSeconds(1);

  /** Longer than the grace, and than a round of expiry. The test's clock moves as far. */
  private static final Duration BLOCK = Duration.ofMillis(1_500);

  private static final RecordType<Lease> LEASES =
      RecordType.json("lease", Lease.class, Lease::id)
          .expiring(it -> Optional.of(it.renewed()), GRACE)
          .withGrace(GRACE);

  record Lease(String id, Instant renewed) {}

  @TempDir private Path work;
  private final ThreadLocal<Trial> onElectorsThread = new ThreadLocal<>();

  @Test
  void noBlockedCallUsesUpTheGrace() throws Exception {
    LoggerContext logs = (LoggerContext) LoggerFactory.getILoggerFactory();
    TurboFilter blocking = new BlockingLog();
    logs.addTurboFilter(blocking);
    try (Trials trials = new Trials()) {
      int calls = new Trial(0).run();
      assertThat(calls).isGreaterThanOrEqualTo(4);
      for (int call = 1; call <= calls; call++) {
        trials.start("call " + call, new Trial(call)::run);
      }
      trials.requireAllPass();
    } finally {
      logs.getTurboFilterList().remove(blocking);
    }
  }

  private final class BlockingLog extends TurboFilter {
    @Override
    public FilterReply decide(Marker m, Logger l, Level v, String text, Object[] a, Throwable t) {
      Optional.ofNullable(onElectorsThread.get()).ifPresent(Trial::foreignCall);
      return FilterReply.NEUTRAL;
    }
  }

  private final class Trial {
    private final int blocked;
    private final AtomicInteger calls = new AtomicInteger();
    private final SharedMemory memory = new SharedMemory();
    private final CompletableFuture<Registrar> handedOut = new CompletableFuture<>();
    private volatile Instant now = Instant.now().plus(Duration.ofHours(1));

    Trial(int blocked) {
      this.blocked = blocked;
    }

    void foreignCall() {
      if (onElectorsThread.get() == this
          && !handedOut.isDone()
          && calls.incrementAndGet() == blocked) {
        now = now.plus(BLOCK);
        Uninterruptibly.sleep(BLOCK);
      }
    }

    /** Returns how many calls came before the listener's. */
    int run() throws Exception {
      grantALease();
      CompletableFuture<String> address = new CompletableFuture<>();
      try (LeaderElector next = start(address)) {
        ElectorView.of(next).follow(this::foreignCall);
        address.complete("next");
        Registrar term = handedOut.get(LONG.toSeconds(), TimeUnit.SECONDS);
        awaitARoundOfExpiry(term);
        assertThat(term.registry().get(LEASES, "worker")).isPresent();
        LifeCycle.until(
            "the lease goes",
            () -> {
              now = now.plus(GRACE);
              return term.registry().get(LEASES, "worker").isEmpty();
            });
      }
      return calls.get();
    }

    /** Each round ends with a new list of the overdue records. */
    private void awaitARoundOfExpiry(Registrar term) {
      var inner = LeadingRegistrar.of(term);
      var before = inner.overdue();
      LifeCycle.until(
          "a round of expiry",
          () -> inner.overdue() != before || term.registry().get(LEASES, "worker").isEmpty());
    }

    private void grantALease() throws Exception {
      Path directory = work.resolve("first" + blocked);
      try (LeaderElector first =
          LeaderElector.on("memory", directory, memory::open).types(LEASES).start()) {
        first
            .awaitLead(LONG)
            .applyAndWait(
                edit -> {
                  edit.put(LEASES, new Lease("worker", now.minusSeconds(60)));
                  return true;
                })
            .result();
      }
    }

    private Storage open() throws StorageException {
      return new ForwardingStorage(memory.open()) {
        @Override
        public ChangeFeed changes(long afterVersion) throws StorageException {
          ChangeFeed feed = super.changes(afterVersion);
          return new ChangeFeed() {
            @Override
            public ChangeEvent next(Duration timeout) throws StorageException {
              return feed.next(timeout);
            }

            @Override
            public void close() {
              foreignCall();
              feed.close();
            }
          };
        }
      };
    }

    private LeaderElector start(CompletableFuture<String> address) {
      InstantSource clock = () -> now;
      LeaderListener listener = handedOut::complete;
      return LeaderElector.on("memory", work.resolve("next" + blocked), this::open)
          .types(LEASES)
          .address(address)
          .options(it -> it.trustedClock(clock.withZone(ZoneOffset.UTC)))
          .listener(
              new ListenerList(
                  () -> {
                    if (Thread.currentThread().getName().equals("leader-elector")) {
                      onElectorsThread.set(this);
                    }
                    foreignCall();
                    return List.of(listener);
                  }))
          .start();
    }
  }
}
