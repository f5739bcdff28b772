package io.registrar.leveldb.internal.files;

import io.registrar.disk.DurableNames;
import io.registrar.internal.base.disk.Denials;
import io.registrar.internal.base.disk.Presence;
import io.registrar.internal.base.disk.SyncedFiles;
import io.registrar.leveldb.internal.javaengine.JavaEngineFileNames;
import io.registrar.spi.IncompatibleException;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renames the files that release 0.1 wrote with the Java port in a locale with non-ASCII digits.
 * After a crash at any step, the next open resumes the renaming.
 */
public final class LocalizedFileNames {
  private static final Logger LOG = LoggerFactory.getLogger(LocalizedFileNames.class);
  private static final Pattern NAME =
      Pattern.compile("(MANIFEST-)?([\\p{Nd}&&\\P{ASCII}]{6,18})(\\.log|\\.sst|\\.dbtmp)?");

  private LocalizedFileNames() {}

  /**
   * Renames the affected files. The caller must hold the directory's lock.
   *
   * @throws IncompatibleException if a target name already exists
   */
  public static void rename(Path directory) throws IOException, IncompatibleException {
    Map<Path, Matcher> files = new TreeMap<>();
    for (Path file : StoreFiles.list(directory)) {
      Matcher name = NAME.matcher(nameOf(file));
      if (name.matches()) {
        files.put(file, name);
      }
    }
    if (files.isEmpty()) {
      return;
    }
    for (Map.Entry<Path, Matcher> file : files.entrySet()) {
      long number = Long.parseLong(file.getValue().group(2));
      String kind = String.valueOf(file.getValue().group(3));
      if (kind.equals(".log")) {
        move(file.getKey(), directory.resolve(JavaEngineFileNames.logFileName(number)));
      } else if (kind.equals(".sst")) {
        move(file.getKey(), directory.resolve(JavaEngineFileNames.tableFileName(number)));
      }
    }
    renameManifest(directory, files);
    for (Path file : files.keySet()) {
      Denials.RETRY.deleteIfExists(file); // unused manifests and temporary files
    }
    DurableNames.sync(directory);
    LOG.info("renamed the files in {} from localized to ASCII digits", directory);
  }

  private static void move(Path file, Path name) throws IOException, IncompatibleException {
    if (Presence.exists(name)) {
      throw new IncompatibleException(
          file
              + " and "
              + name
              + " both exist, and one of them belongs to another store: nothing was changed in"
              + " either; keep a copy of the directory, and restore it from a backup");
    }
    Denials.RETRY.move(file, name);
  }

  /** The manifest that {@code CURRENT} names exists at every step, under one name or the other. */
  private static void renameManifest(Path directory, Map<Path, Matcher> files) throws IOException {
    Path current = directory.resolve(JavaEngineFileNames.currentFileName());
    String inUse = Presence.exists(current) ? Files.readString(current).strip() : "";
    for (Map.Entry<Path, Matcher> file : files.entrySet()) {
      if (file.getValue().group().equals(inUse)) {
        long number = Long.parseLong(file.getValue().group(2));
        Path copy = directory.resolve(JavaEngineFileNames.descriptorFileName(number));
        Files.copy(file.getKey(), copy, StandardCopyOption.REPLACE_EXISTING);
        SyncedFiles.sync(copy);
        DurableNames.sync(directory);
        JavaEngineFileNames.setCurrent(directory, number);
        DurableNames.sync(directory);
      }
    }
  }

  /** The file name decoded as UTF-8, even if the platform charset lacks its digits. */
  private static String nameOf(Path file) {
    String path = file.toUri().getRawPath();
    String name = path.substring(path.lastIndexOf('/') + 1);
    return URLDecoder.decode(name.replace("+", "%2B"), StandardCharsets.UTF_8);
  }
}
