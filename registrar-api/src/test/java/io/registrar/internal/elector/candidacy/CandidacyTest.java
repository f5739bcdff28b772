package io.registrar.internal.elector.candidacy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.ClaimingStorage;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.Witness;
import io.registrar.leader.FaultInjectingStorage;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.StorageSource;
import io.registrar.memory.SharedMemory;
import io.registrar.record.MasterInfo;
import io.registrar.spi.Candidate;
import io.registrar.spi.Capability;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.support.Uninterruptibly;
import io.registrar.testing.ForwardingStorage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CandidacyTest {
  private static final Duration SOON = Duration.ofSeconds(30);

  @TempDir private Path work;
  private final SharedMemory memory = new SharedMemory();

  @Test
  void anElectionThatTakesLongerThanARoundIsWon() {
    try (LeaderElector elector = start("m1", () -> slow(memory.open(), Optional.empty()))) {
      await().atMost(SOON).until(() -> elector.registrar().isPresent());
    }
  }

  @Tag("slow")
  @Test
  void aSlowElectionIsWonAlthoughARivalSeemsToLeadAfterEachRound() {
    Optional<Candidate> rival = Optional.of(new Candidate("rival", "m2"));
    try (LeaderElector elector = start("m1", () -> slow(memory.open(), rival))) {
      await().atMost(SOON).until(() -> elector.registrar().isPresent());
    }
  }

  @Tag("slow")
  @Test
  void aStandbyThatWouldRefuseLetsAnotherGoFirstAndThenStopsWithItsReason() throws Exception {
    RegistrarOptions.Builder misled =
        RegistrarOptions.leading(new MasterInfo("m2", "h", "m2", "1"))
            .witness(Witness.in(Files.createDirectory(work.resolve("m2")), "shared"));
    Registrar.recover(durable(new SharedMemory().open()), misled.build()).close();
    try (LeaderElector first = start("m1", memory::open)) {
      await().atMost(SOON).until(() -> first.registrar().isPresent());
      FaultInjectingStorage source = new FaultInjectingStorage(() -> durable(memory.open()));
      try (LeaderElector refusing = start("m2", source)) {
        await().atMost(SOON).until(() -> Collections.frequency(source.calls, "leader") > 1);
        long handedOver = System.nanoTime();
        first.handOver();

        assertThat(refusing.ended().get().explanation()).contains("accept-loss");
        assertThat(Duration.ofNanos(System.nanoTime() - handedOver))
            .isGreaterThan(HoldBack.IF_REFUSING.dividedBy(2));
      }
    }
  }

  private LeaderElector start(String name, StorageSource source) {
    return LeaderElector.on("shared", work.resolve(name), source).address(name).start();
  }

  private static Storage durable(Storage storage) {
    return new ClaimingStorage(storage, Capability.DURABLE, Capability.ELECTION, Capability.SHARED);
  }

  /** Wraps a storage so that winning takes one campaign of twelve seconds, as on slow disks. */
  private static Storage slow(Storage storage, Optional<Candidate> rival) throws StorageException {
    Election election = storage.election();
    return new ForwardingStorage(storage) {
      @Override
      public Election election() {
        return new Election() {
          @Override
          public Optional<Leadership> campaign(Candidate candidate, Duration timeout)
              throws StorageException {
            rival.ifPresent(any -> Uninterruptibly.sleep(Duration.ofMillis(500)));
            return timeout.toSeconds() < 12
                ? Optional.empty()
                : election.campaign(candidate, timeout);
          }

          @Override
          public Optional<Candidate> leader(Duration timeout) throws StorageException {
            rival.ifPresent(any -> Uninterruptibly.sleep(Duration.ofMillis(1_200)));
            return rival;
          }
        };
      }
    };
  }
}
