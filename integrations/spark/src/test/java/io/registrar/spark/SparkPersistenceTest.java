package io.registrar.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.registrar.leader.StorageSource;
import io.registrar.memory.SharedMemory;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.DamagedException;
import io.registrar.spi.UnavailableException;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class SparkPersistenceTest {
  private record NotOfSpark() implements Serializable {}

  @TempDir private Path directory;
  private final SharedMemory memory = new SharedMemory();
  private final List<RecordingMaster> masters = new ArrayList<>();
  private StorageSource storage = memory::open;
  private Duration pause = Duration.ZERO;
  private Duration retryFor = Duration.ofSeconds(30);

  private RecordingMaster start() throws IOException {
    masters.add(new RecordingMaster(storage, directory, pause, retryFor));
    return masters.get(masters.size() - 1);
  }

  private RecordingMaster leader() throws IOException {
    return start().await("elected");
  }

  @AfterEach
  void stop() {
    masters.forEach(RecordingMaster::close);
  }

  @Test
  void shutdownHandsOverTheRecordsAndReportsNoRevocation() throws IOException {
    RecordingMaster first = leader();
    for (String name : List.of("app_1", "app_2", "driver_1", "worker_1", "later_1")) {
      first.engine.persist(name, name);
    }
    first.engine.unpersist("app_1");
    first.engine.unpersist("app_1");
    first.close();
    RecordingMaster second = leader();
    assertThat(first.told).containsExactly("elected");
    assertThat(second.read("app_")).containsExactly("app_2");
    assertThat(second.read("driver_")).containsExactly("driver_1");
    assertThat(second.read("worker_")).containsExactly("worker_1");
    assertThat(second.read("later_")).containsExactly("later_1");
  }

  @Test
  void standbyNeitherReadsNorWritesAndCanStillLead() throws IOException {
    RecordingMaster first = leader();
    RecordingMaster standby = start();
    assertThatIllegalStateException().isThrownBy(() -> standby.read("app_"));
    assertThatIllegalStateException().isThrownBy(() -> standby.engine.persist("app_1", "a"));
    first.close();
    assertThat(standby.await("elected").told).containsExactly("elected");
  }

  @Test
  void writeWithoutEffectIsRetried() throws IOException {
    RecordingMaster master = leader();
    for (int i = 0; i < 3; i++) {
      master.nextCommits.add(
          commit -> {
            throw new UnavailableException("not now");
          });
    }
    master.engine.persist("app_1", "a");
    assertThat(master.read("app_")).containsExactly("a");
    assertThat(master.told).containsExactly("elected");
  }

  @Test
  void storageThatStaysAwayEndsTheTerm() throws IOException {
    retryFor = Duration.ofMillis(200);
    RecordingMaster master = leader();
    memory.cutOff();
    assertThatIllegalStateException().isThrownBy(() -> master.engine.persist("app_1", "a"));
    assertThat(master.told).containsExactly("elected", "revoked");
    memory.reconnect();
    assertThat(leader().read("app_")).isEmpty();
  }

  @Test
  void unknownOutcomeEndsTheTermAndTheNextLeaderKnows() throws IOException {
    RecordingMaster master = leader();
    master.nextCommits.add(
        commit -> {
          commit.run();
          throw new CommitUnknownException("the answer was lost");
        });
    assertThatIllegalStateException().isThrownBy(() -> master.engine.persist("app_1", "a"));
    assertThat(leader().read("app_")).containsExactly("a");
    assertThat(master.await("revoked").told).containsExactly("elected", "revoked");
  }

  @Test
  void damageFoundWhileLeadingIsAFailureAndNoRevocation() throws IOException {
    RecordingMaster master = leader();
    master.nextCommits.add(
        commit -> {
          throw new DamagedException("a bad block");
        });
    assertThatIllegalStateException().isThrownBy(() -> master.engine.persist("app_1", "a"));
    assertThatIllegalStateException().isThrownBy(() -> master.engine.persist("app_2", "b"));
    assertThat(master.await("exit").told).hasSize(2).last().asString().contains("a bad block");
    leader();
  }

  @Test
  void masterDeposedDuringAWriteIsFenced() throws IOException {
    RecordingMaster master = leader();
    RecordingMaster next = start();
    master.nextCommits.add(
        commit -> {
          memory.depose();
          next.await("elected");
          return commit.run();
        });
    assertThatIllegalStateException().isThrownBy(() -> master.engine.persist("app_1", "a"));
    assertThat(master.await("revoked").told).containsExactly("elected", "revoked");
    next.close();
    assertThat(leader().read("app_")).isEmpty();
  }

  @Test
  void revokedMasterLeavesTheElection() throws IOException {
    RecordingMaster master = leader();
    memory.depose();
    master.await("revoked");
    leader().close();
    leader();
    assertThatIllegalStateException().isThrownBy(() -> master.read("app_"));
    assertThat(master.told).containsExactly("elected", "revoked");
  }

  @Test
  void termThatEndsBeforeSparkIsToldLeavesAStandby() throws Exception {
    pause = Duration.ofMinutes(1);
    RecordingMaster master = start();
    CountDownLatch recovering = new CountDownLatch(2);
    for (int i = 0; i < 2; i++) {
      master.nextCommits.add(
          commit -> {
            recovering.countDown();
            return commit.run();
          });
    }
    while (!recovering.await(50, TimeUnit.MILLISECONDS)) {
      memory.depose();
    }
    assertThat(master.told).isEmpty();
  }

  @Test
  void oversizedRecordIsRefusedAndTheMasterGoesOn() throws IOException {
    storage = StorageSource.named("replicated_log", directory.resolve("log"), Map.of());
    RecordingMaster master = leader();
    assertThatIllegalArgumentException()
        .isThrownBy(() -> master.engine.persist("app_1", new byte[800 << 10]))
        .withMessageContaining("storing app_1 is refused");
    master.engine.persist("app_2", new byte[760 << 10]);
    assertThat(master.read("app_")).hasSize(1);
    assertThat(master.told).containsExactly("elected");
  }

  @Test
  void recordThatTheFilterBarsIsSkippedAndKept() throws IOException {
    RecordingMaster master = leader();
    master.engine.persist("app_1", new NotOfSpark());
    master.engine.persist("app_2", "b");
    assertThat(master.read("app_")).containsExactly("b");
    assertThat(master.election.registrar().registry().count(SparkPersistence.TYPE)).isEqualTo(2);
  }

  @Test
  void standbyThatCanNeverLeadExits() throws IOException {
    storage =
        () -> {
          throw new DamagedException("a bad block");
        };
    assertThat(start().await("exit").told).singleElement().asString().contains("a bad block");
  }
}
