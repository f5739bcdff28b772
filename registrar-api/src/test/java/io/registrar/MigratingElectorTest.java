package io.registrar;

import static io.registrar.Accounts.CENTS;
import static io.registrar.Accounts.EUROS;
import static io.registrar.Accounts.LONG;
import static io.registrar.Accounts.TOO_RICH;
import static io.registrar.Accounts.TO_CENTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Accounts.Cents;
import io.registrar.Accounts.Euros;
import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.InMemoryStorage;
import io.registrar.memory.SharedMemory;
import io.registrar.record.Migration;
import io.registrar.spi.Limits;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.testing.ForwardingStorage;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an instance with a pending migration does and says, beside an old one and alone. */
class MigratingElectorTest {
  private static final Euros ANN = new Euros("ann", 5, "");

  @TempDir private Path work;
  private final SharedMemory memory = new SharedMemory();

  private ElectorBuilder instance(String name) {
    return LeaderElector.on("memory", work.resolve(name), this::open).address(name);
  }

  private Storage open() throws StorageException {
    return new ForwardingStorage(memory.open()) {
      @Override
      public Limits limits() {
        return Limits.LEAST;
      }
    };
  }

  private LeaderElector old() throws Exception {
    LeaderElector old = instance("old").types(EUROS).start();
    Accounts.put(old.awaitLead(LONG), ANN);
    return old;
  }

  private ElectorBuilder next(Migration migration) {
    return instance("next").types(CENTS).migrations(migration);
  }

  private static Migration waitingAt(ScriptedStorage.Gate gate) {
    return Migration.of(1, "slow")
        .convert(
            EUROS,
            CENTS,
            it -> {
              gate.pass();
              return new Cents(it.id(), 0, "");
            });
  }

  @Test
  void aStandbyNamesARecordThatGrowsTooLargeWhileTheOldOneLeads() throws Exception {
    Migration doubling =
        Migration.of(1, "").convert(EUROS, CENTS, it -> new Cents(it.id(), 0, it.note().repeat(2)));
    try (LeaderElector old = old();
        LeaderElector next = next(doubling).start()) {
      await().atMost(LONG).until(() -> next.health().isInOrder());

      Accounts.put(old.awaitLead(LONG), new Euros("bob", 1, "x".repeat(200_000)));

      await().atMost(LONG).until(() -> next.health().explanation().contains("account/bob"));
      assertThat(next.health().explanation()).contains("too large");
      assertThat(old.registrar()).isPresent();
    }
  }

  @Test
  void aStandbyLeavesANamedRecordOutOnlyWhileItCannotBeConverted() throws Exception {
    try (LeaderElector old = old();
        LeaderElector next =
            next(TO_CENTS).options(it -> it.setAside(List.of(EUROS.key("bob")))).start()) {
      assertThat(next.current(LONG).count(CENTS)).isOne();

      Accounts.put(old.awaitLead(LONG), TOO_RICH);
      assertThat(next.current(LONG).all(CENTS)).map(Cents::id).containsExactly("ann");
      await().atMost(LONG).until(() -> next.health().isInOrder());

      Accounts.put(old.awaitLead(LONG), new Euros("bob", 2, ""));
      assertThat(next.current(LONG).get(CENTS, "bob")).contains(new Cents("bob", 200, ""));
    }
  }

  @Test
  @Tag("slow")
  void theLastOldInstanceLeadsAgainAfterItHasHandedOver() throws Exception {
    try (LeaderElector old = old();
        LeaderElector next = next(TO_CENTS).start()) {
      next.current(LONG);
      Registrar first = old.awaitLead(LONG);

      old.handOver();

      await()
          .atMost(LONG)
          .until(
              () ->
                  next.registrar().isPresent()
                      || old.registrar().filter(it -> !it.equals(first)).isPresent());
      assertThat(next.registrar()).isEmpty();
    }
  }

  @Test
  @Tag("slow")
  void aCommitOfATermThatNoPollSawStartsTheWaitAnew() throws Exception {
    Accounts.store(open(), List.of(ANN));
    try (LeaderElector next = next(TO_CENTS).start()) {
      next.current(LONG);
      await().during(LONG.dividedBy(20)).atMost(LONG).until(() -> next.registrar().isEmpty());

      long committed = System.nanoTime();
      Accounts.store(open(), List.of(ANN)); // takes no part in the election
      next.awaitLead(LONG);

      assertThat(System.nanoTime() - committed).isGreaterThan(15_000_000_000L);
    }
  }

  @Test
  void aSingleMasterTellsOfItsMigrationBeforeTheFirstCommit() throws Exception {
    Storage storage = new InMemoryStorage();
    Accounts.store(storage, List.of(ANN));
    ScriptedStorage.Gate gate = new ScriptedStorage.Gate();
    try (LeaderElector next =
        LeaderElector.on("memory", work, () -> storage)
            .types(CENTS)
            .migrations(waitingAt(gate))
            .start()) {
      try {
        await().atMost(LONG).until(() -> gate.reached.getCount() == 0);
        assertThat(next.warnings()).anyMatch(it -> it.startsWith("migration 1 is being prepared"));
      } finally {
        gate.open.countDown();
      }
      next.awaitLead(LONG);
      assertThat(next.warnings()).noneMatch(it -> it.contains("migration"));
    }
  }

  @Test
  @Tag("slow")
  void aStandbyWithoutACopyTellsOnlyWhatItKnows() throws Exception {
    Accounts.store(open(), List.of(ANN));
    ScriptedStorage.Gate gate = new ScriptedStorage.Gate();
    try (CapturedLog log = new CapturedLog("io.registrar.internal.elector.candidacy.Candidacy");
        LeaderElector next = next(waitingAt(gate)).start()) {
      try {
        await().atMost(LONG).until(() -> log.lines().toString().contains("has no copy"));
        assertThat(log.lines()).noneMatch(it -> it.contains("would convert"));
        assertThat(next.warnings()).anyMatch(it -> it.startsWith("migration 1 is pending"));
      } finally {
        gate.open.countDown();
      }
      await().atMost(LONG).until(() -> log.lines().toString().contains("would convert"));
    }
  }
}
