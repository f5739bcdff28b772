package io.registrar.cli;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/** Standard output that knows why it has failed, which {@code System.out} forgets. */
final class StandardOutput extends PrintWriter {
  private final Bytes bytes;

  private static final class Bytes extends FileOutputStream {
    private volatile boolean brokenPipe;

    Bytes() {
      super(FileDescriptor.out);
    }

    @Override
    public void write(byte[] text, int from, int length) throws IOException {
      try {
        super.write(text, from, length);
      } catch (IOException e) {
        brokenPipe = "Broken pipe".equals(e.getMessage()); // Java gives no error number
        throw e;
      }
    }
  }

  StandardOutput() {
    this(new Bytes());
  }

  private StandardOutput(Bytes bytes) {
    super(bytes, true, StandardCharsets.UTF_8);
    this.bytes = bytes;
  }

  boolean readerHasGone() {
    return bytes.brokenPipe;
  }
}
