package io.registrar.leveldb;

import io.registrar.internal.SyncedFiles;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.iq80.leveldb.impl.Filename;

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

  /** Makes a manifest the one in use. */
  public static boolean setCurrentFile(File directory, long manifest) throws IOException {
    setCurrent(directory.toPath(), manifest);
    return true;
  }

  static void setCurrent(Path directory, long manifest) throws IOException {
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

  public static Filename.FileInfo parseFileName(File file) {
    return Filename.parseFileName(file);
  }

  public static List<File> listFiles(File directory) {
    return Filename.listFiles(directory);
  }
}
