package io.registrar.leveldb.internal.javaengine;

import io.registrar.internal.Causes;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;

/**
 * A file of the Java port, whose failures name it. Those of a log or a manifest are unchecked: the
 * port answers an {@code IOException} by skipping the rest of a log, or by deleting tables that the
 * manifest may name already. It supports only the calls that the port makes.
 */
final class JavaEngineChannel extends FileChannel {
  private final FileChannel plain;
  private final File file;

  private interface Call {
    long run() throws IOException;
  }

  JavaEngineChannel(FileChannel plain, File file) {
    this.plain = plain;
    this.file = file;
  }

  private long call(Call call) throws IOException {
    try {
      return call.run();
    } catch (IOException e) {
      IOException named = named(e);
      if (file.getName().endsWith(".sst")) {
        throw named; // the port closes the table, and passes it on
      }
      throw new UncheckedIOException(named.getMessage(), named);
    }
  }

  private IOException named(IOException e) {
    return new IOException(file + ": " + Causes.message(e), e);
  }

  @Override
  public int read(ByteBuffer into) throws IOException {
    return (int) call(() -> plain.read(into));
  }

  @Override
  public int read(ByteBuffer into, long at) throws IOException {
    return (int) call(() -> plain.read(into, at));
  }

  @Override
  public long read(ByteBuffer[] into, int first, int count) {
    throw new UnsupportedOperationException();
  }

  @Override
  public int write(ByteBuffer from) throws IOException {
    int total = from.remaining();
    while (from.hasRemaining()) {
      call(() -> plain.write(from));
    }
    return total;
  }

  /** Writes all of it, because the port does not expect a short write. */
  @Override
  public long write(ByteBuffer[] from, int first, int count) throws IOException {
    long total = 0;
    for (int i = first; i < first + count; i++) {
      while (from[i].hasRemaining()) {
        total += call(() -> plain.write(from, first, count));
      }
    }
    return total;
  }

  @Override
  public int write(ByteBuffer from, long at) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void force(boolean metadata) throws IOException {
    try {
      plain.force(metadata);
    } catch (IOException e) {
      IOException named = named(e);
      if (metadata) {
        throw named; // the port is closing the file, and that must go on
      }
      throw new UncheckedIOException(named.getMessage(), named);
    }
  }

  @Override
  public long position() throws IOException {
    return call(plain::position);
  }

  @Override
  public FileChannel position(long at) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long size() throws IOException {
    return call(plain::size);
  }

  @Override
  protected void implCloseChannel() throws IOException {
    try {
      plain.close();
    } catch (IOException e) {
      throw named(e);
    }
  }

  @Override
  public FileChannel truncate(long size) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long transferTo(long at, long count, WritableByteChannel to) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long transferFrom(ReadableByteChannel from, long at, long count) {
    throw new UnsupportedOperationException();
  }

  @Override
  public MappedByteBuffer map(MapMode mode, long at, long size) {
    throw new UnsupportedOperationException();
  }

  @Override
  public FileLock lock(long at, long size, boolean shared) {
    throw new UnsupportedOperationException();
  }

  @Override
  public FileLock tryLock(long at, long size, boolean shared) {
    throw new UnsupportedOperationException();
  }
}
