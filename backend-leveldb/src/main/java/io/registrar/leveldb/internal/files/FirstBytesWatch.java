package io.registrar.leveldb.internal.files;

import static java.nio.file.StandardOpenOption.READ;

import io.registrar.internal.base.backend.EmptiedFile;
import io.registrar.internal.base.disk.OpenedDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds a file of the Java engine that was emptied or overwritten in place. That engine only
 * appends, and uses no name twice, so a file's first bytes never change. The native engine fills
 * its files with zeros first, and cannot be watched in this way. Thread-safe.
 */
public final class FirstBytesWatch {
  private static final Logger LOG = LoggerFactory.getLogger(FirstBytesWatch.class);

  /** No lock file, because closing it would release the lock. */
  private static final Pattern WATCHED = Pattern.compile("\\d+\\.(log|sst)|MANIFEST-\\d+|CURRENT");

  /** The header of a log's record, whose last byte is never zero. */
  private static final int BYTES = 7;

  private static final Comparator<String> BY_NUMBER =
      Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

  private final Path directory;
  private final OpenedDirectory opened;
  private final Map<String, byte[]> seen = new ConcurrentHashMap<>();

  public FirstBytesWatch(Path directory, OpenedDirectory opened) {
    this.directory = directory;
    this.opened = opened;
  }

  /**
   * The lost contents of a file. May block on the disk.
   *
   * @param logIsWritten whether the newest log has had a record since before this call
   */
  public Optional<Path> emptied(BooleanSupplier logIsWritten) {
    try {
      List<String> names =
          opened.files().names().stream().filter(WATCHED.asMatchPredicate()).toList();
      seen.keySet().retainAll(Set.copyOf(names));
      // An older log may be an empty one that the engine has failed to delete.
      String newestLog = names.stream().filter(it -> it.endsWith(".log")).max(BY_NUMBER).orElse("");
      return names.stream()
          .filter(name -> hasChanged(name, newestLog, logIsWritten))
          .findFirst()
          .map(name -> EmptiedFile.contentsOf(directory.resolve(name)));
    } catch (IOException e) {
      LOG.debug("{} cannot be listed, which proves nothing", directory, e);
      return Optional.empty();
    }
  }

  private boolean hasChanged(String name, String newestLog, BooleanSupplier logIsWritten) {
    byte[] before = seen.get(name); // first, because another check may see more meanwhile
    byte[] now;
    try (InputStream in = Channels.newInputStream(opened.files().open(name, READ))) {
      now = in.readNBytes(BYTES);
    } catch (IOException e) {
      LOG.debug("{} cannot be read, which proves nothing", directory.resolve(name), e);
      return false;
    }
    if (before != null) {
      return !Arrays.equals(before, now);
    } else if (now.length < BYTES) {
      return name.equals(newestLog) && logIsWritten.getAsBoolean();
    }
    seen.put(name, now);
    return name.equals(newestLog) && now[BYTES - 1] == 0; // it has regrown with a hole
  }
}
