package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Registrar;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.memory.SharedMemory;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An elector that exists before its master has an address. */
class LateAddressTest {
  @TempDir private Path work;
  private final SharedMemory memory = new SharedMemory();
  private final CompletableFuture<String> address = new CompletableFuture<>();
  private final CompletableFuture<Registrar> leads = new CompletableFuture<>();

  @Test
  void theElectionAndTheRegistryGetTheAddress() throws Exception {
    try (LeaderElector elector = start()) {
      assertThat(elector.awaitsAddress()).isTrue();
      address.complete("http://late");
      assertThat(elector.awaitsAddress()).isFalse();
      assertThat(leads.get(1, TimeUnit.MINUTES).master().address()).isEqualTo("http://late");
      assertThat(elector.leader().orElseThrow().address()).isEqualTo("http://late");
    }
  }

  @Test
  void closedBeforeThatItHasOpenedNothing() {
    LeaderElector elector = start();
    elector.close();
    assertThat(elector.ended().join().reason()).isEqualTo(LeaderEnd.Reason.CLOSED);
    assertThat(ElectorView.of(elector).lastStorage()).isEmpty();
  }

  private LeaderElector start() {
    return LeaderElector.on("memory", work, memory::open)
        .address(address)
        .listener(leads::complete)
        .start();
  }
}
