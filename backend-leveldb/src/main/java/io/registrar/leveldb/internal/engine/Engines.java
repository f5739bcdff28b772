package io.registrar.leveldb.internal.engine;

import io.registrar.internal.base.message.Causes;
import io.registrar.leveldb.internal.javaengine.JavaEngineLoader;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.OptionSpelling;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.fusesource.leveldbjni.JniDBFactory;
import org.iq80.leveldb.CompressionType;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.Range;
import org.iq80.leveldb.ReadOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The builds of LevelDB that can open a store. */
public final class Engines {
  private static final Logger LOG = LoggerFactory.getLogger(Engines.class);

  /** Bytes of commits that LevelDB buffers in memory and in one log before it writes a table. */
  static final int WRITE_BUFFER_BYTES = 4 << 20;

  /** Opens or creates the database in a directory. Tests inject failures here. */
  @FunctionalInterface
  public interface Engine {
    /**
     * @throws IOException or a RuntimeException, whatever the build throws; the message is
     *     LevelDB's
     */
    DB open(Path directory) throws IOException;

    /**
     * Whether it is the native library. That deletes a log before the newest, with its writes,
     * after it failed to replay it. It also needs each table's {@code TablePadding}.
     */
    default boolean isNative() {
      return false;
    }
  }

  private record Native(JniDBFactory build) implements Engine {
    @Override
    public DB open(Path directory) throws IOException {
      return openNative(build, directory);
    }

    @Override
    public boolean isNative() {
      return true;
    }
  }

  private Engines() {}

  /**
   * Loads an engine, and touches no store.
   *
   * @throws IncompatibleException if it cannot be loaded in this program
   */
  public static Engine choose(EngineChoice choice, OptionSpelling spelling)
      throws IncompatibleException {
    String remedy = "); use " + spelling.of("leveldb_engine");
    if (choice == EngineChoice.NATIVE) {
      try {
        return new Native(NativeLibrary.load());
      } catch (LinkageError e) {
        String platform = System.getProperty("os.name") + " " + System.getProperty("os.arch");
        throw new IncompatibleException(
            "LevelDB's native library cannot be loaded on "
                + platform
                + " ("
                + Causes.describe(e)
                + remedy
                + "=java",
            e);
      }
    }
    try {
      JavaEngineLoader.load();
      return Engines::openJava;
    } catch (ReflectiveOperationException | LinkageError | SecurityException e) {
      throw new IncompatibleException(
          "LevelDB's Java engine cannot be loaded. It needs iq80's leveldb 0.12, Guava 20 or newer,"
              + " and the permission to create a class loader ("
              + e
              + remedy
              + "=native if you cannot provide them",
          e);
    }
  }

  /**
   * Has the Java port turn a store's logs into tables, and fails as {@link Engine#open} does.
   *
   * @return false if the port cannot be loaded
   */
  public static boolean replayLogs(Path directory) throws IOException {
    try {
      JavaEngineLoader.load();
      new GuardedDatabase(directory, openJava(directory)).close();
      return true;
    } catch (ReflectiveOperationException | LinkageError | SecurityException e) {
      LOG.warn(
          "LevelDB's Java port cannot be loaded ({}), so the native library replays the logs in"
              + " {}; a file error meanwhile could lose writes",
          Causes.describe(e),
          directory);
      return false;
    }
  }

  /**
   * Opens one database at a time, and makes the first use of calls that may later run concurrently.
   * The library resolves the fields of a Java class on first use, without a lock, and a race there
   * can crash the process.
   */
  private static synchronized DB openNative(JniDBFactory nativeBuild, Path directory)
      throws IOException {
    DB database = nativeBuild.open(directory.toFile(), options(directory));
    boolean ready = false;
    try {
      database.getApproximateSizes(new Range(new byte[0], new byte[0]));
      database.iterator(new ReadOptions()).close();
      ready = true;
      return database;
    } finally {
      if (!ready) {
        database.close();
      }
    }
  }

  private static DB openJava(Path directory) throws IOException {
    try {
      return JavaEngineLoader.open(options(directory), directory.toFile());
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private static Options options(Path directory) {
    // Uncompressed: records are small, and every byte on the disk can be checked without Snappy.
    return new Options()
        // An engine that fails to examine CURRENT would otherwise found a store over this one.
        .createIfMissing(Files.notExists(directory.resolve("CURRENT")))
        .paranoidChecks(true)
        .verifyChecksums(true)
        .compressionType(CompressionType.NONE)
        .writeBufferSize(WRITE_BUFFER_BYTES);
  }
}
