package io.registrar.leveldb.internal.javaengine;

import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/**
 * [Internal] A table's file, each block of which is verified as it is read. Thread-safe.
 *
 * @hidden
 */
public final class JavaEngineTableFile extends JavaEngineChannel {
  /** The kind of compression, and the checksum. */
  private static final int TRAILER = 5;

  private final RandomAccessFile input;
  private final JavaEngineCompactions database;
  private final long size;

  private JavaEngineTableFile(File file, RandomAccessFile input, JavaEngineCompactions database)
      throws IOException {
    super(file, input);
    this.input = input;
    this.database = database;
    this.size = call(input::length);
  }

  public static JavaEngineTableFile open(File file, JavaEngineCompactions database)
      throws IOException {
    RandomAccessFile input = new RandomAccessFile(file, "r");
    try {
      JavaEngineOpening.note(input);
      return new JavaEngineTableFile(file, input, database);
    } catch (IOException e) {
      JavaEngineFiles.close(List.of(input), e);
      throw e;
    }
  }

  @Override
  public long size() {
    return size;
  }

  /** An array that begins with the block's bytes. */
  public byte[] block(long at, int length) throws IOException {
    byte[] block = bytes(at, length < 0 ? -1 : length + TRAILER);
    JavaEngineChecksum sum = new JavaEngineChecksum();
    sum.update(block, 0, length + 1);
    int stored = ByteBuffer.wrap(block).order(ByteOrder.LITTLE_ENDIAN).getInt(length + 1);
    if (sum.getMaskedValue() != stored) {
      throw damaged("the block at byte " + at + " does not match its checksum");
    }
    return block;
  }

  /** Unverified bytes. */
  public synchronized byte[] bytes(long at, int length) throws IOException {
    if (at < 0 || length < 0 || length > size - at) {
      throw damaged("it names bytes beyond its end");
    }
    byte[] bytes = new byte[length];
    try {
      input.seek(at);
      input.readFully(bytes);
    } catch (EOFException e) {
      throw damaged("it has become shorter");
    } catch (IOException e) {
      throw named(e);
    }
    return bytes;
  }

  /** Tells the database, and returns what to throw. */
  public IOException damaged(String how) {
    database.noteDamage(file);
    return new IOException(file + " is damaged: " + how);
  }
}
