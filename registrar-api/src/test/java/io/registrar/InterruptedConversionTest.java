package io.registrar;

import static io.registrar.Accounts.CENTS;
import static io.registrar.Accounts.EUROS;
import static io.registrar.Accounts.TOO_RICH;
import static io.registrar.Accounts.TO_CENTS;
import static io.registrar.Accounts.header;
import static io.registrar.Accounts.next;
import static io.registrar.Accounts.stored;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.Accounts.Cents;
import io.registrar.Accounts.Euros;
import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.internal.registrar.time.TimeLedger;
import io.registrar.record.AuditEntry;
import io.registrar.record.Migration;
import io.registrar.record.MigrationNote;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.record.SetAside;
import io.registrar.spi.Batch;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.Limits;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.UnavailableException;
import io.registrar.testing.ForwardingStorage;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What each commit of a converting takeover carries, and what its failure says. */
class InterruptedConversionTest {
  private static final String MEASURED = "\"millis\":77000";

  private final ScriptedStorage storage = new ScriptedStorage();

  /** Two of them fill a commit. */
  private void storeLargeAccounts() throws Exception {
    Accounts.store(
        storage,
        IntStream.range(0, 6).mapToObj(i -> new Euros("a" + i, i, "x".repeat(100_000))).toList());
  }

  private void write(RecordKey key, String value) throws Exception {
    StoredRecord added = new StoredRecord(key, value.getBytes(UTF_8));
    Records after =
        Records.load(
            Stream.concat(stored(storage).without(key).stored(), Stream.of(added)).toList(),
            List.of());
    Header header = header(storage).describing(after).write(Header.EMPTY);
    try (StorageSession session = storage.acquire("test", Floor.NONE, Accounts.LONG)) {
      session.snapshot().close();
      session.commit(Batch.of(header).put(key, added.value()).build(), Accounts.LONG);
    }
  }

  private String term() throws Exception {
    return TimeLedger.termOf(header(storage).history().newest(), stored(storage));
  }

  private void storeLedger() throws Exception {
    write(
        TimeLedger.KEY,
        "{\"term\":\""
            + term()
            + "\",\"stretches\":[{"
            + MEASURED
            + ",\"from\":0,\"trust\":\"SURE\"}],\"ledMillis\":9,\"ledBeforeMillis\":0}");
  }

  private String ledger() throws Exception {
    return new String(stored(storage).bytes(TimeLedger.KEY).orElseThrow(), UTF_8);
  }

  private List<String> history() throws Exception {
    return stored(storage).all(AuditEntry.DECISION).map(AuditEntry::detail).toList();
  }

  private void killAfterOneCommit(RegistrarOptions.Builder program) {
    assertThatThrownBy(() -> Registrar.recover(new CutOffStorage(storage, 1), program.build()))
        .hasMessageContaining("it was cut off");
  }

  @Test
  void theMeasuredTimeAndTheHistoryOutliveAKillAfterEachCommit() throws Exception {
    storeLargeAccounts();
    Accounts.store(storage, List.of(TOO_RICH));
    storeLedger();

    int kills = 0;
    for (; header(storage).migrated().done() == 0 && kills < 20; kills++) {
      assertThat(history()).isEmpty();
      killAfterOneCommit(next(TO_CENTS).setAside(List.of(EUROS.key("bob"))));
      assertThat(ledger()).contains(MEASURED, term());
    }

    assertThat(kills).as("one to set aside, one of stamps, and three to convert").isEqualTo(5);
    assertThat(history()).containsExactly("up to migration 1 (cents)");
    killAfterOneCommit(next(TO_CENTS));
    assertThat(ledger()).contains(MEASURED, term());
    assertThat(history()).hasSize(1);
  }

  @Test
  void aTakeoverOfSeveralCommitsHandsTheLedgerOnOnce() throws Exception {
    storeLargeAccounts();
    storeLedger();

    assertThatThrownBy(
            () -> Registrar.recover(new CutOffStorage(storage, 4), next(TO_CENTS).build()))
        .hasMessageContainingAll("it was cut off", "All records have had migration 1");

    assertThat(ledger()).contains(MEASURED, term(), "\"ledBeforeMillis\":9");
  }

  @Test
  void theLedgerGoesAheadOfARecordThatFillsACommit() throws Exception {
    Accounts.store(storage, List.of());
    write(EUROS.key("bad"), "x".repeat(600_000));
    RegistrarOptions.Builder program = Accounts.old().setAside(List.of(EUROS.key("bad")));
    storeLedger();
    write(
        TimeLedger.KEY,
        ledger().replace("[", "[" + "{\"millis\":1,\"from\":0,\"trust\":\"SURE\"},".repeat(200)));
    storage.limits(new Limits(600_000, 603_000, 4_000));
    storage.committed.clear();

    Registrar.recover(storage, program.build()).close();

    assertThat(storage.committed.get(0).puts()).map(StoredRecord::key).containsOnly(TimeLedger.KEY);
    assertWithinLimits();
    assertThat(stored(storage).count(SetAside.KIND)).isOne();
  }

  @Test
  void aLaterProgramThatFinishesAConversionNotesEach() throws Exception {
    storeLargeAccounts();
    killAfterOneCommit(next(TO_CENTS));

    Registrar.recover(storage, next(TO_CENTS, Migration.of(2, "later")).build()).close();

    assertThat(history())
        .containsExactlyInAnyOrder("up to migration 1 (cents)", "up to migration 2 (later)");
  }

  @Test
  void aFailureMidwaySaysHowFarItCameAndHowToGoOn() throws Exception {
    storeLargeAccounts();
    storage.then(StorageSession::commit).thenFail(new UnavailableException("the disk is full"));

    assertThatThrownBy(() -> Registrar.recover(storage, next(TO_CENTS).build()))
        .hasMessageContainingAll(
            "the disk is full. Migration 1 has stopped midway, after 1 of 3 commits, with 4 records",
            "the next one that does goes on from there")
        .hasCauseInstanceOf(UnavailableException.class);

    Storage stillFull =
        new ForwardingStorage(storage) {
          @Override
          public StorageSession acquire(String owner, Floor floor, Duration timeout)
              throws StorageException {
            throw new UnavailableException("the disk is full");
          }
        };
    assertThatThrownBy(() -> Registrar.recover(stillFull, next(TO_CENTS).build()))
        .hasMessageContaining("Migration 1 has stopped midway");
    try (Registrar leader = Registrar.recover(storage, next(TO_CENTS).build())) {
      assertThat(leader.registry().all(CENTS).map(Cents::cents))
          .containsExactly(0L, 100L, 200L, 300L, 400L, 500L);
    }
  }

  @Test
  void aFailureOfTheFirstCommitClaimsNoProgress() throws Exception {
    storeLargeAccounts();
    storage.thenFail(new UnavailableException("the disk is full"));

    assertThatThrownBy(() -> Registrar.recover(storage, next(TO_CENTS).build()))
        .hasMessageEndingWith("the disk is full");
  }

  /** The first converts the accounts, and each later one a kind of its own. */
  private static Migration[] migrations(int count, int descriptionBytes) {
    Migration[] all = new Migration[count];
    all[0] = TO_CENTS;
    for (int number = 2; number <= count; number++) {
      RecordType<Cents> type = RecordType.json("kind-" + number, Cents.class, Cents::id);
      all[number - 1] =
          Migration.of(number, "d".repeat(descriptionBytes)).convert(type, type, it -> it);
    }
    return all;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void hundredsOfIdentitiesGoWithTheFirstCommit(boolean empty) throws Exception {
    storage.limits(Limits.LEAST);
    if (!empty) {
      Accounts.store(storage, List.of(new Euros("a", 1, "x".repeat(250_000))));
      storage.committed.clear();
    }

    killAfterOneCommit(next(migrations(600, 500)));

    assertThat(stored(storage).count(MigrationNote.KIND)).isEqualTo(600);
    RegistryHeader header = header(storage);
    assertThat(header.migrated().begun()).isEqualTo(600);
    try (Registrar leader = Registrar.recover(storage, next(migrations(600, 500)).build())) {
      assertThat(leader.registry().count(CENTS)).isEqualTo(empty ? 0 : 1);
    }
    assertWithinLimits();
  }

  @Test
  void identitiesThatNoCommitHoldsAreRefusedBeforeAnyWrite() {
    storage.limits(Limits.LEAST);

    assertThatThrownBy(() -> Registrar.recover(storage, next(migrations(8, 100_000)).build()))
        .hasMessageContainingAll("up to migration 8", "shorten them");
    assertThat(storage.committed).isEmpty();
  }

  private void assertWithinLimits() throws StorageException {
    for (Batch batch : List.copyOf(storage.committed)) {
      storage.limits().check(batch);
    }
  }
}
