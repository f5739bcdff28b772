package io.registrar.campaign.cluster;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The disk, the clock and the routes of one machine, by way of the preloaded {@code machine.c}. */
public final class Hardware {
  private static final String SOURCE = "src/test/c/machine.c";
  private static final int HEADER_BYTES = 16;
  private static final int ENTRY_BYTES = 32;

  private final Path directory;
  private final Map<Knob, List<Integer>> turns = new HashMap<>();
  private final Map<String, String> environment;

  /** The fields of the library's {@code struct control}, in its order. */
  public enum Knob {
    WRITE_MILLIS,
    SYNC_MILLIS,
    WRITES_STALLED,
    SYNCS_STALLED,
    SYNCS_FAIL,
    FULL,
    CLOCK_SECONDS,
    /** Of the connections that are made from now on. */
    SEND_BUFFER_BYTES,
    STDERR_STALLED
  }

  /** The fields of the library's {@code struct syncs}, in its order. */
  enum Syncs {
    BEGUN,
    ENDED
  }

  /**
   * @param directory a new one, for the library's files; servers may run as another user
   * @param disk the file or directory that is on the disk
   */
  Hardware(Path directory, Path disk) throws IOException {
    this.directory = Files.createDirectory(directory);
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
    Files.write(
        directory.resolve("control"), new byte[(Knob.values().length + 65_536) * Integer.BYTES]);
    Path syncs =
        Files.write(directory.resolve("syncs"), new byte[Syncs.values().length * Integer.BYTES]);
    Files.setPosixFilePermissions(syncs, PosixFilePermissions.fromString("rw-rw-rw-"));
    Path library = directory.resolveSibling("machine.so");
    if (!Files.exists(library)) {
      Process gcc =
          new ProcessBuilder(
                  "gcc", "-O1", "-shared", "-fPIC", "-o", library.toString(), SOURCE, "-ldl")
              .inheritIO()
              .start();
      if (gcc.onExit().join().exitValue() != 0) {
        throw new IOException("gcc cannot compile " + SOURCE);
      }
    }
    environment =
        Map.of(
            "LD_PRELOAD",
            library.toString(),
            "MACHINE_CONTROL",
            directory.toString(),
            "MACHINE_DISK",
            disk.toString());
  }

  Map<String, String> environment() {
    return environment;
  }

  /** Sets a knob, whose normal value is 0. Takes effect at once, also for calls that wait. */
  public synchronized void turn(Knob knob, int value) throws IOException {
    List<Integer> all = turns.computeIfAbsent(knob, it -> new ArrayList<>());
    all.add(value);
    apply(knob, all);
  }

  /** Takes back one {@link #turn}. */
  public synchronized void turnBack(Knob knob, int value) throws IOException {
    turns.get(knob).remove((Integer) value);
    apply(knob, turns.get(knob));
  }

  /** Of overlapping faults, the worst holds. */
  private void apply(Knob knob, List<Integer> values) throws IOException {
    set(knob.ordinal(), values.stream().max(Comparator.comparing(Math::abs)).orElse(0));
  }

  /** Of all the machine's processes so far. */
  int count(Syncs which) throws IOException {
    return ByteBuffer.wrap(Files.readAllBytes(directory.resolve("syncs")))
        .order(ByteOrder.nativeOrder())
        .getInt(which.ordinal() * Integer.BYTES);
  }

  /** Has connections to one port go to another, unknown to the program. */
  void detour(int port, int instead) throws IOException {
    set(Knob.values().length + port, instead);
  }

  private void set(int field, int value) throws IOException {
    try (RandomAccessFile control =
        new RandomAccessFile(directory.resolve("control").toFile(), "rw")) {
      control.seek((long) field * Integer.BYTES);
      control.write(
          ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.nativeOrder()).putInt(value).array());
    }
  }

  /** Undoes the writes that no sync has covered. No process may be running. */
  void loseUnsynced() throws IOException {
    for (Path undo : files(".undo")) {
      Path file = undo.resolveSibling(undo.getFileName().toString().replace(".undo", ".file"));
      if (Files.exists(file)) {
        undo(ByteBuffer.wrap(Files.readAllBytes(undo)).order(ByteOrder.nativeOrder()), file);
      }
      Files.delete(undo);
      Files.deleteIfExists(file);
    }
  }

  /** Frees the space of files that the process has deleted. */
  void forgetDeleted() throws IOException {
    for (Path file : files(".file")) {
      if (Files.getAttribute(file, "unix:nlink").equals(1)) {
        Files.deleteIfExists(
            file.resolveSibling(file.getFileName().toString().replace(".file", ".undo")));
        Files.delete(file);
      }
    }
  }

  private record Replaced(long offset, long oldSize, byte[] bytes) {}

  private static void undo(ByteBuffer entries, Path file) throws IOException {
    Deque<Replaced> newestFirst = new ArrayDeque<>();
    entries.position(Math.min(HEADER_BYTES, entries.limit()));
    while (entries.remaining() >= ENTRY_BYTES) {
      boolean synced = entries.getLong() < entries.getLong(Long.BYTES);
      Replaced replaced =
          new Replaced(entries.getLong(), entries.getLong(), new byte[(int) entries.getLong()]);
      if (entries.remaining() < replaced.bytes().length) {
        break; // killed before this write
      }
      entries.get(replaced.bytes());
      if (!synced) {
        newestFirst.push(replaced);
      }
    }
    try (RandomAccessFile target = new RandomAccessFile(file.toFile(), "rw")) {
      for (Replaced replaced : newestFirst) {
        long size = Math.min(target.length(), replaced.oldSize());
        target.seek(replaced.offset());
        target.write(replaced.bytes());
        target.setLength(size);
      }
    }
  }

  private List<Path> files(String ending) throws IOException {
    try (Stream<Path> all = Files.list(directory)) {
      return all.filter(file -> file.toString().endsWith(ending)).toList();
    }
  }
}
