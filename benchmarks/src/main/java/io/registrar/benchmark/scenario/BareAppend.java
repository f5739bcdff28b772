package io.registrar.benchmark.scenario;

import io.registrar.benchmark.harness.Measurements;
import io.registrar.benchmark.harness.Trial;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * What the log's pre-filling buys: synced appends to a file with zeros ahead, and to one without.
 */
final class BareAppend {
  private static final int RECORD_BYTES = 325;
  private static final int AHEAD_BYTES = 1 << 20;
  private static final int TURNS = 15;

  private BareAppend() {}

  static void run(Trial trial) throws IOException {
    for (int records : List.of(1, 64)) {
      Measurements ratios = new Measurements();
      for (int turn = 0; turn < TURNS; turn++) {
        ratios.add(seconds(trial, 0, records) / seconds(trial, AHEAD_BYTES, records));
      }
      trial.report("cost" + records, ratios.median());
    }
  }

  /** The time includes writing and syncing the zeros. */
  private static double seconds(Trial trial, int zeroBytes, int records) throws IOException {
    ByteBuffer zeros = ByteBuffer.allocateDirect(zeroBytes);
    ByteBuffer batch = ByteBuffer.allocateDirect(records * RECORD_BYTES);
    try (FileChannel file =
        FileChannel.open(
            Files.createTempFile(trial.directory(), "append", ""), StandardOpenOption.WRITE)) {
      long start = System.nanoTime();
      file.write(zeros, 0);
      file.force(false);
      while (file.position() + batch.capacity() <= AHEAD_BYTES) {
        file.write(batch.clear());
        file.force(false);
      }
      return Measurements.secondsSince(start);
    }
  }
}
