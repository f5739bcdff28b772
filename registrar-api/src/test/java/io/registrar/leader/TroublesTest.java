package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.CapturedLog;
import io.registrar.ClaimingStorage;
import io.registrar.Registrar;
import io.registrar.internal.elector.candidacy.Candidacy;
import io.registrar.memory.SharedMemory;
import io.registrar.operation.UpdateWeights;
import io.registrar.record.Weight;
import io.registrar.spi.Candidate;
import io.registrar.spi.Capability;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.testing.ForwardingStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that an elector's threads emit the events that {@code StandingTest} simulates. */
@Execution(ExecutionMode.CONCURRENT)
class TroublesTest {
  private static final Duration LONG = Duration.ofSeconds(60);

  @TempDir Path work;
  private final SharedMemory memory = new SharedMemory();
  private final AtomicReference<Failure> failure = new AtomicReference<>();

  /** What the storage throws on one thread. */
  private record Failure(String thread, Runnable thrower) {}

  private LeaderElector start(String name) {
    return LeaderElector.on("memory", work.resolve(name), this::open).start();
  }

  private Storage open() throws StorageException {
    return new ClaimingStorage(
        memory.open(), Capability.DURABLE, Capability.ELECTION, Capability.CHANGES) {

      @Override
      public Snapshot read(Duration timeout) throws StorageException {
        failIfAsked();
        return super.read(timeout);
      }

      @Override
      public ChangeFeed changes(long afterVersion) throws StorageException {
        ChangeFeed feed = super.changes(afterVersion);
        return new ChangeFeed() {
          @Override
          public ChangeEvent next(Duration timeout) throws StorageException {
            failIfAsked();
            return feed.next(timeout);
          }

          @Override
          public void close() {
            feed.close();
          }
        };
      }
    };
  }

  private void failIfAsked() {
    Failure asked = failure.get();
    if (asked != null && asked.thread.equals(Thread.currentThread().getName())) {
      asked.thrower.run();
    }
  }

  /** Simulates a full disk with a directory at the file's path, which stops even root. */
  private void fillDisk(String name) {
    await().atMost(LONG).ignoreExceptions().until(() -> Files.createDirectory(fresh(name)) != null);
  }

  private void freeDisk(String name) throws IOException {
    Files.delete(fresh(name));
  }

  private Path fresh(String name) {
    return work.resolve(name).resolve("registry.witness.new");
  }

  private static void awaitTrouble(LeaderElector master, String words) {
    await().atMost(LONG).until(() -> master.health().explanation(), it -> it.contains(words));
  }

  private static void awaitInOrder(LeaderElector master) {
    await().atMost(LONG).until(() -> master.health().explanation(), String::isEmpty);
  }

  @Test
  @Tag("slow")
  void whileNoMasterCanWriteItsWitnessNoneIsInOrderAndAfterwardsOneLeads() throws Exception {
    try (var log = new CapturedLog(Candidacy.class.getName());
        var first = start("a")) {
      first.awaitLead(LONG);
      try (var second = start("b")) {
        awaitInOrder(second);
        fillDisk("b");
        awaitTrouble(second, "registry.witness cannot be written");
        fillDisk("a");
        first.handOver();
        awaitTrouble(first, "registry.witness cannot be written");
        assertThat(second.current(LONG).version()).isPositive();
        await()
            .atMost(LONG)
            .until(
                () -> log.lines().toString().matches("(?s).*holds back.*then fail: .*witness.*"));

        freeDisk("b");
        second.awaitLead(LONG);
        freeDisk("a");
        awaitInOrder(first);
      }
    }
  }

  @Test
  void aWitnessThatFailsDuringTheTakeoverDoesNotEndTheMaster() throws Exception {
    try (var first = start("a")) {
      first.awaitLead(LONG);
      try (var second = start("b")) {
        awaitInOrder(second);
        failure.set(
            new Failure(
                "registrar-recovery",
                () -> {
                  failure.set(null);
                  fillDisk("b");
                }));
        first.standDown();
        awaitTrouble(second, "registry.witness cannot be written");
        freeDisk("b");
        second.awaitLead(LONG);
      }
    }
  }

  @Test
  void aWitnessThatHasNeverWorkedEndsTheFirstStart() throws Exception {
    Files.createDirectories(fresh("a"));
    try (var master = start("a")) {
      LeaderEnd end = master.ended().get();
      assertThat(end.explanation()).contains("registry.witness cannot be written");
      assertThat(end.next()).isEqualTo(LeaderEnd.Next.REPAIR);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "registrar-head-watch, false, it cannot reach its storage: java.lang.IllegalStateException",
    "registrar-head-watch, true, its thread registrar-head-watch has ended",
    "registrar-warm-copy, true, its thread registrar-warm-copy has ended"
  })
  @Tag("slow")
  void anUncheckedFailureShowsAndEndsWithItsCause(String thread, boolean error, String words)
      throws Exception {
    try (var leader = start("a")) {
      leader.awaitLead(LONG);
      try (var standby = start("b")) {
        awaitInOrder(standby);
        failure.set(new Failure(thread, () -> fail(error)));
        awaitTrouble(standby, words);
        failure.set(null);
        awaitInOrder(standby);
        awaitFollowing(standby, leader);
      }
    }
  }

  @Test
  void theCopyGoesOnAfterOneUncheckedExceptionOfTheFeed() throws Exception {
    try (var leader = start("a")) {
      leader.awaitLead(LONG);
      try (var standby = start("b")) {
        awaitInOrder(standby);
        failure.set(
            new Failure(
                "registrar-warm-copy",
                () -> {
                  failure.set(null);
                  fail(false);
                }));
        await().atMost(LONG).until(() -> failure.get() == null);
        awaitFollowing(standby, leader);
      }
    }
  }

  @Test
  void aStandbyOutlastsAnUncheckedFailureOfTheQuestionWhoLeads() throws Exception {
    CountDownLatch asked = new CountDownLatch(2);
    StorageSource source =
        () ->
            new ForwardingStorage(memory.open()) {
              @Override
              public Election election() throws StorageException {
                Election inner = super.election();
                return new Election() {
                  @Override
                  public Optional<Leadership> campaign(Candidate self, Duration timeout)
                      throws StorageException {
                    return asked.getCount() > 0 ? Optional.empty() : inner.campaign(self, timeout);
                  }

                  @Override
                  public Optional<Candidate> leader(Duration timeout) {
                    asked.countDown();
                    throw new IllegalStateException("a fault of the driver");
                  }
                };
              }
            };
    try (var master = LeaderElector.on("memory", work, source).start()) {
      master.awaitLead(LONG);
      assertThat(asked.getCount()).isZero();
    }
  }

  @Test
  void anOperationThatClosesItsElectorFailsInsteadOfWaitingForItself() throws Exception {
    try (var master = start("a")) {
      Registrar registrar = master.awaitLead(LONG);
      assertThat(
              registrar.apply(
                  edit -> {
                    master.close();
                    return true;
                  }))
          .failsWithin(LONG)
          .withThrowableThat()
          .withCauseInstanceOf(IllegalStateException.class);
      assertThat(master.health().isInOrder()).isTrue();
    }
  }

  @Test
  void aLeaderThatHasStoodDownGoesOnFollowing() throws Exception {
    try (var first = start("a")) {
      first.awaitLead(LONG);
      try (var second = start("b")) {
        first.standDown();
        second.awaitLead(LONG);
        awaitFollowing(first, second);
      }
    }
  }

  @Test
  void aSharedStorageWithoutAnElectionIsWarnedOfAtTheStart() throws Exception {
    StorageSource shared = () -> new ClaimingStorage(memory.open(), Capability.SHARED);
    try (var log = new CapturedLog("io.registrar.internal.elector.loop.ElectorLoop");
        var master = LeaderElector.on("memory", work, shared).start()) {
      master.awaitLead(LONG);
      assertThat(log.lines())
          .anyMatch(line -> line.matches("WARN .*has no election.*only one master.*"));
    }
  }

  /** {@code lastCopy} reads nothing, so only the feed can bring the commit. */
  private static void awaitFollowing(LeaderElector standby, LeaderElector leader) throws Exception {
    Registrar registrar = leader.awaitLead(LONG);
    registrar.applyAndWait(new UpdateWeights(List.of(new Weight("role", 2)))).result();
    long version = registrar.registry().version();
    await()
        .atMost(LONG)
        .until(() -> standby.lastCopy().orElseThrow().registry().version() >= version);
  }

  private static void fail(boolean error) {
    if (error) {
      throw new NoClassDefFoundError("a class of the driver");
    }
    throw new IllegalStateException("a fault of the driver");
  }
}
