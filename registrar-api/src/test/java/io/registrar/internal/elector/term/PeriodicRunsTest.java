package io.registrar.internal.elector.term;

import static io.registrar.internal.elector.term.BareTerm.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Registrar;
import io.registrar.RegistrarObserver;
import io.registrar.RegistrarOptions;
import io.registrar.RegistryEdit;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.leader.LeaderListener;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each sign that the lead may be gone is enough, alone, to keep a run from beginning. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PeriodicRunsTest {
  @AutoClose private final BareTerm bare;
  private final CompletableFuture<String> first = new CompletableFuture<>();
  private final LeaderListener task =
      LeaderListener.every(Duration.ofMillis(1), registrar -> first.complete("a run"));

  enum Lease {
    LAPSED,
    THROWS,
    INTERRUPTED,
    HOLDS_AS_THE_TERM_ENDS
  }

  PeriodicRunsTest() throws Exception {
    bare = new BareTerm();
  }

  @ParameterizedTest
  @EnumSource
  void noRunBeginsOnADoubtfulLease(Lease lease) throws Exception {
    var checks = new AtomicInteger();
    bare.leaseHasEnded =
        () -> {
          if (lease == Lease.HOLDS_AS_THE_TERM_ENDS || checks.incrementAndGet() > 1) {
            bare.term.end(EndReason.LEASE_LOST);
          }
          return switch (lease) {
            case LAPSED -> true;
            case THROWS -> throw new IllegalStateException("the election is broken");
            case INTERRUPTED -> throw new InterruptedException();
            case HOLDS_AS_THE_TERM_ENDS -> false;
          };
        };
    bare.serve(this::runTask);
    assertThat(first.get()).isEqualTo("the end");
  }

  @Test
  void noRunBeginsOnAClosedRegistrar() throws Exception {
    bare.registrar.close();
    bare.registrar.terminated().get();
    bare.serve(this::runTask);
    assertThat(first.get()).isEqualTo("the end");
  }

  @Test
  void noRunBeginsOnARegistrarThatHasYetToAnnounceItsFailure() throws Exception {
    RegistrarObserver delaysTheEnd =
        new RegistrarObserver() {
          @Override
          public void failed(RegistrarObserver.Failure failure, int operations) {
            first.join();
          }
        };
    var options = RegistrarOptions.leading(bare.registrar.master()).observer(delaysTheEnd);
    try (Registrar failing = Registrar.recover(bare.memory.open(), options.build())) {
      bare.fence();
      assertThat(failing.apply(RegistryEdit::fencingToken)).failsWithin(LONG);
      bare.serve(any -> runTask(failing));
      assertThat(first.get()).isEqualTo("the end");
    }
  }

  @Test
  void noRunBeginsOnTheEmbeddersOwnThreadOnceTheTermEnds() throws Exception {
    bare.term.end(EndReason.HANDED_OVER);
    Daemons.start("embedder", new FutureTask<>(() -> runTask(bare.registrar)));
    assertThat(first.get()).isEqualTo("the end");
  }

  private boolean runTask(Registrar registrar) throws Exception {
    task.startLeading(registrar);
    return first.complete("the end");
  }
}
