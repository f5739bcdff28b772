package io.registrar.leveldb.internal.files;

import static java.util.stream.Collectors.toSet;

import io.registrar.internal.base.disk.Denials;
import io.registrar.internal.base.disk.FileErrors;
import io.registrar.internal.base.disk.Presence;
import io.registrar.leveldb.internal.files.ByteCursor.MalformedException;
import io.registrar.spi.DamagedException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Verifies every byte of a store before LevelDB opens it. LevelDB's own recovery is not enough: it
 * either drops unreadable log records silently, or rejects even a log whose only flaw is a torn
 * tail.
 *
 * <p>Sequence numbers distinguish damage from a torn tail. The writes in the logs must continue
 * from the manifest's last sequence number without a gap, at least up to the {@link
 * AcknowledgedMark}. Bytes after the last complete write are the remains of an unacknowledged
 * write, and {@link #repair} truncates them.
 */
public final class StoreCheck {
  private static final Pattern LOG_FILE = Pattern.compile("(\\d+)\\.log");
  private static final Pattern CURRENT = Pattern.compile("MANIFEST-\\d+\n");

  private static final Pattern LEFTOVER =
      Pattern.compile(
          "CURRENT|MANIFEST-.*|[^.]+\\.(log|dbtmp)|" + Pattern.quote(AcknowledgedMark.UNFINISHED));

  /** Other files that a partially created store may contain. */
  private static final Pattern HARMLESS = Pattern.compile("LOCK|LOG|LOG\\.old|OWNER|lost\\+found");

  private final Path directory;
  private final OptionalLong acknowledged;

  /** The manifest, logs and tables that {@link #repair} truncates. */
  private final List<Tail> tails = new ArrayList<>();

  /** The tables that lack their {@link TablePadding}, which {@link #padTables} adds. */
  private final List<Path> unpadded = new ArrayList<>();

  /** What {@link #repair} removes from the manifest. */
  private Optional<AbandonedEdits> abandoned = Optional.empty();

  /**
   * Whether the store is new or its creation unfinished, so that {@link #repair} deletes the
   * remains.
   */
  private boolean leftovers;

  /** The bytes of the complete records in the logs that the manifest still needs. */
  private long logBytes;

  /** The complete records of each of those logs that has any, from the oldest. */
  private final List<ByteBuffer> logContents = new ArrayList<>();

  /** Whether one of those logs has writes and is not the newest. */
  private boolean olderLog;

  /** The sequence number that follows the last write in those logs; 0 if they have none. */
  private long afterLogs;

  private long tableBytes;

  /**
   * The sequence number of the last complete write. It is taken from the manifest, and grows as the
   * logs are read; 0 if the store's creation is unfinished.
   */
  private long lastSequence;

  /** A file with bytes after its last complete record. */
  private record Tail(Path file, long validBytes, boolean broken) {}

  private StoreCheck(Path directory, OptionalLong acknowledged) {
    this.directory = directory;
    this.acknowledged = acknowledged;
  }

  /**
   * Checks a store. Changes nothing.
   *
   * @throws DamagedException naming the corrupt file
   * @throws IOException if the files cannot be read
   */
  public static StoreCheck run(Path directory) throws IOException, DamagedException {
    StoreCheck check = new StoreCheck(directory, AcknowledgedMark.read(directory));
    Path current = directory.resolve("CURRENT");
    if (check.isUnfinished()) {
      check.leftovers = true;
    } else if (Presence.exists(current)) {
      check.checkDatabase(current);
    } else {
      throw damaged(current, "is missing, and the directory is not empty");
    }
    return check;
  }

  /** The sequence number of the last complete write. */
  public long lastSequence() {
    return lastSequence;
  }

  /**
   * The sequence number through which the {@link AcknowledgedMark} says that writes were
   * acknowledged; 0 if the store has no mark.
   */
  public long acknowledged() {
    return acknowledged.orElse(0);
  }

  /** Bytes in logs: LevelDB rewrites them as tables while it opens. */
  public long logBytes() {
    return logBytes;
  }

  /** Bytes in tables that are in use; LevelDB deletes the others as soon as it is open. */
  public long tableBytes() {
    return tableBytes;
  }

  /** Whether the logs hold the last acknowledged write. */
  public boolean logsHoldAcknowledged() {
    return afterLogs > acknowledged();
  }

  /** Whether a log before the newest has writes that are in no table. */
  public boolean hasOlderLog() {
    return olderLog;
  }

  /** Frees the memory that {@link #restoreLogs} would need. */
  public void forgetLogs() {
    logContents.clear();
  }

  /** See {@link SkippedLogs}. */
  public void restoreLogs() throws IOException {
    TreeMap<Long, Path> present = logs(StoreFiles.list(directory));
    SkippedLogs.restore(directory, logContents, present.isEmpty() ? 1 : present.lastKey() + 1);
  }

  /** Files that end in a torn write, for logging. */
  public List<Path> torn() {
    return tails.stream().filter(Tail::broken).map(Tail::file).toList();
  }

  /**
   * Prepares the files for LevelDB: truncates each log after its last complete record, and removes
   * the {@link AbandonedEdits}.
   */
  public void repair() throws IOException {
    if (leftovers) {
      deleteLeftovers();
    }
    for (Tail tail : tails) {
      try (RandomAccessFile file = new RandomAccessFile(tail.file().toFile(), "rw")) {
        file.setLength(tail.validBytes());
        file.getFD().sync();
      } catch (IOException e) {
        throw FileErrors.named(tail.file(), e);
      }
    }
    if (abandoned.isPresent()) {
      abandoned.get().remove();
    }
  }

  /** Makes each table as long as the manifest says. */
  public void padTables() throws IOException {
    for (Path table : unpadded) {
      TablePadding.add(table);
    }
  }

  /**
   * Whether a crash interrupted the store's creation. It then holds no writes, and its unsynced
   * manifest may be corrupt.
   */
  private boolean isUnfinished() throws IOException, DamagedException {
    if (acknowledged.isPresent()) {
      return false;
    }
    for (Path file : StoreFiles.list(directory)) {
      String name = file.getFileName().toString();
      if (!LEFTOVER.matcher(name).matches() && !HARMLESS.matcher(name).matches()) {
        return false;
      }
      boolean log = file.toString().endsWith(".log");
      if (log && !LogRecords.read(StoreFiles.read(file)).isBlank()) {
        return false;
      }
    }
    return true;
  }

  private void deleteLeftovers() throws IOException {
    for (Path file : StoreFiles.list(directory)) {
      if (LEFTOVER.matcher(file.getFileName().toString()).matches()) {
        Denials.RETRY.delete(file);
      }
    }
  }

  private void checkDatabase(Path current) throws IOException, DamagedException {
    String name = new String(StoreFiles.read(current), StandardCharsets.ISO_8859_1);
    if (!CURRENT.matcher(name).matches()) {
      throw damaged(current, "is damaged: it names no manifest");
    }
    Path manifestFile = directory.resolve(name.strip());
    if (!Presence.exists(manifestFile)) {
      throw damaged(current, "names " + manifestFile.getFileName() + ", which does not exist");
    }
    List<Path> files = StoreFiles.list(directory);
    Manifest manifest = readManifest(manifestFile, files);
    for (Map.Entry<Long, Long> table : manifest.tables().entrySet()) {
      checkTable(table.getKey(), table.getValue(), manifestFile);
      tableBytes += table.getValue();
    }
    lastSequence = manifest.lastSequence();
    Path last = directory.resolve(String.format(Locale.ROOT, "%06d.log", manifest.logNumber()));
    for (Map.Entry<Long, Path> log : logs(files).entrySet()) {
      if (manifest.needsLog(log.getKey())) {
        olderLog = !logContents.isEmpty();
        last = log.getValue();
        afterLogs = checkLog(last, afterLogs);
      }
    }
    if (lastSequence < acknowledged()) {
      throw damaged(
          tails.stream().filter(Tail::broken).map(Tail::file).findFirst().orElse(last),
          "is damaged, truncated or missing: writes up to number "
              + acknowledged()
              + " were acknowledged, and the last complete one is "
              + lastSequence);
    }
  }

  private Manifest readManifest(Path file, List<Path> files) throws IOException, DamagedException {
    LogRecords records = read(file);
    Set<String> names = files.stream().map(it -> it.getFileName().toString()).collect(toSet());
    Manifest manifest;
    try {
      abandoned = AbandonedEdits.find(file, records.records(), names);
      manifest = Manifest.of(abandoned.map(AbandonedEdits::others).orElse(records.records()));
    } catch (MalformedException e) {
      throw damaged(file, "is damaged: it has " + e.getMessage());
    }
    if (!manifest.isComplete()) {
      throw damaged(file, "is damaged at byte " + records.validBytes());
    }
    return manifest;
  }

  private void checkTable(long number, long size, Path manifest)
      throws IOException, DamagedException {
    Path file = directory.resolve(String.format(Locale.ROOT, "%06d.sst", number));
    if (!Presence.exists(file)) {
      throw damaged(file, "is missing; " + manifest.getFileName() + " names it");
    }
    byte[] table = StoreFiles.read(file);
    if (table.length == size - TablePadding.BYTES) {
      unpadded.add(file);
    } else if (table.length > size && isZeroFrom(table, (int) size)) {
      // The native engine allocates ahead, and does not sync the cut at a table's end.
      tails.add(new Tail(file, size, false));
      table = Arrays.copyOf(table, (int) size);
    } else if (table.length != size) {
      throw damaged(file, "is damaged: it has " + table.length + " bytes instead of " + size);
    }
    try {
      TableBlocks.check(table);
    } catch (MalformedException e) {
      throw damaged(file, "is damaged: it has " + e.getMessage());
    }
  }

  private static boolean isZeroFrom(byte[] bytes, int from) {
    return IntStream.range(from, bytes.length).allMatch(at -> bytes[at] == 0);
  }

  /** Returns the sequence number expected of the next write in a later log; 0 if not yet known. */
  private long checkLog(Path file, long expected) throws IOException, DamagedException {
    long next = expected;
    LogRecords records = read(file);
    logBytes += records.validBytes();
    if (!records.records().isEmpty()) {
      logContents.add(records.valid());
    }
    for (byte[] write : records.records()) {
      ByteCursor in = new ByteCursor(write, 0, write.length);
      try {
        long sequence = in.fixed64();
        boolean follows = next == 0 ? sequence <= lastSequence + 1 : sequence == next;
        if (!follows) {
          throw damaged(
              file,
              "continues with write number "
                  + sequence
                  + " where "
                  + (next == 0 ? lastSequence + 1 : next)
                  + " is expected: writes before it, in this or an earlier file, are lost");
        }
        next = sequence + Integer.toUnsignedLong(in.fixed32());
        lastSequence = Math.max(lastSequence, next - 1);
      } catch (MalformedException e) {
        throw damaged(file, "is damaged: it has " + e.getMessage());
      }
    }
    return next;
  }

  private LogRecords read(Path file) throws IOException {
    byte[] found = StoreFiles.read(file);
    LogRecords records = LogRecords.read(found);
    if (records.validBytes() < found.length) {
      tails.add(new Tail(file, records.validBytes(), records.hasBrokenTail()));
    }
    return records;
  }

  private static TreeMap<Long, Path> logs(List<Path> files) {
    TreeMap<Long, Path> logs = new TreeMap<>();
    for (Path file : files) {
      Matcher name = LOG_FILE.matcher(file.getFileName().toString());
      if (name.matches()) {
        logs.put(Long.parseLong(name.group(1)), file);
      }
    }
    return logs;
  }

  private static DamagedException damaged(Path file, String what) {
    return new DamagedException(
        file
            + " "
            + what
            + ". Nothing was changed: keep a copy of the directory, and restore it from a backup");
  }
}
