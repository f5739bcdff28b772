package io.registrar.snapshot;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/** An input stream that copies everything it reads to an output stream. */
final class TeeInputStream extends FilterInputStream {
  private final OutputStream copy;
  private @Nullable IOException failure;

  TeeInputStream(InputStream in, OutputStream copy) {
    super(in);
    this.copy = copy;
  }

  @Override
  public int read() throws IOException {
    int read = super.read();
    if (read >= 0) {
      write(new byte[] {(byte) read}, 0, 1);
    }
    return read;
  }

  @Override
  public int read(byte[] into, int from, int most) throws IOException {
    int read = super.read(into, from, most);
    if (read > 0) {
      write(into, from, read);
    }
    return read;
  }

  private void write(byte[] bytes, int from, int count) throws IOException {
    try {
      copy.write(bytes, from, count);
    } catch (IOException e) {
      failure = e;
      throw e;
    }
  }

  /**
   * @throws IOException if it was the copy that failed, and not the stream
   */
  void requireWritten() throws IOException {
    if (failure != null) {
      throw failure;
    }
  }

  @Override
  public long skip(long bytes) {
    return 0; // skipped bytes would be missing from the copy
  }

  @Override
  public boolean markSupported() {
    return false;
  }
}
