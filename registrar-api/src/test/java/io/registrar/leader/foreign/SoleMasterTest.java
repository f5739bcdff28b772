package io.registrar.leader.foreign;

import static io.registrar.leader.foreign.LifeCycle.LONG;
import static io.registrar.leader.foreign.LifeCycle.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Registrar;
import io.registrar.RegistryEdit;
import io.registrar.Witness;
import io.registrar.internal.elector.standing.Trouble;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.leader.AfterLostLead;
import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.memory.SharedMemory;
import io.registrar.spi.Batch;
import io.registrar.spi.Capability;
import io.registrar.spi.ClosedException;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.testing.ForwardingSession;
import io.registrar.testing.ForwardingStorage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A master on a local storage without an election, whose files or witness fail for a while. */
class SoleMasterTest {
  private final SharedMemory memory = new SharedMemory();
  private final AtomicInteger openings = new AtomicInteger();
  private final AtomicInteger confirmations = new AtomicInteger();
  private volatile Optional<StorageException> failure = Optional.empty();
  private volatile Optional<Path> deleted = Optional.empty();
  @TempDir private Path work;

  @Test
  void aFailedStorageIsOpenedAgain() throws Exception {
    try (LeaderElector elector = master().start()) {
      Registrar first = failWith(elector, new ClosedException("own.db: Input/output error"));

      awaitNextTerm(elector, first);

      assertThat(openings).hasValue(2);
    }
  }

  /** Closing would empty a storage in memory, or end one that the program has handed in. */
  @Test
  void aStorageThatIsOnlyUnavailableStaysOpen() throws Exception {
    try (LeaderElector elector = master().start()) {
      Registrar first = failWith(elector, new UnavailableException("not now"));
      first.close();
      until("a failed takeover", () -> elector.health().explanation().contains("not now"));
      failure = Optional.empty();

      awaitNextTerm(elector, first);

      assertThat(openings).hasValue(1);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aFailedStorageWithDeletedFilesIsNeitherLeftNorOpened(AfterLostLead choice) throws Exception {
    try (LeaderElector elector = master().afterLostLead(choice).start()) {
      long version = elector.awaitLead(LONG).registry().version();
      deleted = Optional.of(work.resolve("own.db"));
      failWith(elector, new ClosedException("own.db: No such file"));

      until(
          "standby",
          () -> ElectorView.of(elector).standing().has(Trouble.Kind.LAST_ATTEMPT_FAILED));

      assertThat(elector.health().explanation()).contains("own.db has been deleted");
      assertThat(elector.lastCopy().orElseThrow().registry().version()).isEqualTo(version);
      assertThat(elector.ended()).isNotDone();
      assertThat(openings).hasValue(1);
      deleted = Optional.empty();
      until("the next opening", () -> openings.get() == 2);
    }
  }

  @Test
  void aWorkingStorageWithDeletedFilesIsLedAgain() throws Exception {
    try (LeaderElector elector = master().start()) {
      Registrar first = elector.awaitLead(LONG);
      deleted = Optional.of(work.resolve("own.db"));
      first.close();

      awaitNextTerm(elector, first);

      assertThat(openings).hasValue(1);
    }
  }

  @Test
  void aWitnessThatCannotBeReadNowIsReadAgain() throws Exception {
    Path witness = work.resolve(Witness.FILE_NAME);
    Files.createSymbolicLink(witness, witness);
    try (LeaderElector elector = master().start()) {
      until("the reason", () -> elector.health().explanation().contains("cannot be read"));
      assertThat(elector.health().explanation()).doesNotContain("aside");
      Files.delete(witness);

      elector.awaitLead(LONG);
    }
  }

  @Test
  void aWitnessWithBadContentEndsTheElector() throws Exception {
    Files.writeString(work.resolve(Witness.FILE_NAME), "{");
    try (LeaderElector elector = master().start()) {
      LeaderEnd end = elector.ended().get();
      assertThat(end.next()).isEqualTo(LeaderEnd.Next.REPAIR);
      assertThat(end.explanation()).contains("move that file aside");
    }
  }

  @Test
  void aWitnessThatCannotBeWrittenIsTriedAgainAfterATerm() throws Exception {
    try (LeaderElector elector = master().start()) {
      Registrar first = elector.awaitLead(LONG);
      Path obstacle = work.resolve(Witness.FILE_NAME + ".new");
      until("the obstacle", () -> obstacle.resolve("content").toFile().mkdirs());
      first.close();
      until("the reason", () -> elector.health().explanation().contains("cannot be written"));
      Files.move(obstacle, work.resolve("gone"));

      awaitNextTerm(elector, first);
    }
  }

  /** A confirmation could hang, or find the master fenced, and so end a term that may go on. */
  @Test
  @Tag("slow")
  void anIdleLeaderOnAnotherBackendIsNotConfirmed() throws Exception {
    try (LeaderElector elector = master().start()) {
      Registrar registrar = elector.awaitLead(LONG);
      Awaitility.await()
          .during(Duration.ofSeconds(6))
          .atMost(LONG)
          .until(() -> confirmations.get() == 0 && !registrar.hasTerminated());
    }
  }

  private Registrar failWith(LeaderElector elector, StorageException why) throws Exception {
    Registrar registrar = elector.awaitLead(LONG);
    failure = Optional.of(why);
    assertThat(registrar.apply(RegistryEdit::fencingToken)).failsWithin(LONG);
    return registrar;
  }

  private static void awaitNextTerm(LeaderElector elector, Registrar first) {
    until("the next term", () -> elector.registrar().filter(it -> it != first).isPresent());
  }

  private ElectorBuilder master() {
    return LeaderElector.on("own", work, this::open);
  }

  private Storage open() throws StorageException {
    failure = Optional.empty();
    openings.incrementAndGet();
    return new ForwardingStorage(memory.open()) {
      @Override
      public Set<Capability> capabilities() {
        return Set.of(Capability.DURABLE);
      }

      @Override
      public Optional<Path> deletedFile() {
        return deleted;
      }

      @Override
      public StorageSession acquire(String owner, Floor floor, Duration timeout)
          throws StorageException {
        failIfTold();
        return new ForwardingSession(super.acquire(owner, floor, timeout)) {
          @Override
          public long commit(Batch batch, Duration within) throws StorageException {
            failIfTold();
            return super.commit(batch, within);
          }

          @Override
          public void confirm(Duration within) throws StorageException {
            confirmations.incrementAndGet();
            super.confirm(within);
          }
        };
      }
    };
  }

  private void failIfTold() throws StorageException {
    Optional<StorageException> now = failure;
    if (now.isPresent()) {
      throw now.get();
    }
  }
}
