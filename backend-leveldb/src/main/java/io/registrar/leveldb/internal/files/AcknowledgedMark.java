package io.registrar.leveldb.internal.files;

import io.registrar.disk.DurableNames;
import io.registrar.internal.base.disk.FileErrors;
import io.registrar.internal.base.disk.Presence;
import io.registrar.internal.base.disk.SyncedFiles;
import io.registrar.spi.DamagedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.OptionalLong;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code ACKNOWLEDGED}: the sequence number up to which writes have been acknowledged. It
 * distinguishes an unacknowledged torn tail of the log from damage.
 *
 * <p>It is advanced before a write is acknowledged, and synced only on open and close: the
 * operating system keeps it when the process dies, and flushes it within its write-back time (about
 * 30 seconds on Linux). After a power loss it may thus be behind, never ahead.
 *
 * <p>Eight bytes, big-endian: the number in 48 bits, and 16 bits of its CRC-32C. One aligned store
 * updates it, so neither a killed process nor a lost sector leaves half of it. Not thread-safe:
 * only the writer uses it.
 */
public final class AcknowledgedMark implements AutoCloseable {
  public static final String FILE = "ACKNOWLEDGED";
  static final String UNFINISHED = FILE + ".new";
  private static final int SUM_BITS = 16;
  private static final long SUM_MASK = (1L << SUM_BITS) - 1;

  // Memory-mapped: write(2) would update the modification time, and so add the file to every file
  // system journal commit that LevelDB waits for.
  private @Nullable MappedByteBuffer file;

  private AcknowledgedMark(MappedByteBuffer file) {
    this.file = file;
  }

  /**
   * Reads the mark of a store.
   *
   * @return empty if the store has none: its creation was never finished
   * @throws DamagedException if the file is corrupt
   */
  public static OptionalLong read(Path directory) throws IOException, DamagedException {
    Path path = directory.resolve(FILE);
    if (!Presence.exists(path)) {
      return OptionalLong.empty();
    }
    byte[] found = StoreFiles.read(path);
    if (found.length == Long.BYTES) {
      long mark = ByteBuffer.wrap(found).getLong();
      long sequence = mark >>> SUM_BITS;
      if (mark == seal(sequence)) {
        return OptionalLong.of(sequence);
      }
    }
    throw new DamagedException(
        path
            + " is damaged: expected eight bytes holding a sequence number and its checksum;"
            + " restore the store from a backup, or move this file aside to accept what the"
            + " other files hold");
  }

  /** Opens or creates the mark, and syncs it with this number. */
  public static AcknowledgedMark create(Path directory, long sequence) throws IOException {
    Path path = directory.resolve(FILE);
    ByteBuffer mark = ByteBuffer.allocate(Long.BYTES).putLong(0, seal(sequence));
    if (!Presence.exists(path)) {
      // A crash must not leave an empty mark, which would read as damage.
      Path unfinished = directory.resolve(UNFINISHED);
      StoreFiles.change(unfinished, () -> SyncedFiles.replace(path, unfinished, mark.duplicate()));
      StoreFiles.change(directory, () -> DurableNames.sync(directory));
    }
    try (FileChannel channel =
        FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      // Written once before it is mapped, so that its block is allocated even if the disk is full.
      channel.write(mark, 0);
      channel.force(true);
      return new AcknowledgedMark(channel.map(FileChannel.MapMode.READ_WRITE, 0, Long.BYTES));
    } catch (IOException e) {
      throw FileErrors.named(path, e);
    }
  }

  /**
   * Advances the mark.
   *
   * @throws InternalError if the file's page is gone, for example truncated by another program
   */
  public void moveTo(long sequence) {
    MappedByteBuffer open = file;
    if (open == null) {
      throw new IllegalStateException("the mark was closed");
    }
    open.putLong(0, seal(sequence));
  }

  /** Syncs and unmaps the file. Idempotent. */
  @Override
  public void close() {
    MappedByteBuffer open = file;
    if (open != null) {
      file = null;
      try {
        open.force();
      } finally {
        BufferUnmapper.unmap(open);
      }
    }
  }

  private static long seal(long sequence) {
    CRC32C sum = new CRC32C();
    for (int shift = 0; shift < Long.SIZE - SUM_BITS; shift += Byte.SIZE) {
      sum.update((int) (sequence >>> shift));
    }
    return sequence << SUM_BITS | sum.getValue() & SUM_MASK;
  }
}
