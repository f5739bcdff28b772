package io.registrar.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.spi.Candidate;
import io.registrar.spi.Election;
import io.registrar.spi.StorageException;
import java.io.ObjectInputFilter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.spark.deploy.master.LeaderElectable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Spark's master works until it is revoked or exits, so each of those has its place in the end. */
@Timeout(120)
class SparkElectionTest implements LeaderElectable {
  private static final Duration LONG = Duration.ofMinutes(1);

  private final SharedMemory memory = new SharedMemory();
  private final Election others = memory.open().election();
  private final CompletableFuture<Boolean> elected = new CompletableFuture<>();
  private final CompletableFuture<Boolean> recovered = new CompletableFuture<>();
  private final CompletableFuture<String> end = new CompletableFuture<>();
  private final SparkElection election;

  SparkElectionTest(@TempDir Path work) throws StorageException {
    var settings =
        new SparkSettings(
            memory::open,
            source -> LeaderElector.on("memory", work, source),
            Map.of(),
            ObjectInputFilter.Config.createFilter(SparkSettings.DEFAULT_FILTER),
            Duration.ZERO,
            Duration.ZERO,
            Duration.ZERO);
    election = new SparkElection(settings, why -> note("exit"));
  }

  @AfterEach
  void stop() {
    election.stop();
  }

  @Test
  void aMasterThatStepsDownIsRevokedBeforeAnotherCanLead() throws Exception {
    recovered.complete(true);
    lead();
    election.stepDown("its memory differs from the registry");
    assertThat(end).isCompletedWithValue("revoked with the lease");
    assertThat(others.campaign(new Candidate("another", ""), Duration.ZERO)).isPresent();
    assertThatIllegalStateException().isThrownBy(election::registrar);
  }

  @Test
  void aMasterWhoseRecoveryFailsGivesTheLeadUpAndThenExits() throws Exception {
    recovered.completeExceptionally(new IllegalStateException("Spark is left in STANDBY"));
    lead();
    assertThat(end).succeedsWithin(LONG).isEqualTo("exit without the lease");
  }

  private void lead() {
    election.start(this);
    assertThat(elected).succeedsWithin(LONG);
  }

  /** Spark may read its records as soon as it is told. */
  @Override
  public void electedLeader() {
    elected.complete(election.registrar() != null);
    recovered.join();
  }

  @Override
  public void revokedLeadership() {
    note("revoked");
  }

  private void note(String how) {
    try {
      end.complete(how + (others.leader(LONG).isPresent() ? " with" : " without") + " the lease");
    } catch (StorageException e) {
      end.completeExceptionally(e);
    }
  }
}
