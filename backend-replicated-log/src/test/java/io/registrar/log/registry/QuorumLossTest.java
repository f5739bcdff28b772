package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.log.internal.runtime.offline.SurvivingLog;
import io.registrar.log.node.Pace;
import io.registrar.spi.Candidate;
import io.registrar.spi.StorageSession;
import io.registrar.tck.fault.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two of three members are lost for good, and a person lets the third one go on alone. */
@Timeout(240)
class QuorumLossTest {
  private static final Duration CALL = TestEnsemble.CALL;
  private static final Pace PACE = new Pace(Duration.ofSeconds(2), Duration.ofMillis(200));

  /** Enough of them that the log is cut, and stands on a snapshot. */
  private static final int WRITES = 150;

  private static final String LONG = "x".repeat(100_000);

  @TempDir private Path root;

  @Test
  @Tag("slow")
  void survivorKeepsEveryRecordLeadsAloneAndGrows() throws Exception {
    Map<String, String> written = new TreeMap<>();
    Path home;
    long epoch;
    try (TestEnsemble ensemble = TestEnsemble.ofThree(root, PACE)) {
      home = ensemble.directory(3);
      StorageSession session = EnsembleTest.lead(ensemble.member(1));
      epoch = session.epoch();
      for (int n = 0; n < WRITES; n++) {
        EnsembleTest.put(session, "r" + n % 5, n + LONG);
        written.put("r" + n % 5, n + LONG);
      }
      assertThat(EnsembleTest.records(ensemble.member(3).read(CALL))).isEqualTo(written);
      assertThatThrownBy(() -> SurvivingLog.read(home)).isInstanceOf(IOException.class);
    }
    SurvivingLog left = SurvivingLog.read(home);
    assertThat(left.base().epoch()).isEqualTo(epoch);
    assertThat(left.base().version()).isEqualTo(WRITES);
    assertThat(left.findings().toString()).contains("version      " + WRITES);
    Path old = left.forceNewEnsemble();
    assertThat(old).isNotEmptyDirectory();
    assertThat(Files.readString(home.resolve(SurvivingLog.NOTE)))
        .contains(left.base().ensemble().toString())
        .contains(old.toString());
    try (TestEnsemble alone = new TestEnsemble(root, PACE)) {
      LogStorage third = alone.open(3, 3);
      assertThat(third.election().campaign(new Candidate("three", "http://three"), CALL))
          .isPresent();
      StorageSession session = EnsembleTest.lead(third);
      assertThat(session.epoch()).isGreaterThan(epoch);
      assertThat(EnsembleTest.put(session, "last", "1")).isEqualTo(WRITES + 1);
      written.put("last", "1");
      alone.open(4, 3, 4);
      third.promoteMember(4, CALL, sentence -> {});
      assertThat(EnsembleTest.records(alone.member(4).read(CALL))).isEqualTo(written);
    }
    assertThatThrownBy(() -> SurvivingLog.read(root.resolve("nowhere")))
        .hasMessageContaining("nowhere holds no log of this program");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  @Tag("slow")
  void aLearnerKeepsTheRecordsOfLostVoters(int voters) throws Exception {
    int[] all = IntStream.rangeClosed(1, voters).toArray();
    long epoch;
    try (TestEnsemble ensemble = new TestEnsemble(root, PACE)) {
      for (int id : all) {
        ensemble.open(id, all);
      }
      StorageSession session = EnsembleTest.lead(ensemble.member(1));
      epoch = session.epoch();
      EnsembleTest.put(session, "kept", "1");
      LogStorage learner = ensemble.open(4, 1, 4);
      Deadline.after(CALL).await("it has learned", () -> learner.stateMachine().version() == 1);
      assertThat(learner.log().status().votes()).isFalse();
    }

    SurvivingLog.read(root.resolve("m4").resolve("registry.log")).forceNewEnsemble();

    try (TestEnsemble ensemble = new TestEnsemble(root, PACE)) {
      LogStorage alone = ensemble.open(4, 4);
      StorageSession session = EnsembleTest.lead(alone);
      assertThat(session.epoch()).isGreaterThan(epoch);
      EnsembleTest.put(session, "later", "2");
      ensemble.open(5, 4, 5);
      alone.promoteMember(5, CALL, sentence -> {});
      assertThat(EnsembleTest.records(ensemble.member(5).read(CALL)))
          .containsOnlyKeys("kept", "later");
    }
  }

  @Test
  @Tag("slow")
  void aRemovedMembersLogIsRefused() throws Exception {
    try (TestEnsemble ensemble = TestEnsemble.ofThree(root, PACE)) {
      EnsembleTest.put(EnsembleTest.lead(ensemble.member(1)), "a", "1");
      EnsembleTest.awaitVote(ensemble.member(2));
      EnsembleTest.awaitVote(ensemble.member(3));
      ensemble.member(1).removeMember(3, CALL, sentence -> {});
      Deadline.after(CALL).await("it stops", () -> ensemble.member(3).log().status().hasEnded());
    }
    assertThatThrownBy(() -> SurvivingLog.read(root.resolve("m3").resolve("registry.log")))
        .hasMessageContaining("member 3 has left it");
  }

  @Test
  void singleMemberNeedsNoRecovery() throws Exception {
    try (TestEnsemble ensemble = new TestEnsemble(root, PACE)) {
      EnsembleTest.put(EnsembleTest.lead(ensemble.open(1, 1)), "a", "1");
    }
    assertThatThrownBy(() -> SurvivingLog.read(root.resolve("m1").resolve("registry.log")))
        .hasMessageContaining("member 1 is its only member already; just start it");
  }

  @Test
  void aLogThatGaveWayToAStaleOneCanBeRecovered() throws Exception {
    try (TestEnsemble ensemble = TestEnsemble.ofThree(root, PACE)) {
      EnsembleTest.put(EnsembleTest.lead(ensemble.member(1)), "stale", "1");
      List.of(1, 2, 3).forEach(ensemble::close);
      Files.move(root.resolve("m1"), root.resolve("m1-old"));
      Files.deleteIfExists(root.resolve("m1.ensemble"));
      LogStorage alone = ensemble.open(1, 1);
      EnsembleTest.put(EnsembleTest.lead(alone), "only here", "1");
      ensemble.open(2, 1, 2, 3);
      ensemble.open(3, 1, 2, 3);
      assertThat(alone.log().awaitStatus(it -> it.hasEnded(), CALL.toNanos()).hasEnded()).isTrue();
    }

    SurvivingLog.read(root.resolve("m1").resolve("registry.log")).forceNewEnsemble();

    try (TestEnsemble ensemble = new TestEnsemble(root, PACE)) {
      LogStorage again = ensemble.open(1, 1);
      EnsembleTest.put(EnsembleTest.lead(again), "later", "2");
      assertThat(EnsembleTest.records(again.read(CALL))).containsOnlyKeys("only here", "later");
    }
  }
}
