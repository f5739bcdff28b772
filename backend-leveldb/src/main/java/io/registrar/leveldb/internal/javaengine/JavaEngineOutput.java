package io.registrar.leveldb.internal.javaengine;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/**
 * A table, log or manifest that the port writes, and syncs before it counts on the bytes. They are
 * collected until then, which saves most system calls. One thread at a time uses it.
 */
final class JavaEngineOutput extends JavaEngineChannel {
  private final OutputStream out;
  private final Sync sync;
  private final ByteBuffer pending = ByteBuffer.allocate(64 << 10);
  private long position;

  interface Sync {
    void force(boolean metadata) throws IOException;
  }

  JavaEngineOutput(File file, OutputStream out, Sync sync) {
    super(file, out);
    this.out = out;
    this.sync = sync;
  }

  @Override
  public int write(ByteBuffer from) throws IOException {
    int total = from.remaining();
    while (from.hasRemaining()) {
      if (!pending.hasRemaining()) {
        call(this::flush);
      }
      int bytes = Math.min(from.remaining(), pending.remaining());
      pending.put(from.slice(from.position(), bytes));
      from.position(from.position() + bytes);
    }
    position += total;
    return total;
  }

  @Override
  public long write(ByteBuffer[] from, int first, int count) throws IOException {
    long total = 0;
    for (int i = first; i < first + count; i++) {
      total += write(from[i]);
    }
    return total;
  }

  private long flush() throws IOException {
    int bytes = pending.position();
    pending.clear(); // first, because a failed write may have stored a part, and is never repeated
    if (bytes > 0) {
      out.write(pending.array(), 0, bytes);
    }
    return bytes;
  }

  @Override
  public void force(boolean metadata) throws IOException {
    call(this::flush);
    try {
      sync.force(metadata);
    } catch (IOException e) {
      IOException named = named(e);
      if (metadata) {
        throw named; // the port is closing the file, and that must go on
      }
      throw new UncheckedIOException(named.getMessage(), named);
    }
  }

  @Override
  public long position() {
    return position;
  }
}
