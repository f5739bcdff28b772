package io.registrar.leveldb.internal.files;

import static io.registrar.leveldb.internal.javaengine.JavaEngineFileNames.logFileName;
import static io.registrar.leveldb.internal.javaengine.JavaEngineFileNames.tableFileName;
import static java.util.Objects.requireNonNull;

import io.registrar.leveldb.internal.files.ManifestEdit.Place;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** How the native engine keeps its manifest and its files. Each log holds one write. */
final class EngineModel {
  final List<byte[]> records = new ArrayList<>(List.of(new byte[] {1, 0}, edit(1, List.of())));
  final Set<String> files = new TreeSet<>(Set.of(logFileName(1)));
  final Set<Place> live = new LinkedHashSet<>();

  private final TreeSet<Long> logs = new TreeSet<>(Set.of(1L));
  private final Map<Long, List<Long>> writesOfTables = new HashMap<>();
  private long appliedLog = 1;
  private long number = 1;

  /** A flush that was abandoned is repeated for the same buffer. */
  void flush(boolean applied) {
    if (logs.last() == appliedLog) {
      logs.add(++number);
      files.add(logFileName(number));
    }
    Place table = newTable(0, List.of(appliedLog));
    write(applied, logs.last(), List.of(), table);
  }

  /** Moves a single table to the next level, or merges several. */
  void compact(boolean applied, List<Place> inputs) {
    long level = inputs.stream().mapToLong(Place::level).max().orElseThrow() + 1;
    Place output =
        inputs.size() == 1
            ? new Place(level, inputs.get(0).table())
            : newTable(level, inputs.stream().flatMap(it -> writes(it.table()).stream()).toList());
    write(applied, appliedLog, inputs, output);
  }

  void deleteObsoleteFiles() {
    files.clear();
    logs.tailSet(appliedLog).forEach(log -> files.add(logFileName(log)));
    live.forEach(place -> files.add(tableFileName(place.table())));
  }

  Set<Long> allWrites() {
    return logs;
  }

  /** What an engine would read by that manifest, if no log were missing. */
  List<Long> writes(Manifest manifest) {
    List<Long> found = new ArrayList<>(logs.tailSet(manifest.logNumber()));
    manifest.tables().keySet().forEach(table -> found.addAll(writes(table)));
    return found;
  }

  private List<Long> writes(long table) {
    return requireNonNull(writesOfTables.get(table));
  }

  private Place newTable(long level, List<Long> writes) {
    writesOfTables.put(++number, writes);
    files.add(tableFileName(number));
    return new Place(level, number);
  }

  private void write(boolean applied, long log, List<Place> deleted, Place added) {
    records.add(edit(log, deleted, added));
    if (applied) {
      appliedLog = log;
      deleted.forEach(live::remove);
      live.add(added);
    }
  }

  /** The added tables have one byte, and empty keys. */
  static byte[] edit(long log, List<Place> deleted, Place... added) {
    var out = new ByteArrayOutputStream();
    varints(out, 2, log);
    deleted.forEach(place -> varints(out, 6, place.level(), place.table()));
    for (Place place : added) {
      varints(out, 7, place.level(), place.table(), 1, 0, 0);
    }
    return out.toByteArray();
  }

  private static void varints(ByteArrayOutputStream out, long... values) {
    for (long value : values) {
      long rest = value;
      for (; rest > 0x7f; rest >>>= 7) {
        out.write((int) rest | 0x80);
      }
      out.write((int) rest);
    }
  }
}
