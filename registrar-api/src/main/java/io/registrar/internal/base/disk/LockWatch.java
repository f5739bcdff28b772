package io.registrar.internal.base.disk;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that another process has taken a lock file that this one holds. The operating system
 * allows that once the file was deleted, or this process has closed any descriptor of it. The sign
 * is the text that each holder writes into the file. Thread-safe; any call may block on the disk.
 *
 * <p>A master looks before and after each write, and once a second. A file that is only missing
 * changes nothing, so a second process is missed if its lock file is deleted too within that
 * second. Storages that use only {@code ProcessLock} do not look.
 */
public final class LockWatch implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(LockWatch.class);

  /** A process id would not do, because in containers every master is process 1. */
  private static final String TOKEN = "token " + UUID.randomUUID().toString().substring(24);

  private static final int LONGEST_TEXT = 256;

  private record Version(@Nullable Object key, FileTime modified, long size) {}

  private final Path file;
  private final BooleanSupplier inAnotherDirectory;

  /**
   * One for each file that was read at the path, by its key. Closing one would release the lock, so
   * they are no channels, which an interrupt closes.
   */
  @GuardedBy("this")
  private final Map<@Nullable Object, RandomAccessFile> descriptors = new HashMap<>();

  @GuardedBy("this")
  private boolean closed;

  /** The last version of the file that named no other owner. */
  private volatile @Nullable Version harmless;

  private volatile Optional<String> taken = Optional.empty();

  /**
   * @param file just locked by this process, with a text from {@link #signed}
   * @param inAnotherDirectory whether the path leads to another directory than was opened, whose
   *     lock file says nothing about ours
   */
  public LockWatch(Path file, BooleanSupplier inAnotherDirectory) {
    this.file = file;
    this.inAnotherDirectory = inAnotherDirectory;
  }

  /** The text for a lock file: this one line, and a token that no other process has. */
  public static String signed(String owner) {
    return owner + "\n" + TOKEN + "\n";
  }

  /**
   * Why nothing more may be written; once present, it stays. It costs one {@code stat} while the
   * file is unchanged. A file that is missing, empty or unreadable proves nothing.
   */
  public Optional<String> taken() {
    if (taken.isEmpty()) {
      try {
        Version now = version();
        if (!now.equals(harmless)) {
          examine(now);
        }
      } catch (NoSuchFileException e) {
        return taken;
      } catch (IOException e) {
        LOG.debug("{} cannot be examined", file, e);
      }
    }
    return taken;
  }

  private Version version() throws IOException {
    BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
    return new Version(now.fileKey(), now.lastModifiedTime(), now.size());
  }

  private synchronized void examine(Version now) throws IOException {
    if (closed || inAnotherDirectory.getAsBoolean()) {
      return;
    }
    RandomAccessFile descriptor = descriptors.get(now.key());
    if (descriptor == null) {
      descriptor = new RandomAccessFile(file.toString(), "r");
      descriptors.put(now.key(), descriptor);
    }
    String text = text(descriptor);
    if (text.isEmpty() || text.contains(TOKEN)) {
      harmless = now;
    } else if (!inAnotherDirectory.getAsBoolean()) { // it may have been mounted meanwhile
      taken =
          Optional.of(
              "the lock file "
                  + file
                  + " now names another owner ("
                  + text
                  + "), so this process writes nothing more there; stop one of the two, and see"
                  + " 'A lock that was taken' in docs/disasters.md");
    }
  }

  private static String text(RandomAccessFile descriptor) throws IOException {
    byte[] text = new byte[LONGEST_TEXT];
    descriptor.seek(0);
    int length = Math.max(0, descriptor.read(text));
    return new String(text, 0, length, StandardCharsets.UTF_8).replaceAll("\\p{C}", " ").strip();
  }

  /** Call it just before the lock is released, because it may release the lock. Idempotent. */
  @Override
  public synchronized void close() throws IOException {
    closed = true;
    try {
      for (RandomAccessFile descriptor : descriptors.values()) {
        descriptor.close();
      }
    } finally {
      descriptors.clear();
    }
  }
}
