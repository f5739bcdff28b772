package io.registrar;

import static io.registrar.Accounts.CENTS;
import static io.registrar.Accounts.EUROS;
import static io.registrar.Accounts.TO_CENTS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.Accounts.Cents;
import io.registrar.Accounts.Euros;
import io.registrar.internal.registrar.edit.DraftOperation;
import io.registrar.record.FormerValues;
import io.registrar.record.Migration;
import io.registrar.record.MigrationMark;
import io.registrar.record.Records;
import io.registrar.record.SetAside;
import io.registrar.spi.Limits;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An operator may repair a registry whose conversion was cut off. A value that is taken back then
 * needs the form of its place, which depends on the side of the cursor.
 */
@Tag("slow")
class KeptValuesMidwayTest {
  private static final List<Migration> MIGRATIONS =
      List.of(TO_CENTS, adding(2, 10_000), adding(3, 1_000_000));

  /** So large that a conversion takes several commits. The ids sort otherwise as UTF-16. */
  private static final List<Euros> ACCOUNTS =
      Stream.of("a", "b", "ｙ", "ｚ", "😀", "😁")
          .map(id -> new Euros(id, 1, "x".repeat(200_000)))
          .toList();

  private final ScriptedStorage storage = new ScriptedStorage();

  private static Migration adding(int number, long cents) {
    return Migration.of(number, "adds " + cents)
        .convert(CENTS, CENTS, it -> new Cents(it.id(), it.cents() + cents, it.note()));
  }

  private static RegistrarOptions program(int newest) {
    return Accounts.next(MIGRATIONS.subList(0, newest).toArray(Migration[]::new)).build();
  }

  private static StoredRecord copyOf(Euros account) {
    byte[] bytes = EUROS.codec().encode(account, null);
    return new StoredRecord(SetAside.keyOf(EUROS.keyOf(account), bytes), bytes);
  }

  private void storeEachWithACopy() throws Exception {
    storage.limits(Limits.LEAST);
    try (Registrar old = Registrar.recover(storage, Accounts.old().build())) {
      for (Euros account : ACCOUNTS) {
        DraftOperation<Boolean> keep =
            edit -> {
              edit.keepAside(EUROS.keyOf(account), copyOf(account));
              return true;
            };
        old.applyAndWait(keep).result();
        Accounts.put(old, account);
      }
    }
  }

  @ParameterizedTest(name = "from migration {0} to {1}")
  @CsvSource({"0, 1", "0, 2", "0, 3", "1, 2", "1, 3", "2, 3"})
  void afterEachCommitACopyReturnsAsWhatItsRecordHasBecome(int done, int begun) throws Exception {
    storeEachWithACopy();
    if (done > 0) {
      Registrar.recover(storage, program(done)).close();
    }
    FormerValues former = new FormerValues(MIGRATIONS, List.of(CENTS));
    int midway = 0;

    for (int commit = 0; commit < 2 * ACCOUNTS.size(); commit++) {
      assertThatThrownBy(() -> Registrar.recover(new CutOffStorage(storage, 1), program(begun)))
          .hasMessageContaining("it was cut off");
      Records stored = Accounts.stored(storage);
      MigrationMark mark = MigrationMark.in(stored);
      for (Euros account : ACCOUNTS) {
        RecordKey place = EUROS.keyOf(account);
        byte[] returning = former.takenBackTo(place, stored, copyOf(account).key());
        assertThat(withoutNote(returning))
            .as("%s at %s", place, mark)
            .isEqualTo(withoutNote(stored.bytes(place).orElseThrow()));
      }
      if (mark.done() == begun) {
        break;
      }
      midway += mark.isConverting() ? 1 : 0;
    }

    assertThat(MigrationMark.in(Accounts.stored(storage)).done()).isEqualTo(begun);
    assertThat(midway).as("the cuts within the conversion").isGreaterThan(1);
  }

  private static String withoutNote(byte[] value) {
    return new String(value, UTF_8).replaceFirst("x+", "");
  }
}
