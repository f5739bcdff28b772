package io.registrar.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.record.MigrationNote;
import io.registrar.spi.Storage;
import io.registrar.spi.StoredRecord;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A registry that 2.0.0 has migrated, so that nothing says what its migration was, or which form a
 * value has that is set aside or in a receipt. The README beside the store says what it holds.
 */
@Tag("slow")
class MigratedStoreTest {
  @TempDir private Path home;

  @BeforeEach
  void unpack() throws Exception {
    Release.unzip(getClass().getResourceAsStream("/migrated-by-2_0_0/leveldb.zip"), home);
  }

  private void lead(int migrations, String dialogue) throws Exception {
    assertThat(Bank.lead(home, migrations, Bank.commandsIn(dialogue)))
        .containsExactlyElementsOf(dialogue.lines().toList());
  }

  private List<StoredRecord> stored() throws Exception {
    try (Storage storage = OpenedRegistry.open("leveldb", home, Map.of())) {
      return OpenedRegistry.read(storage);
    }
  }

  @Test
  void itOpensWholeAndItsMigrationGetsNoIdentity() throws Exception {
    List<String> kinds = List.of("account", "shift", "registrar-set-aside", "registrar-receipt");
    List<StoredRecord> before =
        stored().stream().filter(it -> kinds.contains(it.key().kind())).toList();
    assertThat(before.stream().map(it -> it.key().kind())).containsAll(kinds);

    lead(
        1,
        """
        get account early -> Dimes[id=early, dimes=120]
        get account late -> Dimes[id=late, dimes=130]
        get account quiet -> Dimes[id=quiet, dimes=140]
        get shift early -> Hours[id=early, hours=8]
        """);

    assertThat(stored())
        .containsAll(before)
        .noneMatch(it -> it.key().kind().equals(MigrationNote.KIND));
  }

  @Test
  void aRepeatIsRefusedOnlyIfItsResultHasAnEarlierForm() throws Exception {
    lead(
        1,
        """
        put account early 12 -> key was used
        put account late 13 -> Dimes[id=late, dimes=130]
        put-quietly account quiet 14 -> put Euros[id=quiet, euros=14]
        put shift early 8 -> Hours[id=early, hours=8]
        """);
  }

  @Test
  void aValueComesBackOnlyIfNoMigrationHasConvertedItsKind() throws Exception {
    lead(
        1,
        """
        take-back account before -> refused
        edit-back account before -> refused
        take-back account after -> refused
        edit-back account after -> refused
        take-back account stale-before -> refused
        take-back account stale-after -> refused
        get account before -> nothing
        take-back shift before -> Hours[id=before, hours=1]
        edit-back shift after -> Hours[id=after, hours=2]
        take-back shift stale -> Hours[id=stale, hours=3]
        """);
  }

  @Test
  void aFurtherMigrationConvertsAllWhoseFormIsCertain() throws Exception {
    lead(1, "set-aside account late -> nothing");

    lead(
        2,
        """
        get account early -> Cents[id=early, cents=1200]
        get shift early -> Minutes[id=early, minutes=480]
        take-back account late -> Cents[id=late, cents=1300]
        take-back account before -> refused
        take-back account after -> refused
        take-back account stale-after -> refused
        edit-back shift before -> Minutes[id=before, minutes=60]
        take-back shift after -> Minutes[id=after, minutes=120]
        take-back shift stale -> Minutes[id=stale, minutes=180]
        put account early 12 -> key was used
        put account late 13 -> key was used
        put shift early 8 -> key was used
        put-quietly account quiet 14 -> put Euros[id=quiet, euros=14]
        """);

    assertThat(stored().stream().map(StoredRecord::key))
        .filteredOn(it -> it.kind().equals(MigrationNote.KIND))
        .containsExactly(MigrationNote.TYPE.key("2"));
  }
}
