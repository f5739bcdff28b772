package io.registrar.cli.repair;

import io.registrar.cli.CannotRunException;
import io.registrar.cli.inspect.Cells;
import io.registrar.internal.base.disk.NamedFiles;
import io.registrar.internal.registrar.header.HeaderMigration;
import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.snapshot.Selection;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.snapshot.SnapshotReader;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Gives the selected records of a file in the form that the registry has, or refuses the file. It
 * reads each file once, so that it may be a pipe.
 *
 * @param admitted the id of an unrelated registry whose backup the operator wants
 */
record BackupReader(RunningRegistry registry, @Nullable String admitted) {
  static final String CONVERT_ELSEWHERE =
      "restore the backup elsewhere, let a version with that migration lead it, and save it again";

  /** The backup to put back. */
  ChosenRecords backup(Path file)
      throws CannotRunException, InterruptedException, StorageException, IOException {
    try (SnapshotReader reader = SnapshotFile.open(file)) {
      requireRelated(file, reader);
      return read(file, reader);
    }
  }

  /** The file that an earlier run has saved. */
  ChosenRecords saved(Path file)
      throws CannotRunException, InterruptedException, StorageException, IOException {
    try (SnapshotReader reader = openWholeOrPart(file)) {
      requireRelated(file, reader);
      return read(file, reader);
    }
  }

  /** The backup that an earlier run has put back. None of its values is stored, so any may do. */
  ChosenRecords undone(Path file)
      throws CannotRunException, InterruptedException, StorageException, IOException {
    try (SnapshotReader reader = openWholeOrPart(file)) {
      return read(file, reader);
    }
  }

  private static SnapshotReader openWholeOrPart(Path file) throws StorageException, IOException {
    return !file.equals(NamedFiles.STANDARD) && Files.isRegularFile(file)
        ? SnapshotFile.open(file.toString(), Files.newInputStream(file))
        : SnapshotFile.open(file);
  }

  private ChosenRecords read(Path file, SnapshotReader reader)
      throws CannotRunException, InterruptedException, StorageException, IOException {
    int from = migrationOf(file, RegistryHeader.of(reader.header()).migrated());
    boolean isOlder = from < registry.lineage().migration();
    LeaderMigrations migrations = new LeaderMigrations(registry);
    Set<String> sources = isOlder ? migrations.sources(from) : Set.of();
    requireKinds(file, reader.describedAs().only(), sources);
    Map<RecordKey, byte[]> values = new TreeMap<>();
    Map<RecordKey, byte[]> former = new TreeMap<>();
    SnapshotLineage lineage =
        SnapshotLineage.read(
            reader,
            it -> {
              if (sources.contains(it.key().kind())) {
                former.put(it.key(), it.value());
              } else if (registry.selection().includes(it.key())) {
                values.put(it.key(), it.value());
              }
            });
    // A dry run needs only a reader's role, as long as the leader's program need not be asked.
    if (isOlder || IntStream.rangeClosed(1, from).anyMatch(it -> isInDoubt(lineage, it))) {
      requireSameMigrations(file, lineage, migrations.known());
    }
    migrations.convert(from, former, values);
    return new ChosenRecords(values, reader.version(), isOlder);
  }

  /** After two moves, a registry shares no id with its own backup. So this is no verdict. */
  private void requireRelated(Path file, SnapshotReader reader)
      throws CannotRunException, StorageException {
    RegistryHeader theirs = RegistryHeader.of(reader.header());
    RegistryHeader ours = registry.lineage().header();
    if (!theirs.registry().equals(admitted)
        && Collections.disjoint(theirs.relatives(), ours.relatives())) {
      throw refusal(
          ("%s is of registry %s, and nothing shows that the running one, %s, is related to it."
                  + " If it is the right file, add --from_registry=%2$s")
              .formatted(file, theirs.registry(), ours.registry()));
    }
  }

  private int migrationOf(Path file, HeaderMigration had) throws CannotRunException {
    if (had.begun() > had.done()) {
      throw refusal(
          "%s was saved in the middle of migration %s; take another backup, or %s"
              .formatted(file, had.begun(), CONVERT_ELSEWHERE));
    }
    if (had.done() > registry.lineage().migration()) {
      throw refusal(
          ("%s has had migration %s, which the registry has not; deploy a version that has it,"
                  + " or take an older backup")
              .formatted(file, had.done()));
    }
    return had.done();
  }

  /** Records that a partial file lacks would pass for ones that did not exist. */
  private void requireKinds(Path file, @Nullable Selection only, Set<String> sources)
      throws CannotRunException {
    if (only == null) {
      return;
    }
    Set<String> lacking = new TreeSet<>(sources);
    lacking.addAll(registry.selection().kinds());
    if (only.id().isEmpty()) {
      only.kind().ifPresent(lacking::remove);
    }
    if (!lacking.isEmpty()) {
      throw refusal(
          ("%s holds only part of a registry, and lacks the records of %s; select the kind that"
                  + " it has, or put back a whole backup")
              .formatted(file, String.join(", ", lacking)));
    }
  }

  private boolean isInDoubt(SnapshotLineage backup, int number) {
    Optional<String> seal = backup.sealOf(number);
    return seal.isPresent() && !seal.equals(registry.lineage().sealOf(number));
  }

  /** The program decides where it has the migration, because it knows the former descriptions. */
  private void requireSameMigrations(
      Path file, SnapshotLineage backup, Map<Integer, LeaderMigrations.Known> program)
      throws CannotRunException {
    SnapshotLineage ours = registry.lineage();
    for (int number = 1; number <= backup.migration(); number++) {
      LeaderMigrations.Known known = program.get(number);
      Set<String> seals =
          known != null ? known.seals() : ours.sealOf(number).map(Set::of).orElse(Set.of());
      if (!seals.isEmpty() && backup.sealOf(number).filter(it -> !seals.contains(it)).isPresent()) {
        throw refusal(
            ("%s has had another migration %s, %s, than the leader's, %s; take a backup from"
                    + " before that migration. If only the description was reworded, let a version"
                    + " lead that names the backup's in formerly(...)")
                .formatted(
                    file,
                    number,
                    backup.wordsOf(number),
                    known != null ? known.words() : ours.wordsOf(number)));
      }
    }
  }

  private static CannotRunException refusal(String why) {
    return new CannotRunException(Cells.printable(why), null);
  }
}
