package io.registrar.log.internal.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.disk.WatchedDisk;
import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.step.Damage;
import io.registrar.log.internal.port.IncompatibleStoreException;
import io.registrar.log.paxos.StopReason;
import io.registrar.tck.fault.FileDamage;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Directories as version 0.1 left them where numbers are written in other digits than 0 to 9. */
class LocalizedSegmentsTest {
  private static final SegmentSizes SMALL = new SegmentSizes(4096, 1024);
  private static final char PERSIAN_ZERO = '\u06f0';

  @TempDir Path home;
  private Path current;
  private List<DurableRecord> written;

  @BeforeEach
  void writeSomeSegments() throws IOException {
    current = home.resolve("current");
    try (SegmentedStore store = open()) {
      store.append(SampleRecords.founded(), List::of);
      for (long position = 1; position <= 60; position++) {
        long now = position;
        store.append(
            List.of(SampleRecords.accepted(position, 300)),
            () -> SampleRecords.checkpoint(SampleRecords.ballot(1), 1, now));
        store.sync();
      }
    }
    written = survived();
    assertThat(names(current)).hasSizeGreaterThan(3);
  }

  private SegmentedStore open() throws IOException {
    return SegmentedStore.open(home, SampleRecords.ID, SMALL);
  }

  private List<DurableRecord> survived() throws IOException {
    try (SegmentedStore store = open()) {
      assertThat(store.damage()).isEqualTo(Damage.none());
      return SampleRecords.all(store.survived());
    }
  }

  private static List<String> names(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  private static void inPersian(Path directory, List<String> names) throws IOException {
    for (String name : names) {
      StringBuilder digits = new StringBuilder();
      name.chars()
          .forEach(c -> digits.append((char) (c >= '0' && c <= '9' ? c - '0' + PERSIAN_ZERO : c)));
      Files.move(directory.resolve(name), directory.resolve(digits.toString()));
    }
  }

  /** What the only member writes when it finds no log. */
  private void writeObituary() throws IOException {
    List<DurableRecord> records = new ArrayList<>();
    records.add(new DurableRecord.Joined(Optional.of(SampleRecords.FOUNDING.ensemble())));
    records.add(SampleRecords.founded().get(0));
    records.add(new DurableRecord.Retired(StopReason.LOST_ALONE));
    try (SegmentedStore store = open()) {
      store.append(records, List::of);
      store.sync();
    }
  }

  @Test
  void aLogInOtherDigitsIsReadAndGoesOn() throws IOException {
    List<String> names = names(current);
    inPersian(current, names);
    assertThatThrownBy(() -> LogInspector.open(home))
        .as("whoever only looks does not take it for empty")
        .isInstanceOf(IncompatibleStoreException.class)
        .hasMessageContaining("start its master once");

    try (SegmentedStore store = open()) {
      assertThat(SampleRecords.all(store.survived())).isEqualTo(written);
      store.append(List.of(SampleRecords.promised(9)), List::of);
      store.sync();
    }
    written.add(SampleRecords.promised(9));
    assertThat(survived()).isEqualTo(written);
    assertThat(names(current)).isEqualTo(names);
  }

  @Test
  void logOpensAfterACrashDuringRenaming() throws IOException {
    List<String> names = names(current);
    inPersian(current, names.subList(2, names.size()));

    assertThat(survived()).isEqualTo(written);
  }

  @Test
  void lossMarkerBesideALogIsIgnored(@TempDir Path elsewhere) throws IOException {
    Path aside = Files.move(current, elsewhere.resolve("aside"));
    writeObituary();
    inPersian(aside, names(aside));
    for (String name : names(aside)) {
      Files.move(aside.resolve(name), current.resolve(name));
    }

    assertThat(survived()).isEqualTo(written);
  }

  @Test
  void intactLogThatWasSetAsideReplacesItsLossMarker() throws IOException {
    Files.move(current, home.resolve("set-aside-1"));
    writeObituary();
    inPersian(current, names(current));

    assertThat(survived()).isEqualTo(written);
    assertThat(names(home)).containsExactly("current", "lock");
  }

  @Test
  void logIsRestoredAfterACrashInBetween() throws IOException {
    Files.move(current, home.resolve("set-aside-1"));
    writeObituary();
    Files.move(current, home.resolve("obituary"));

    assertThat(survived()).isEqualTo(written);
    assertThat(names(home)).containsExactly("current", "lock");
  }

  @Test
  void aDamagedOneStaysWhereItIs() throws IOException {
    Path aside = Files.move(current, home.resolve("set-aside-1"));
    writeObituary();
    FileDamage.flip(aside.resolve(SegmentName.of(2)), 100, 1);

    try (SegmentedStore store = open()) {
      assertThat(SampleRecords.all(store.survived())).hasSize(3);
    }
    assertThat(names(home)).containsExactly("current", "lock", "set-aside-1");
  }

  @Test
  void aDirectoryOfUnknownFilesIsNoEmptyLog() throws IOException {
    List<String> names = names(current);
    for (String name : names) {
      Files.move(current.resolve(name), current.resolve(name + ".gz"));
    }

    assertThatThrownBy(this::open)
        .isInstanceOf(IncompatibleStoreException.class)
        .hasMessageContaining("segment-00000000")
        .hasMessageContaining("refusing to create a log there");
    assertThat(names(current)).hasSameSizeAs(names);
  }

  @Test
  void noSegmentIsWrittenOverAnother() throws IOException {
    byte[] first = Files.readAllBytes(current.resolve(SegmentName.of(1)));
    for (String name : names(current)) {
      Files.delete(current.resolve(name));
    }
    try (SegmentedStore store = open()) {
      Files.write(current.resolve(SegmentName.of(1)), first);

      assertThatThrownBy(() -> store.append(SampleRecords.founded(), List::of))
          .isInstanceOf(FileAlreadyExistsException.class);
    }
    assertThat(current.resolve(SegmentName.of(1))).hasBinaryContent(first);
  }

  @Test
  void eachRenameIsSyncedBeforeTheLossMarkerIsDeleted() throws IOException {
    Files.move(current, home.resolve("set-aside-1"));
    writeObituary();
    inPersian(current, names(current));
    WatchedDisk disk = new WatchedDisk(home);

    LocalizedSegments.restore(
        disk.root().resolve("current"), Optional.of(disk.root().resolve("set-aside-1")));

    assertThat(disk.steps()).containsSequence("rename to current", "sync .");
    assertThat(disk.atRisk()).isEmpty();
  }
}
