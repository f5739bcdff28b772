package io.registrar.internal.registrar.header;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.RegistryImport;
import io.registrar.RegistryLoss;
import io.registrar.RegistryOrigin;
import io.registrar.RegistryOrigin.Role;
import io.registrar.spi.Header;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which states a header has given up, as watches and witnesses ask it after a loss or a copy. */
class GivenUpStatesTest {
  private final RegistryHeader founded = RegistryHeader.founding(1).takenOver(1, 0);
  private final String id = founded.registry();

  /** The lost history had its second leader from version 10 on, and was seen at version 20. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "rolled back and not led since, 0, 15, 15",
    "led since but still behind, 3, 18, 15",
    "led in the lost epoch up to the lost version, 2, 20, 5",
    "led in the lost epoch beyond the lost version, 2, 30, 5"
  })
  void aRollbackGivesUpAllAfterTheLastSharedVersion(
      String how, long epochSince, long version, long shared) {
    RegistryHeader restored = shared < 10 ? founded : founded.takenOver(2, 10);
    RegistryHeader led = epochSince == 0 ? restored : restored.takenOver(epochSince, shared);
    RegistryLoss loss = new RegistryLoss(id, 2, 20);

    HeaderLineage lineage = new HeaderLineage(led.accepting(loss, version));

    long firstNew = AcceptedLosses.beyond(loss).version() + 1;
    assertThat(List.of(shared, shared + 1, firstNew - 1, firstNew))
        .map(it -> lineage.undoes(id, it))
        .containsExactly(false, true, true, false);
    assertThat(lineage.undoes("another", shared + 1)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"SUCCESSOR, 20, false", "SUCCESSOR, 21, true", "MOVED, 21, false"})
  void aRestoreGivesUpWhatFollowedItsBackupAndAMoveNothing(
      Role role, long version, boolean givenUp) {
    RegistryHeader copy = founded.copiedTo("copy", new RegistryOrigin(id, 1, 20, role));

    assertThat(new HeaderLineage(copy).undoes(id, version)).isEqualTo(givenUp);
  }

  @Test
  void theLatestFourLossesStayKnownAlsoOnceTheyAreInTheHistory() {
    RegistryHeader header = founded;
    List<String> lost = List.of("a", "b", "c", "d", "e", "f");
    for (String one : lost) {
      header = header.accepting(new RegistryLoss(one, 1, 20), 5).withLossesNoted();
    }
    HeaderLineage lineage = new HeaderLineage(header);

    assertThat(lost).filteredOn(it -> lineage.undoes(it, 1)).containsExactly("c", "d", "e", "f");
  }

  @Test
  void anAcceptedLossCoversThoseWhoSawMoreOfItButNoOtherRegistry() {
    RegistryHeader header = founded.accepting(new RegistryLoss("lost", 1, 20), 5);

    assertThat(header.covers(new RegistryLoss("lost", 3, 900), null, 1, 6)).isTrue();
    assertThat(header.covers(new RegistryLoss("alive", 1, 1), null, 1, 6)).isFalse();
  }

  @Test
  void aCopyByAReleaseThatHandsOnUnknownFieldsHasAcceptedNothing() {
    RegistryLoss loss = new RegistryLoss("lost", 1, 20);
    String stored = new String(founded.accepting(loss, 5).write(Header.EMPTY).bytes(), UTF_8);

    RegistryHeader copy =
        RegistryHeader.read(
            Header.of(
                stored.replace("\"registry\":\"" + id, "\"registry\":\"copy").getBytes(UTF_8)));

    assertThat(copy.covers(loss, null, 1, 6)).isFalse();
    assertThat(new HeaderLineage(copy).undoes("lost", 1)).isFalse();
  }

  @Test
  void noNumberOfAcceptedLossesSetsTheTokensBackOrFillsTheHeader() {
    Random random = new Random(1);
    RegistryHeader header = founded;
    for (int i = 0; i < 520; i++) {
      RegistryLoss loss = new RegistryLoss("l".repeat(60) + i, i, random.nextLong(1L << 46));
      long before = header.tokenOffset();

      header = header.accepting(loss, i).takenOver(i + 2, i);

      assertThat(header.tokenOffset()).as("after loss %d", i).isGreaterThanOrEqualTo(before);
      assertThat(header.hasAccepted(loss, i + 2, i)).isTrue();
      assertThat(header.write(Header.EMPTY).bytes()).hasSizeLessThan(2_500);
    }
  }

  /** Each larger jump would use up the room that tokens have, and all releases must agree on it. */
  @Test
  void theTokensOfARestoredRegistryGoOnOneGapBeyondTheOneThatItReplaces() {
    long gap = RegistryImport.AHEAD;
    RegistryHeader restored =
        founded.copiedTo("copy", new RegistryOrigin(id, 1, 20, Role.SUCCESSOR));
    long version = 20 + gap;

    RegistryHeader replacing = restored.accepting(new RegistryLoss("lost", 1, 5 * gap), version);

    assertThat(version + replacing.tokenOffset()).isEqualTo(6 * gap);
  }
}
