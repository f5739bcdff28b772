package io.registrar.leader.foreign;

import static io.registrar.leader.foreign.LifeCycle.LONG;
import static io.registrar.leader.foreign.LifeCycle.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Registrar;
import io.registrar.RegistryEdit;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.LeaderListener;
import io.registrar.memory.SharedMemory;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.watch.Watch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a leader's watch says while its listener is slow to stop. */
class EndingTermWatchTest implements LeaderListener {
  private static final Optional<String> ENDING = Optional.of("its term is ending");

  private final SharedMemory memory = new SharedMemory();
  private final CompletableFuture<Registrar> started = new CompletableFuture<>();
  private final CompletableFuture<LeaderEnd> stopping = new CompletableFuture<>();
  private final CompletableFuture<Void> mayStop = new CompletableFuture<>();
  private LeaderElector elector;
  private Watch watch;

  @Override
  public void startLeading(Registrar registrar) {
    started.complete(registrar);
  }

  @Override
  public void stopLeading(LeaderEnd why) {
    stopping.complete(why);
    mayStop.join();
  }

  @BeforeEach
  void lead(@TempDir Path work) {
    elector =
        LeaderElector.on("own", work, memory::open).patience(Duration.ZERO).listener(this).start();
    assertThat(started).succeedsWithin(LONG);
    watch = elector.watchAll(update -> {});
  }

  @AfterEach
  void close() {
    mayStop.complete(null);
    elector.close();
  }

  @Test
  void aLostLeaseIsATrouble() {
    memory.depose();
    until("the trouble", () -> watch.trouble().equals(ENDING));
  }

  @Test
  void aFencedCommitIsATrouble() throws Exception {
    try (Storage other = memory.open()) {
      other.acquire("another", Floor.NONE, LONG).close();
    }
    assertThat(started.get().apply(RegistryEdit::fencingToken)).failsWithin(LONG);
    until("the trouble", () -> watch.trouble().equals(ENDING));
  }

  @Test
  void aHandoverIsNoneUnlessTheLeaseIsLostMeanwhile() {
    elector.handOver();
    assertThat(stopping).succeedsWithin(LONG);
    assertThat(elector.health().explanation()).isEqualTo(ENDING.get());
    assertThat(watch.trouble()).isEmpty();

    memory.depose();

    until("the trouble", () -> watch.trouble().equals(ENDING));
  }
}
