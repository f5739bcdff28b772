package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.leader.internal.ElectorView;
import io.registrar.memory.SharedMemory;
import io.registrar.record.MasterInfo;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** An elector that exists before its master has an address. */
class LateAddressTest {
  private final SharedMemory memory = new SharedMemory();
  private final CompletableFuture<String> address = new CompletableFuture<>();
  private final CompletableFuture<Registrar> leads = new CompletableFuture<>();
  private final LeaderOptions options =
      LeaderOptions.of(RegistrarOptions.leading(new MasterInfo("me", "", "", "")).build())
          .awaiting(address);

  @Test
  void theElectionAndTheRegistryGetTheAddress() throws Exception {
    try (LeaderElector elector = LeaderElector.start(memory::open, options, leads::complete)) {
      address.complete("http://late");
      assertThat(leads.get(1, TimeUnit.MINUTES).master().address()).isEqualTo("http://late");
      assertThat(elector.leader().orElseThrow().address()).isEqualTo("http://late");
    }
  }

  @Test
  void closedBeforeThatItHasOpenedNothing() {
    LeaderElector elector = LeaderElector.start(memory::open, options, leads::complete);
    elector.close();
    assertThat(elector.ended().join().reason()).isEqualTo(LeaderEnd.Reason.CLOSED);
    assertThat(ElectorView.of(elector).lastStorage()).isEmpty();
  }
}
