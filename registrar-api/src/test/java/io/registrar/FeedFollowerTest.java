package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.internal.elector.follow.FeedFollower;
import io.registrar.internal.elector.standing.Standing;
import io.registrar.internal.elector.standing.StandingCell;
import io.registrar.internal.registrar.leading.LeadingRegistrar;
import io.registrar.internal.registrar.recovery.RegistrarSetup;
import io.registrar.operation.AdmitAgent;
import io.registrar.operation.RemoveAgent;
import io.registrar.record.Agent;
import io.registrar.record.AgentInfo;
import io.registrar.record.MasterInfo;
import io.registrar.record.Registry;
import io.registrar.spi.Batch;
import io.registrar.spi.Capability;
import io.registrar.spi.RecordKey;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A copy that is kept warm saves reading the registry, and is never believed against it. */
class FeedFollowerTest {
  private static final AgentInfo INFO = new AgentInfo("host-1", 5051, Map.of(), Map.of());
  private static final Principal ALICE = new Principal("alice");
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final ConditionFactory SOON =
      await().pollInterval(Duration.ofMillis(1)).atMost(PATIENCE);

  private final FollowedStorage storage = new FollowedStorage();
  private final StandingCell standing = new StandingCell(new Standing.Rules(Duration.ZERO, false));
  private final RegistrarSetup setup =
      RegistrarSetup.withoutElector(options("m2"), UpgradeStatus.newestLevel());
  private FeedFollower warm;

  @AfterEach
  void close() {
    if (warm != null) {
      warm.close();
    }
    storage.close();
  }

  @Test
  void followedRecordsAreNotReadAgain() throws Exception {
    try (Registrar first = Registrar.recover(storage, options("m1"))) {
      first.applyAndWait(new AdmitAgent("a1", INFO), ALICE).result();
      first.applyAndWait(new AdmitAgent("a2", INFO), ALICE).result();
      warm = new FeedFollower(storage, setup, standing);
      awaitCopy(copy -> copy.count(Agent.TYPE) == 2);
      first.applyAndWait(new AdmitAgent("a3", INFO), ALICE).result();
      first.applyAndWait(new RemoveAgent("a1"), ALICE).result();
    }
    int before = storage.handedOut.get();
    try (Registrar second = takeOver()) {
      assertThat(storage.handedOut.get()).as("records read").isEqualTo(before);
      assertThat(second.registry().all(Agent.TYPE).map(Agent::id)).containsExactly("a2", "a3");
      second.applyAndWait(new AdmitAgent("a4", INFO), ALICE).result();
    }
    try (Registrar third = Registrar.recover(storage, options("m3"))) {
      assertThat(third.registry().count(Agent.TYPE)).as("its digest was right").isEqualTo(3);
    }
  }

  @Test
  void divergentCopyIsDiscarded() throws Exception {
    try (Registrar first = Registrar.recover(storage, options("m1"))) {
      warm = new FeedFollower(storage, setup, standing);
      awaitCopy(copy -> copy.version() > 0);
      storage.distort(FeedFollowerTest::withAnotherHost);
      first.applyAndWait(new AdmitAgent("a1", INFO), ALICE).result();
      assertThat(warm.read().get(Agent.TYPE, "a1")).contains(Agent.registered("a1", INFO));
      assertThat(warm.followed().flatMap(copy -> copy.get(Agent.TYPE, "a1")).map(Agent::hostname))
          .isNotEqualTo(Optional.of("evil"));
    }
    try (Registrar second = takeOver()) {
      assertThat(second.registry().get(Agent.TYPE, "a1")).contains(Agent.registered("a1", INFO));
    }
  }

  @Test
  void laggingFollowerReloads() throws Exception {
    try (Registrar first = Registrar.recover(storage, options("m1"))) {
      warm = new FeedFollower(storage, setup, standing);
      awaitCopy(copy -> copy.version() > 0);
      int before = storage.reads.get();
      storage.silence();
      first.applyAndWait(new AdmitAgent("a1", INFO), ALICE).result();
      storage.forget();
      awaitCopy(copy -> copy.count(Agent.TYPE) == 1);
      assertThat(storage.reads.get()).isGreaterThan(before);
    }
  }

  @Test
  void waiterLearnsThatTheRegistryMustNotBeLed() throws Exception {
    Registrar.recover(storage, options("m1")).close();
    storage.loseHeaders();
    warm = new FeedFollower(storage, setup, standing);
    assertThat(warm.awaitCopy(PATIENCE)).isFalse();
  }

  /** It asks the storage nothing: the leader may have taken the majority with it. */
  @Test
  void followerLearnsThatTheRegistryHasMoved() throws Exception {
    Registrar first = Registrar.recover(storage, options("m1"));
    warm = new FeedFollower(storage, setup, standing);
    assertThat(warm.awaitCopy(PATIENCE)).isTrue();
    assertThat(standing.get().move()).isEmpty();
    storage.loseHeaders();
    new RegistryMove(
            new ScriptedStorage(Capability.DURABLE),
            new RegistryMove.Place("new", "--registry=new"),
            Progress.NONE,
            PATIENCE)
        .run(first);
    assertThat(SOON.until(() -> standing.get().move(), Optional::isPresent).orElseThrow())
        .hasMessageContaining("--registry=new");
  }

  @Test
  void waiterGetsTheCopy() throws Exception {
    Registrar.recover(storage, options("m1")).close();
    warm = new FeedFollower(storage, setup, standing);
    assertThat(warm.awaitCopy(PATIENCE)).isTrue();
    assertThat(warm.followed()).isPresent();
  }

  private Registrar takeOver() throws Exception {
    try (FeedFollower taken = warm) {
      return LeadingRegistrar.takeOver(storage, setup, taken);
    }
  }

  private void awaitCopy(Predicate<Registry> wished) {
    SOON.until(warm::followed, copy -> copy.filter(wished).isPresent());
  }

  private static Batch withAnotherHost(Batch batch) {
    Batch.Builder told = Batch.of(batch.header());
    batch.puts().forEach(put -> told.put(put.key(), evil(put.key(), put.value())));
    batch.deletes().forEach(told::delete);
    return told.build();
  }

  private static byte[] evil(RecordKey key, byte[] value) {
    return key.kind().equals(Agent.TYPE.kind())
        ? new String(value, StandardCharsets.UTF_8)
            .replace("host-1", "evil")
            .getBytes(StandardCharsets.UTF_8)
        : value;
  }

  private static RegistrarOptions options(String id) {
    return RegistrarOptions.leading(new MasterInfo(id, "h", "http://" + id, "1")).build();
  }
}
