package io.registrar.leveldb.internal.javaengine;

import io.registrar.internal.base.disk.SyncedFiles;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.iq80.leveldb.impl.Filename;
import org.jspecify.annotations.Nullable;

/**
 * [Internal] Names LevelDB's files as the native library does, which {@link Filename} does not: it
 * writes numbers in the digits of the default locale. {@link JavaEngineLoader} makes the Java port
 * call this class instead, so it has all the methods that the port calls.
 *
 * @hidden
 */
public final class JavaEngineFileNames {
  private JavaEngineFileNames() {}

  public static String logFileName(long number) {
    return numbered("%06d.log", number);
  }

  public static String tableFileName(long number) {
    return numbered("%06d.sst", number);
  }

  public static String descriptorFileName(long number) {
    return numbered("MANIFEST-%06d", number);
  }

  private static String numbered(String form, long number) {
    return String.format(Locale.ROOT, form, number);
  }

  /** Fails unchecked, because the port answers an {@code IOException} by deleting a log. */
  public static boolean setCurrentFile(File directory, long manifest) {
    try {
      setCurrent(directory.toPath(), manifest);
      return true;
    } catch (IOException e) {
      throw new UncheckedIOException(
          new File(directory, currentFileName()) + " cannot be replaced: " + e, e);
    }
  }

  /** Makes a manifest the one in use. */
  public static void setCurrent(Path directory, long manifest) throws IOException {
    Path written = directory.resolve(numbered("%06d.dbtmp", manifest));
    String name = descriptorFileName(manifest) + "\n";
    Path current = directory.resolve(Filename.currentFileName());
    SyncedFiles.replace(current, written, StandardCharsets.US_ASCII.encode(name));
  }

  public static String currentFileName() {
    return Filename.currentFileName();
  }

  public static String lockFileName() {
    return Filename.lockFileName();
  }

  /** Null for a file that is not LevelDB's, such as {@code repair.log}. */
  public static Filename.@Nullable FileInfo parseFileName(File file) {
    try {
      return Filename.parseFileName(file);
    } catch (NumberFormatException notNumbered) {
      return null;
    }
  }

  /** Fails unchecked, because the port answers an {@code IOException} by deleting tables. */
  public static List<File> listFiles(File directory) {
    try (Stream<Path> files = Files.list(directory.toPath())) {
      return files.map(Path::toFile).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
