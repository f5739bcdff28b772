package io.registrar.internal.base.path;

import io.registrar.internal.base.disk.NamedFiles;
import io.registrar.spi.OptionSpelling;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.slf4j.LoggerFactory;

/**
 * Keeps a second, empty registry out of a {@link GarbledDirectory}. Each check passes a path
 * outside it, and throws {@link IllegalArgumentException} for one inside it. What an earlier
 * release has put there stays in use, with a warning. The checks of a work directory and a store
 * also refuse {@link OddPaths}.
 */
public final class GarbledPaths {
  private static final Optional<GarbledDirectory> GARBLED = GarbledDirectory.ofThisProcess();

  /** Other files prove nothing: the application may have written them a moment ago. */
  private static final String OF_A_REGISTRY = "{*.witness,replicated_log,registry.leveldb}";

  private static final AtomicBoolean WARNED = new AtomicBoolean();

  private GarbledPaths() {}

  /** Whether the path leads into the garbled directory; {@code -} names no file. */
  public static boolean isGarbled(Path path) {
    return !path.equals(NamedFiles.STANDARD)
        && GARBLED.filter(garbled -> garbled.contains(path)).isPresent();
  }

  /** Refuses a work directory that has no registry yet, unless its storage keeps nothing. */
  public static void checkWorkDirectory(Path work, String storage, OptionSpelling spelling) {
    if (!storage.equals("in_memory")) {
      OddPaths.check(work, spelling.of("work_dir"));
      check(work, garbled -> has(work, OF_A_REGISTRY));
    }
  }

  /** Refuses a new store, unless it is in a work directory in use, as after a move. */
  public static void checkStore(Path store) {
    OddPaths.check(store);
    check(store, garbled -> has(store, "*") || isBelowWitness(store, garbled));
  }

  /**
   * Refuses any other path, unless the garbled directory exists. The path itself need not: a master
   * that has never led has no backups yet, and must still start.
   */
  public static void check(Path path) {
    check(path, garbled -> Files.exists(garbled.top()));
  }

  private static void check(Path path, Predicate<GarbledDirectory> inUse) {
    if (!isGarbled(path)) {
      return;
    }
    GarbledDirectory garbled = GARBLED.orElseThrow();
    String encoding = System.getProperty("sun.jnu.encoding", "");
    String cause =
        "the current directory's name has characters that the locale's file name encoding cannot"
            + " represent ("
            + encoding
            + ")";
    String remedy =
        encoding.toUpperCase(Locale.ROOT).startsWith("UTF")
            ? "rename the current directory, or set LC_ALL to the locale in which it was named"
            : "set LC_ALL=C.UTF-8";
    if (!inUse.test(garbled)) {
      throw new IllegalArgumentException(
          cause
              + ", so Java would use another directory for "
              + path.toAbsolutePath()
              + "; "
              + remedy);
    }
    if (!WARNED.getAndSet(true)) { // one start passes several checks
      LoggerFactory.getLogger(GarbledPaths.class)
          .warn(
              "{}, so Java uses another directory for {}. A start with the right locale will not"
                  + " find what is in {}: stop this program, move those files to the real directory"
                  + " unless that has a registry too, and then {}",
              cause,
              path.toAbsolutePath(),
              garbled.top(),
              remedy);
    }
  }

  private static boolean isBelowWitness(Path path, GarbledDirectory garbled) {
    Path parent = path.toAbsolutePath().normalize().getParent();
    return parent != null
        && garbled.contains(parent)
        && (has(parent, "*.witness") || isBelowWitness(parent, garbled));
  }

  private static boolean has(Path directory, String glob) {
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, glob)) {
      return entries.iterator().hasNext();
    } catch (IOException e) {
      return false; // missing, or of no use to this process
    }
  }
}
