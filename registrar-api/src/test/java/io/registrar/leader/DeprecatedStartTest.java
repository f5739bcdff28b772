package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.registrar.RecoveryException;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.Witness;
import io.registrar.leader.internal.ElectorView;
import io.registrar.leader.internal.state.ElectorSettings;
import io.registrar.memory.SharedMemory;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.spi.Candidate;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link LeaderElector#start} and {@link LeaderOptions}, which are deprecated but promised. */
class DeprecatedStartTest {
  private static final Duration SOON = Duration.ofSeconds(30);

  private final SharedMemory memory = new SharedMemory();
  private final RecordingMaster master = new RecordingMaster();
  private final RegistrarOptions.Builder registrar =
      RegistrarOptions.leading(new MasterInfo("m1", "h", "http://m1", "1"));

  record Named(String id, String size) {}

  record Counted(String id, int size) {}

  @Test
  void itLeadsAsTheGivenMasterAndStandsByAfterALostLead() throws Exception {
    try (LeaderElector elector = start(options())) {
      master.awaitLead();
      assertThat(elector.leader()).contains(new Candidate("m1", "http://m1"));
      memory.depose();
      assertThat(master.awaitStop(1).next()).isEqualTo(LeaderEnd.Next.STANDS_BY);
    }
  }

  @Test
  void itMayEndAfterALostLead() {
    try (LeaderElector elector = start(options().afterLostLead(AfterLostLead.EXIT))) {
      master.awaitLead();
      memory.depose();
      assertThat(elector.ended())
          .succeedsWithin(SOON)
          .extracting(LeaderEnd::reason)
          .isEqualTo(LeaderEnd.Reason.LOST_LEAD);
    }
  }

  @Test
  void itAwaitsItsAddress() throws Exception {
    CompletableFuture<String> address = new CompletableFuture<>();
    try (LeaderElector elector = start(options().awaiting(address))) {
      address.complete("http://late");
      assertThat(master.awaitLead().master().address()).isEqualTo("http://late");
      assertThat(elector.leader()).contains(new Candidate("m1", "http://late"));
    }
  }

  @Test
  void noSettingUndoesAnother() {
    CompletableFuture<String> address = new CompletableFuture<>();
    ElectorSettings settings =
        options()
            .awaiting(address)
            .patience(Duration.ofSeconds(2))
            .copyAge(Duration.ofSeconds(1))
            .afterLostLead(AfterLostLead.EXIT)
            .settings();

    assertThat(settings.address()).isSameAs(address);
    assertThat(settings.patience()).hasSeconds(2);
    assertThat(settings.copyAge()).hasSeconds(1);
    assertThat(settings.afterLostLead()).isEqualTo(AfterLostLead.EXIT);
  }

  @Test
  void negativeDurationsAreRefused() {
    Duration negative = Duration.ofMillis(-1);
    assertThatIllegalArgumentException().isThrownBy(() -> options().copyAge(negative));
    assertThatIllegalArgumentException().isThrownBy(() -> options().patience(negative));
  }

  @Test
  void itHasOnlyTheWitnessThatItIsGiven(@TempDir Path work) {
    try (LeaderElector elector = start(options())) {
      assertThat(ElectorView.of(elector).placement().options().witness()).isEmpty();
    }
    Witness witness = Witness.in(work, "memory");
    registrar.witness(witness);
    try (LeaderElector elector = start(options())) {
      assertThat(ElectorView.of(elector).placement().options().witness()).contains(witness);
    }
  }

  @Test
  void itEndsOnAnUnreadableRecord() throws Exception {
    RecordType<Named> named = RecordType.json("job", Named.class, Named::id);
    RegistrarOptions earlier = registrar.build().toBuilder().types(List.of(named)).build();
    try (Registrar writer = Registrar.recover(memory.open(), earlier)) {
      writer.applyAndWait(
          edit -> {
            edit.put(named, new Named("j1", "large"));
            return true;
          });
    }
    registrar.types(List.of(RecordType.json("job", Counted.class, Counted::id)));
    try (LeaderElector elector = start(options())) {
      assertThat(elector.ended()).succeedsWithin(SOON);
      assertThat(elector.ended().join().cause().orElseThrow())
          .isInstanceOfSatisfying(
              RecoveryException.class, why -> assertThat(why.unreadable()).hasSize(1));
    }
  }

  private LeaderOptions options() {
    return LeaderOptions.of(registrar.build());
  }

  private LeaderElector start(LeaderOptions options) {
    return LeaderElector.start(memory::open, options, master);
  }
}
