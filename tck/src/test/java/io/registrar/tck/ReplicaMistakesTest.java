package io.registrar.tck;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.StorageException;
import io.registrar.tck.plain.PlainReplicas;
import io.registrar.tck.plain.ReplicaMistake;
import io.registrar.tck.plain.ReplicatedPlainStorageProvider;
import io.registrar.tck.report.TckReport;
import io.registrar.tck.report.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of replicas find each {@link ReplicaMistake}, and a hook that does nothing. */
class ReplicaMistakesTest {
  private static final String LAG = "rule_4_2_aLaggingReplicaGivesNoStaleAnswer";
  private static final String WAIT = "rule_5_1_aCommitThatWaitsForReplicasInVainHasNotFailed";
  private static final String FAILOVER = "rule_9_1_aFailoverUndoesNothingThatWasTold";

  private static volatile ReplicaMistake mistake = ReplicaMistake.NONE;
  private static volatile Hook hook = Hook.WORKS;

  enum Hook {
    WORKS,
    STALLS_NOTHING,
    ONLY_RESUMES,
    ENDS_NO_STALL
  }

  @Tag("release")
  @ParameterizedTest
  @ValueSource(strings = {LAG, WAIT, FAILOVER})
  void aStorageWithoutAMistakeIsAccepted(String test) throws IOException {
    assertThat(run(ReplicaMistake.NONE, Hook.WORKS, test)).isEmpty();
    Path report = Path.of("target", "tck-report", Replicated.class.getSimpleName(), "report.json");
    assertThat(TckReport.read(report).results())
        .anyMatch(result -> result.test().equals(test) && result.verdict() == Verdict.KEPT);
  }

  @Tag("release")
  @ParameterizedTest
  @CsvSource({
    "READS_FROM_A_REPLICA, " + LAG + ", 4.2, a read while replica 1 lags",
    "TAKES_ITS_SNAPSHOT_FROM_A_REPLICA, " + LAG + ", 4.1, snapshot while replica 1 lags",
    "CONFIRMS_ON_A_REPLICA, " + LAG + ", 3.5, is confirmed while replica 1 lags",
    "FAILS_WHEN_REPLICAS_ARE_LATE, " + WAIT + ", 5.1, is there after replication has resumed",
    "WAITS_FOR_NO_REPLICA, " + WAIT + ", 2.2, is lost after a failover",
    "WAITS_FOR_NO_REPLICA, " + FAILOVER + ", 2.2, is lost after a failover",
    "FEEDS_FROM_THE_PRIMARY, " + FAILOVER + ", 9.1, a feed delivered version 3"
  })
  void aMistakeIsPutDownToItsRule(ReplicaMistake made, String test, String rule, String words) {
    List<Throwable> failures = run(made, Hook.WORKS, test);
    assertThat(failures).singleElement().isInstanceOf(RuleBroken.class);
    assertThat(failures.get(0))
        .hasMessageStartingWith("rule " + rule + " is broken")
        .hasMessageContaining(words);
  }

  /** A long test, because the kit waits minutes for this commit on a busy machine. */
  @Tag("long")
  @Test
  void aCommitThatHangsFailsOnAnyMachine() {
    aMistakeIsPutDownToItsRule(
        ReplicaMistake.WAITS_FOR_REPLICAS_FOR_EVER, WAIT, "5.4", "still waits for replicas");
  }

  @Tag("release")
  @ParameterizedTest
  @CsvSource({
    "STALLS_NOTHING, " + WAIT,
    "STALLS_NOTHING, " + FAILOVER,
    "ONLY_RESUMES, " + FAILOVER
  })
  void aHookThatInjectsNothingIsNamed(Hook idle, String test) {
    List<Throwable> failures = run(ReplicaMistake.NONE, idle, test);
    assertThat(failures).hasSize(1);
    assertThat(failures.get(0)).hasMessageStartingWith("the hook of Faults.withReplicas");
  }

  /** A long test, because the kit gives the engine a minute to recover. */
  @Tag("long")
  @ParameterizedTest
  @ValueSource(strings = {WAIT, FAILOVER})
  void aHookThatEndsNoStallIsNamed(String test) {
    aHookThatInjectsNothingIsNamed(Hook.ENDS_NO_STALL, test);
  }

  private static List<Throwable> run(ReplicaMistake made, Hook offered, String test) {
    mistake = made;
    hook = offered;
    return BrokenStoragesTest.run(Replicated.class, ReplicatedPlainStorageProvider.class, test);
  }

  /** The kit's class, run by {@link BrokenStoragesTest#run} alone. */
  static class Replicated extends StorageTck {
    @Override
    protected StorageTarget target(Path directory) {
      return ReplicatedPlainStorageProvider.target(mistake, directory);
    }

    @Override
    protected Faults faults() {
      return Faults.none().withReplicas(OwnReplicas::new);
    }
  }

  private static final class OwnReplicas implements Faults.ReplicatedEngine {
    private final PlainReplicas own = new PlainReplicas();
    private Path served;

    @Override
    public StorageTarget target(Path directory) {
      served = directory;
      own.serve(directory);
      return ReplicatedPlainStorageProvider.target(mistake, directory);
    }

    @Override
    public int replicas() {
      return PlainReplicas.COUNT;
    }

    @Override
    public void stall(int replica) {
      if (hook != Hook.STALLS_NOTHING) {
        own.stall(replica);
      }
    }

    @Override
    public void resume() {
      if (hook != Hook.ENDS_NO_STALL) {
        own.resume();
      }
    }

    @Override
    public void failOver() throws IOException, StorageException {
      if (hook == Hook.ONLY_RESUMES) {
        own.resume();
      } else if (hook != Hook.ENDS_NO_STALL) {
        own.failOver(served);
      }
    }

    @Override
    public void close() {
      own.stop();
    }
  }
}
