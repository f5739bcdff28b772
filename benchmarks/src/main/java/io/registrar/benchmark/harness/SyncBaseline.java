package io.registrar.benchmark.harness;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The cheapest durable write: 1 KiB over blocks that exist, then {@code fdatasync}. */
public final class SyncBaseline implements AutoCloseable {
  private static final int FILE_BYTES = 4 << 20;
  private static final int PAGE_BYTES = 4096;
  private static final int TURN = 50;

  private final ByteBuffer block = ByteBuffer.allocateDirect(1024);
  private final FileChannel file;
  private long position;

  /** Something whose latency is measured. */
  @FunctionalInterface
  public interface Step {
    void run() throws Exception;
  }

  public SyncBaseline(Path directory) throws IOException {
    file = FileChannel.open(Files.createTempFile(directory, "sync", ""), StandardOpenOption.WRITE);
    // Page by page: larger writes leave larger units in the page cache, which sync more slowly.
    while (file.position() < FILE_BYTES) {
      file.write(ByteBuffer.allocate(PAGE_BYTES));
    }
    file.force(true);
  }

  /**
   * Reports the median microseconds of a write and of the bare sync. They take turns, because the
   * speed of a disk drifts.
   */
  public static void compare(Trial trial, WriteLoad load) throws Exception {
    Measurements steps = new Measurements();
    Measurements syncs = new Measurements();
    try (SyncBaseline bare = new SyncBaseline(trial.directory())) {
      long start = System.nanoTime();
      do {
        turn(bare::sync, syncs);
        turn(load::writeOne, steps);
      } while (Measurements.secondsSince(start) < trial.options().seconds);
    }
    trial.report("latency", steps.median());
    trial.report("sync", syncs.median());
  }

  private void sync() throws IOException {
    position = position + block.capacity() > FILE_BYTES ? 0 : position;
    position += file.write(block.clear(), position);
    file.force(false);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }

  private static void turn(Step step, Measurements micros) throws Exception {
    for (int i = 0; i < TURN; i++) {
      long start = System.nanoTime();
      step.run();
      micros.add(Measurements.secondsSince(start) * 1e6);
    }
  }
}
