package io.registrar.leveldb.internal.files;

import io.registrar.internal.base.disk.SyncedFiles;
import io.registrar.leveldb.internal.files.ByteCursor.MalformedException;
import io.registrar.leveldb.internal.files.ManifestEdit.Place;
import io.registrar.leveldb.internal.javaengine.JavaEngineFileNames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The edits that the native engine wrote to its manifest, but did not apply. If it can neither sync
 * an edit nor read it back, it goes on without that edit, and deletes its tables. The manifest then
 * names tables that are gone, although no write is lost.
 *
 * <p>A table that somebody else has deleted must never pass for such a table. So an edit is left
 * out only if a later edit contradicts it, or if it is the last and all that it replaces is there.
 *
 * @param others the manifest's remaining records
 */
record AbandonedEdits(Path manifest, List<byte[]> others) {
  private static final Logger LOG = LoggerFactory.getLogger(AbandonedEdits.class);

  /**
   * Empty if no table is missing, or if the remaining records need a missing file too.
   *
   * @param files the names in the store's directory
   */
  static Optional<AbandonedEdits> find(Path manifest, List<byte[]> records, Set<String> files)
      throws MalformedException {
    if (arePresent(Manifest.of(records).tables().keySet(), files)) {
      return Optional.empty();
    }
    List<byte[]> kept = uncontradicted(records);
    while (!kept.isEmpty()
        && !arePresent(ManifestEdit.parse(kept.get(kept.size() - 1)).added().keySet(), files)) {
      kept.remove(kept.size() - 1);
    }
    Manifest rest = Manifest.of(kept);
    return rest.isComplete() && files.containsAll(rest.files())
        ? Optional.of(new AbandonedEdits(manifest, kept))
        : Optional.empty();
  }

  /** The engine must be closed. */
  void remove() throws IOException {
    LOG.warn("{} has edits that LevelDB abandoned after a file error: removing them", manifest);
    String number = manifest.getFileName().toString().replace("MANIFEST-", "");
    Path unfinished = manifest.resolveSibling(number + ".dbtmp");
    ByteBuffer content = ByteBuffer.wrap(LogRecords.write(others));
    StoreFiles.change(unfinished, () -> SyncedFiles.replace(manifest, unfinished, content));
  }

  /**
   * Each edit is made from the state that the engine has applied. Of the applied edits, only one
   * deletes a table from its level. Each has the log number of the one before it, except that a
   * flush of the buffer, which deletes no table, raises that number.
   */
  private static List<byte[]> uncontradicted(List<byte[]> records) throws MalformedException {
    List<byte[]> kept = new ArrayList<>();
    Set<Place> deletedLater = new HashSet<>();
    long highestAppliedLog = Long.MAX_VALUE;
    for (int i = records.size() - 1; i >= 0; i--) {
      ManifestEdit edit = ManifestEdit.parse(records.get(i));
      long log = edit.logNumber().orElse(0);
      if (log <= highestAppliedLog && Collections.disjoint(edit.deleted(), deletedLater)) {
        kept.add(records.get(i));
      }
      deletedLater.addAll(edit.deleted());
      highestAppliedLog = Math.min(highestAppliedLog, edit.deleted().isEmpty() ? log - 1 : log);
    }
    Collections.reverse(kept);
    return kept;
  }

  private static boolean arePresent(Set<Long> tables, Set<String> files) {
    return tables.stream().map(JavaEngineFileNames::tableFileName).allMatch(files::contains);
  }
}
