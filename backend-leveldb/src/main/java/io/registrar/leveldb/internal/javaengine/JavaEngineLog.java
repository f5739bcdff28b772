package io.registrar.leveldb.internal.javaengine;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * The file of a log, which the callers of a write fill and sync. It ignores their interrupts.
 *
 * <p>During a run of small writes, it lays zeros ahead of them. A sync that does not grow the file
 * needs no commit of the file system's journal. Both engines' stores may end in such zeros.
 */
final class JavaEngineLog extends OutputStream {
  private static final int SMALL_BYTES = 32 << 10;
  private static final byte[] ZEROS = new byte[256 << 10];

  private final RandomAccessFile file;

  /**
   * Syncs on the caller's thread, but is no interruptible channel. {@code FileDescriptor.sync}
   * would not flush the disk's cache on macOS.
   */
  private final AsynchronousFileChannel syncs;

  private long written;
  private long prepared;

  /** False at first, so that the file's first bytes never change. */
  private boolean lastWasSmall;

  JavaEngineLog(File path) throws IOException {
    syncs = AsynchronousFileChannel.open(path.toPath(), StandardOpenOption.WRITE);
    try {
      file = new RandomAccessFile(path, "rw");
    } catch (IOException e) {
      JavaEngineFiles.close(List.of(syncs), e);
      throw e;
    }
  }

  @Override
  public void write(int oneByte) throws IOException {
    write(new byte[] {(byte) oneByte}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    file.write(bytes, from, length);
    written += length;
    boolean small = length < SMALL_BYTES;
    if (small && lastWasSmall && written >= prepared) {
      prepared = written + ZEROS.length;
      file.write(ZEROS);
      file.seek(written);
    }
    lastWasSmall = small;
  }

  void force(boolean metadata) throws IOException {
    syncs.force(metadata);
  }

  @Override
  public void close() throws IOException {
    try (syncs;
        file) {
      if (prepared > written) {
        prepared = written;
        file.setLength(written);
      }
    }
  }
}
