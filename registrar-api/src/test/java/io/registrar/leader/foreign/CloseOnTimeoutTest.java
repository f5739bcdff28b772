package io.registrar.leader.foreign;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Registrar;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.LeaderListener;
import io.registrar.memory.SharedMemory;
import io.registrar.watch.Watch;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A future's timeout runs its callbacks on the one thread that serves all such timeouts. */
@Isolated
@Tag("slow")
class CloseOnTimeoutTest {
  @Test
  void workThatHangsUnderAHoldDoesNotKeepItsTimeoutFromClosing(@TempDir Path work)
      throws Exception {
    try (LeaderElector elector =
        LeaderElector.on("memory", work, new SharedMemory()::open).start()) {
      elector.awaitLead(LifeCycle.LONG);
      try (Watch hold = elector.holdLead().orElseThrow()) {
        CompletableFuture<Boolean> hangs = new CompletableFuture<>();
        CompletableFuture<Void> closed = hangs.thenRun(elector::close);
        hangs.completeOnTimeout(false, 1, TimeUnit.MILLISECONDS);

        assertThat(closed).succeedsWithin(LifeCycle.LONG);
        assertThat(elector.registrar()).isEmpty();
      }
    }
  }

  @Test
  void aBlockedTimeoutOfTheApplicationStopsNoLimitOfAHandover(@TempDir Path work) throws Exception {
    CompletableFuture<Boolean> released = new CompletableFuture<>();
    CompletableFuture<Boolean> timedOut = new CompletableFuture<>();
    timedOut.thenRun(released::join);
    timedOut.completeOnTimeout(true, 1, TimeUnit.MILLISECONDS);
    LeaderListener neverStops =
        new LeaderListener() {
          @Override
          public void startLeading(Registrar registrar) {}

          @Override
          public void stopLeading(LeaderEnd end) {
            released.join();
          }
        };
    try (LeaderElector elector =
        LeaderElector.on("memory", work, new SharedMemory()::open).listener(neverStops).start()) {
      Registrar term = elector.awaitLead(LifeCycle.LONG);
      try (Watch hold = elector.holdLead().orElseThrow()) {
        elector.handOver();

        assertThat(term.terminated()).succeedsWithin(LifeCycle.LONG);
      } finally {
        released.complete(true);
      }
    }
  }
}
