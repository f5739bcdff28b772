package io.registrar.leveldb;

import static io.registrar.leveldb.TestStores.SOON;
import static io.registrar.leveldb.TestStores.put;

import io.registrar.leveldb.internal.engine.MergingEngine;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.ChildJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.stream.IntStream;

/**
 * Programs that tests run in a process of their own, to be killed, or to die if a guard is missing.
 * Each takes a work directory, says what happens in lines, and does what lines tell it.
 */
final class ChildPrograms {
  private ChildPrograms() {}

  static ChildJvm start(String program, Path work, String... more) throws IOException {
    return startBy(List.of(), program, work, more);
  }

  static ChildJvm startBy(List<String> launcher, String program, Path work, String... more)
      throws IOException {
    List<String> options =
        List.of("-Xmx128m", "-XX:-CreateCoredumpOnCrash", "-XX:ErrorFile=target/hs_err_%p.log");
    List<String> arguments = new ArrayList<>(List.of(program, work.toString()));
    arguments.addAll(List.of(more));
    return ChildJvm.startBy(
        launcher, ChildPrograms.class, Duration.ofMinutes(10), options, arguments);
  }

  public static void main(String[] arguments) throws Exception {
    Path work = Path.of(arguments[1]);
    PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    switch (arguments[0]) {
      case "hold" -> hold(work, out);
      case "open" -> open(work, out);
      case "read" -> TestStores.contents(work).keySet().forEach(id -> out.println("record " + id));
      case "write" -> {
        int first = Integer.parseInt(arguments[2]);
        int end = arguments.length > 4 ? Integer.parseInt(arguments[4]) : Integer.MAX_VALUE;
        write(work, out, IntStream.range(first, end), Integer.parseInt(arguments[3]));
      }
      case "fill" -> fill(work, out, Integer.parseInt(arguments[2]));
      case "merge" -> merge(work, out);
      case "overlap" -> overlap(work, out);
      default -> throw new IllegalArgumentException(arguments[0]);
    }
  }

  /** Keeps a store open until it is killed. */
  private static void hold(Path work, PrintStream out) throws Exception {
    try (Storage storage = TestStores.open(work)) {
      out.println("open " + ProcessHandle.current().pid() + " " + storage.capabilities());
      System.in.read();
    }
  }

  private static void open(Path work, PrintStream out) {
    try (Storage storage = TestStores.open(work)) {
      out.println("open " + storage.capabilities());
    } catch (StorageException e) {
      out.println(e.getClass().getSimpleName() + ": " + e.getMessage());
    }
  }

  /** What is written under a number: the number, and so many characters more. */
  static String value(int number, int padding) {
    return "value of " + number + ".".repeat(padding);
  }

  /** Commits numbered records, and says each that is acknowledged. */
  private static void write(Path work, PrintStream out, IntStream numbers, int padding)
      throws Exception {
    try (Storage storage = TestStores.open(work);
        StorageSession session = TestStores.acquire(storage)) {
      for (PrimitiveIterator.OfInt number = numbers.iterator(); number.hasNext(); ) {
        int next = number.nextInt();
        session.commit(put("n" + next, value(next, padding)), SOON);
        out.println("acknowledged " + next);
      }
    }
  }

  private static void merge(Path work, PrintStream out) throws Exception {
    MergingEngine engine = new MergingEngine();
    try (Storage storage = TestStores.open(work, engine)) {
      out.println("read " + readWhileMerging(storage, engine));
    }
  }

  /** The number of records in a snapshot that is open while all tables are merged. */
  private static int readWhileMerging(Storage storage, MergingEngine engine)
      throws StorageException {
    try (Snapshot snapshot = storage.read(SOON)) {
      engine.mergeAll();
      int records = 0;
      while (snapshot.next().isPresent()) {
        records++;
      }
      return records;
    }
  }

  /**
   * Opens a second snapshot after all tables that the first one reads were merged; then commits.
   */
  private static void overlap(Path work, PrintStream out) throws Exception {
    MergingEngine engine = new MergingEngine();
    try (Storage storage = TestStores.open(work, engine)) {
      try (Snapshot first = storage.read(SOON)) {
        engine.mergeAll();
        storage.read(SOON).close();
        out.println("second snapshot beside that of version " + first.version());
      } catch (UnavailableException e) {
        out.println("second: " + e);
      }
      try (StorageSession session = TestStores.acquire(storage)) {
        out.println("committed " + session.commit(put("last", "1"), SOON));
      }
    }
  }

  /** Commits until there is no room, says so, waits for a line, and goes on; till told to end. */
  private static void fill(Path work, PrintStream out, int padding) throws Exception {
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    String value = "v".repeat(padding);
    MergingEngine engine = new MergingEngine();
    try (Storage storage = TestStores.open(work, engine);
        StorageSession session = TestStores.acquire(storage)) {
      int number = 0;
      do {
        number = commitUntilFull(session, number, value, out);
        out.println("full after " + number);
        out.println("still reads " + readWhileMerging(storage, engine));
      } while ("again".equals(in.readLine()));
      out.println("committed " + number);
    }
  }

  private static int commitUntilFull(
      StorageSession session, int from, String value, PrintStream out) throws StorageException {
    // Bounded: a guard that never refuses ends the process before.
    for (int number = from; number < 100_000; number++) {
      try {
        session.commit(put("n" + number % 5_000, value + number), SOON);
      } catch (UnavailableException e) {
        out.println("refused: " + e.getMessage());
        return number;
      } catch (CommitUnknownException e) {
        throw new UncheckedIOException(new IOException("unknown instead of refused", e));
      }
    }
    throw new IllegalStateException("never full");
  }
}
