package io.registrar.leveldb.internal.javaengine;

import io.registrar.internal.base.disk.FileErrors;
import io.registrar.internal.base.disk.Presence;
import java.io.Closeable;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The files that LevelDB's Java port opens. {@link JavaEngineLoader} makes it use the nested
 * classes in place of the JDK's.
 */
final class JavaEngineFiles {
  /** The tables that the compaction on this thread has created. */
  private static final ThreadLocal<List<Closeable>> CREATED = new ThreadLocal<>();

  private JavaEngineFiles() {}

  /** Runs a compaction, and returns its output files. If it has failed, the last is still open. */
  static List<Closeable> createdBy(Runnable compaction) {
    List<Closeable> files = new ArrayList<>();
    CREATED.set(files);
    try {
      compaction.run();
      return files;
    } finally {
      CREATED.remove();
    }
  }

  static void close(Iterable<Closeable> files, Throwable failure) {
    for (Closeable file : files) {
      try {
        file.close();
      } catch (IOException e) {
        failure.addSuppressed(e);
      }
    }
  }

  /** The port founds a store whenever it does not see CURRENT, whatever its options say. */
  private static File unlessFoundingAgain(File file) throws FileNotFoundException {
    if (file.getName().equals("MANIFEST-000001")) {
      Path current = file.toPath().resolveSibling("CURRENT");
      boolean exists;
      try {
        exists = Presence.exists(current);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      if (exists) {
        throw new FileNotFoundException(current + " could not be examined");
      }
    }
    return file;
  }

  /** A log or manifest that the port reads. */
  public static final class Input extends FileInputStream {
    private final File file;

    public Input(File file) throws FileNotFoundException {
      super(file);
      this.file = file;
      JavaEngineOpening.note(this);
    }

    @Override
    public FileChannel getChannel() {
      return new JavaEngineChannel(file, this) {
        @Override
        public int read(ByteBuffer into) throws IOException {
          int at = into.arrayOffset() + into.position();
          int bytes = (int) call(() -> Input.this.read(into.array(), at, into.remaining()));
          into.position(into.position() + Math.max(0, bytes));
          return bytes;
        }
      };
    }
  }

  /** A table, log or manifest that the port writes. */
  public static final class Output extends FileOutputStream {
    private final FileChannel channel;

    public Output(File file) throws FileNotFoundException {
      super(unlessFoundingAgain(file));
      try {
        if (file.getName().endsWith(".log")) {
          super.close();
          JavaEngineLog log = new JavaEngineLog(file);
          channel = new JavaEngineOutput(file, log, log::force);
        } else { // only the engine's own threads sync it, which nobody interrupts
          channel = new JavaEngineOutput(file, this, super.getChannel()::force);
        }
      } catch (IOException e) {
        JavaEngineFiles.close(List.of(this), e);
        throw new UncheckedIOException(FileErrors.named(file.toPath(), e));
      }
      JavaEngineOpening.note(channel);
      Optional.ofNullable(CREATED.get()).ifPresent(files -> files.add(channel));
    }

    @Override
    public FileChannel getChannel() {
      return channel;
    }
  }

  /** The file that the port locks. */
  public static final class Lockable extends RandomAccessFile {
    public Lockable(File file, String mode) throws FileNotFoundException {
      super(file, mode);
      JavaEngineOpening.note(this);
    }
  }
}
