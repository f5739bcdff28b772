package io.registrar;

import static io.registrar.Accounts.CENTS;
import static io.registrar.Accounts.EUROS;
import static io.registrar.Accounts.TOO_RICH;
import static io.registrar.Accounts.TO_CENTS;
import static io.registrar.Accounts.next;
import static io.registrar.Accounts.stored;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.Accounts.Cents;
import io.registrar.Accounts.Euros;
import io.registrar.record.KeptForm;
import io.registrar.record.Migration;
import io.registrar.record.MigrationMark;
import io.registrar.record.Records;
import io.registrar.record.SetAside;
import io.registrar.spi.Limits;
import io.registrar.spi.RecordKey;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A reader and a leader agree on which records cannot be converted, and may set them aside. */
class UnconvertibleRecordTest {
  private static final Euros ANN = new Euros("ann", 5, "");
  private static final List<RecordKey> BOB = List.of(EUROS.key("bob"));

  private final ScriptedStorage storage = new ScriptedStorage();

  @BeforeEach
  void limit() {
    storage.limits(Limits.LEAST);
  }

  private static Migration splitting(int results, int bytes) {
    return Migration.of(1, "split")
        .convertEach(
            EUROS,
            CENTS,
            it ->
                IntStream.range(0, results)
                    .mapToObj(i -> new Cents(it.id() + i, 1, "x".repeat(bytes)))
                    .toList());
  }

  @ParameterizedTest
  @CsvSource({
    "1, 300000, 'and the storage takes 262,144'",
    "3, 200000, and one commit takes",
    "2001, 0, 'make 2,001 records of it, and one may become at most 2,000'"
  })
  void resultsThatTheStorageCannotTakeStopAReaderToo(int results, int bytes, String cause)
      throws Exception {
    Accounts.store(storage, List.of(ANN));
    RegistrarOptions program = next(splitting(results, bytes)).build();
    storage.committed.clear();

    assertThatThrownBy(() -> new RegistryReader(storage, program).read())
        .hasMessageContainingAll("account/ann", cause);
    assertThatThrownBy(() -> Registrar.recover(storage, program))
        .hasMessageContainingAll("account/ann", cause);
    assertThat(storage.committed).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1, 262000", "2, 255000", "2000, 100"})
  void resultsThatJustFitAreStored(int results, int bytes) throws Exception {
    Accounts.store(storage, List.of(ANN, TOO_RICH));

    try (Registrar leader = Registrar.recover(storage, next(splitting(results, bytes)).build())) {
      assertThat(leader.registry().count(CENTS)).isEqualTo(2 * results);
    }
    for (var batch : List.copyOf(storage.committed)) {
      Limits.LEAST.check(batch);
    }
  }

  @Test
  void aNamedRecordIsLeftOutByAReaderAndSetAsideByALeader() throws Exception {
    Accounts.store(storage, List.of(ANN, TOO_RICH));
    byte[] value = stored(storage).bytes(BOB.get(0)).orElseThrow();
    RegistrarOptions program =
        next(TO_CENTS).setAside(List.of(EUROS.key("ann"), EUROS.key("bob"))).build();

    assertThat(new RegistryReader(storage, program).read().all(CENTS))
        .containsExactly(new Cents("ann", 500, ""));
    try (Registrar leader = Registrar.recover(storage, program)) {
      assertThat(leader.registry().all(CENTS)).containsExactly(new Cents("ann", 500, ""));
    }

    RecordKey aside = SetAside.keyOf(BOB.get(0), value);
    assertThat(stored(storage).bytes(aside)).contains(value);
    assertThat(stored(storage).all(KeptForm.TYPE)).containsExactly(new KeptForm(aside.id(), 0));
  }

  @Test
  void nothingIsSetAsideWhileAnotherRecordStopsTheTakeover() throws Exception {
    Accounts.store(storage, List.of(TOO_RICH, new Euros("cy", Long.MIN_VALUE, "")));
    storage.committed.clear();

    assertThatThrownBy(() -> Registrar.recover(storage, next(TO_CENTS).setAside(BOB).build()))
        .hasMessageContaining("the record account/cy");
    assertThat(storage.committed).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"ann, bob", "bob, ann"})
  void ofTwoRecordsThatNeedOneKeyTheNamedOneGivesWay(String named, String kept) throws Exception {
    Accounts.store(storage, List.of(ANN, TOO_RICH));
    Migration merging =
        Migration.of(1, "one").convert(EUROS, CENTS, it -> new Cents("one", 1, it.id()));

    try (Registrar leader =
        Registrar.recover(storage, next(merging).setAside(List.of(EUROS.key(named))).build())) {
      assertThat(leader.registry().all(CENTS)).containsExactly(new Cents("one", 1, kept));
    }
    assertThat(stored(storage).count(SetAside.KIND)).isOne();
  }

  @Test
  void aParkedRecordIsKeptUnderItsPlaceWithTheFormThatItHas() throws Exception {
    String note = "x".repeat(200_000);
    Accounts.store(storage, List.of(new Euros("a", 1, note), new Euros("b", 2, note)));
    Migration parking =
        Migration.of(1, "z")
            .convert(EUROS, CENTS, it -> new Cents("z" + it.id(), it.euros(), note));
    assertThatThrownBy(
            () -> Registrar.recover(new CutOffStorage(storage, 1), next(parking).build()))
        .hasMessageContaining("it was cut off");
    Records midway = stored(storage);
    String kind = midway.kinds().stream().filter(MigrationMark::isParked).findFirst().orElseThrow();
    Migration dividing =
        Migration.of(2, "divides")
            .convert(CENTS, CENTS, it -> new Cents(it.id(), 8 / (it.cents() - 1), ""));

    try (Registrar leader =
        Registrar.recover(
            storage,
            next(parking, dividing).setAside(List.of(new RecordKey(kind, "za"))).build())) {
      assertThat(leader.registry().all(CENTS)).containsExactly(new Cents("zb", 8, ""));
    }
    assertThat(stored(storage).all(KeptForm.TYPE))
        .singleElement()
        .matches(it -> it.id().startsWith("account/za#") && it.after() == 1);
  }
}
