package io.registrar.leveldb;

import java.io.Closeable;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import org.iq80.leveldb.DB;

/**
 * Closes the files that LevelDB's Java port has opened, if its constructor fails. The port itself
 * leaves them open, and with them its lock, which would refuse every later opening.
 *
 * <p>{@link JavaEngineLoader} makes the port use the nested classes in place of the JDK's. They are
 * public because the port calls them from its own packages.
 */
final class JavaEngineFiles {
  /**
   * The files that the port's constructor has opened so far on this thread, newest first. They are
   * closed in that order, so the lock file, which the port opens first, is released last.
   */
  private static final ThreadLocal<Deque<Closeable>> OPENED = new ThreadLocal<>();

  private JavaEngineFiles() {}

  static DB openOrRelease(Engines.Engine port, Path directory) throws IOException {
    Deque<Closeable> files = new ArrayDeque<>();
    OPENED.set(files);
    try {
      return port.open(directory);
    } catch (IOException | RuntimeException | Error failure) {
      for (Closeable file : files) {
        try {
          file.close();
        } catch (IOException e) {
          failure.addSuppressed(e);
        }
      }
      throw failure;
    } finally {
      OPENED.remove();
    }
  }

  private static void note(Closeable file) {
    Deque<Closeable> files = OPENED.get();
    if (files != null) {
      files.push(file);
    }
  }

  /** A table, log or manifest that the port reads. */
  public static final class Input extends FileInputStream {
    public Input(File file) throws FileNotFoundException {
      super(file);
      note(this);
    }
  }

  /** A table, log or manifest that the port writes. */
  public static final class Output extends FileOutputStream {
    public Output(File file) throws FileNotFoundException {
      super(file);
      note(this);
    }
  }

  /** The file that the port locks. */
  public static final class Lockable extends RandomAccessFile {
    public Lockable(File file, String mode) throws FileNotFoundException {
      super(file, mode);
      note(this);
    }
  }
}
