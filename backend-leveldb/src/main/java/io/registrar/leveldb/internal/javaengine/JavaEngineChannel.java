package io.registrar.leveldb.internal.javaengine;

import io.registrar.internal.base.message.Causes;
import java.io.Closeable;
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
 * manifest may name already. Each subclass supports only the calls that the port makes on it.
 *
 * <p>They read and write through {@code java.io}. An interrupt of any caller would close a real
 * channel for all threads, and a real channel copies a large value into direct memory, of which a
 * container may have little.
 */
abstract class JavaEngineChannel extends FileChannel {
  final File file;
  private final Closeable plain;

  interface Call {
    long run() throws IOException;
  }

  JavaEngineChannel(File file, Closeable plain) {
    this.file = file;
    this.plain = plain;
  }

  final long call(Call call) throws IOException {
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

  final IOException named(IOException e) {
    return new IOException(file + ": " + Causes.message(e), e);
  }

  @Override
  protected final void implCloseChannel() throws IOException {
    try {
      plain.close();
    } catch (IOException e) {
      throw named(e);
    }
  }

  @Override
  public int read(ByteBuffer into) throws IOException {
    throw new UnsupportedOperationException();
  }

  @Override
  public int read(ByteBuffer into, long at) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long read(ByteBuffer[] into, int first, int count) {
    throw new UnsupportedOperationException();
  }

  @Override
  public int write(ByteBuffer from) throws IOException {
    throw new UnsupportedOperationException();
  }

  @Override
  public long write(ByteBuffer[] from, int first, int count) throws IOException {
    throw new UnsupportedOperationException();
  }

  @Override
  public int write(ByteBuffer from, long at) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void force(boolean metadata) throws IOException {
    throw new UnsupportedOperationException();
  }

  @Override
  public long position() {
    throw new UnsupportedOperationException();
  }

  @Override
  public FileChannel position(long at) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long size() {
    throw new UnsupportedOperationException();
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
