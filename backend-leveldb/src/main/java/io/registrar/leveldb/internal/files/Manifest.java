package io.registrar.leveldb.internal.files;

import io.registrar.leveldb.internal.files.ByteCursor.MalformedException;
import io.registrar.leveldb.internal.javaengine.JavaEngineFileNames;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The database's files and counters, obtained by replaying the edits in LevelDB's manifest. */
final class Manifest {
  private final TreeMap<Long, Long> tables = new TreeMap<>();
  private boolean named;
  private long logNumber = -1;
  private long previousLogNumber;
  private long lastSequence;

  static Manifest of(List<byte[]> records) throws MalformedException {
    Manifest manifest = new Manifest();
    for (byte[] record : records) {
      manifest.apply(record);
    }
    return manifest;
  }

  void apply(byte[] record) throws MalformedException {
    ManifestEdit edit = ManifestEdit.parse(record);
    named |= edit.named();
    logNumber = edit.logNumber().orElse(logNumber);
    previousLogNumber = edit.previousLogNumber().orElse(previousLogNumber);
    lastSequence = edit.lastSequence().orElse(lastSequence);
    edit.deleted().forEach(place -> tables.remove(place.table()));
    tables.putAll(edit.added());
  }

  /** Whether it suffices to open a database; false if the start of the file is corrupt. */
  boolean isComplete() {
    return named && logNumber >= 0;
  }

  /** The tables in use: number and size in bytes. */
  SortedMap<Long, Long> tables() {
    return tables;
  }

  /** The names of the oldest log and of the tables in use; none unless it is complete. */
  List<String> files() {
    List<String> names = new ArrayList<>();
    if (isComplete()) {
      names.add(JavaEngineFileNames.logFileName(logNumber));
      tables.keySet().forEach(it -> names.add(JavaEngineFileNames.tableFileName(it)));
    }
    return names;
  }

  /** The log number of the last edit that set one. */
  long logNumber() {
    return logNumber;
  }

  /** Whether a log holds commits that are in no table yet. */
  boolean needsLog(long number) {
    return number >= logNumber || number == previousLogNumber;
  }

  /**
   * The sequence number of the last write that LevelDB knew of at the last edit; the tables hold no
   * later one.
   */
  long lastSequence() {
    return lastSequence;
  }
}
