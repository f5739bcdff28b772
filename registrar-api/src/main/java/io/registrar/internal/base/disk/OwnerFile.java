package io.registrar.internal.base.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A lock file that guards the files next to it and names its holder. The lock is exclusive across
 * all processes; the operating system releases it when the process dies.
 *
 * <p>On POSIX, a process that closes any descriptor of a file loses its locks on it. Within a
 * process, a file that is held must therefore not even be opened: not by a second holder, whichever
 * class loader it comes from, and not to read it either.
 */
public final class OwnerFile implements AutoCloseable {
  /**
   * Far beyond the text, so the text stays readable under mandatory locking. A whole-file lock
   * still conflicts with a lock on this byte.
   */
  private static final long LOCKED_BYTE = Long.MAX_VALUE - 1;

  /** Prefix of the system properties that track held locks across all class loaders. */
  private static final String HELD = "io.registrar.disk.held:";

  /** Descriptors kept open because closing them would release another holder's lock. */
  private static final Set<FileChannel> NEVER_CLOSED = ConcurrentHashMap.newKeySet();

  private static final int LONGEST_TEXT = 1024;

  private final String mark;
  private final @Nullable FileChannel channel;
  private boolean open = true;

  private OwnerFile(String mark, @Nullable FileChannel channel) {
    this.mark = mark;
    this.channel = channel;
  }

  /**
   * Locks a file exclusively, creating it if missing. Does not wait.
   *
   * @param file in an existing directory; overwritten
   * @param owner a one-line description of this holder
   * @throws HeldException if this or another process has it
   * @throws IOException if it cannot be opened, locked or written
   */
  public static OwnerFile take(Path file, String owner) throws IOException {
    return claim(
        file,
        () -> {
          FileChannel channel =
              lock(
                  file,
                  false,
                  StandardOpenOption.CREATE,
                  StandardOpenOption.READ,
                  StandardOpenOption.WRITE);
          try {
            channel.truncate(0);
            channel.write(ByteBuffer.wrap(owner.getBytes(StandardCharsets.UTF_8)), 0);
            return channel;
          } catch (IOException e) {
            channel.close();
            throw FileErrors.named(file, e);
          } catch (RuntimeException e) {
            channel.close();
            throw e;
          }
        });
  }

  /**
   * Takes a shared lock without writing; other processes may share it. A missing file is not
   * created, and is then locked only within this process.
   *
   * @throws HeldException if this or another process has it
   */
  public static OwnerFile look(Path file) throws IOException {
    return claim(
        file, () -> Presence.exists(file) ? lock(file, true, StandardOpenOption.READ) : null);
  }

  private interface Locking {
    @Nullable FileChannel run() throws IOException;
  }

  private static OwnerFile claim(Path file, Locking locking) throws IOException {
    Path directory = file.toAbsolutePath().getParent();
    if (directory == null) {
      throw new IOException(file + " is not a file");
    }
    String mark = HELD + directory.toRealPath().resolve(file.getFileName());
    if (System.getProperties().putIfAbsent(mark, "") != null) {
      throw HeldException.here(file);
    }
    boolean held = false;
    try {
      OwnerFile owned = new OwnerFile(mark, locking.run());
      held = true;
      return owned;
    } finally {
      if (!held) {
        System.clearProperty(mark);
      }
    }
  }

  private static FileChannel lock(Path file, boolean shared, StandardOpenOption... options)
      throws IOException {
    FileChannel channel = FileChannel.open(file, options);
    try {
      @Nullable FileLock lock = channel.tryLock(LOCKED_BYTE, 1, shared);
      if (lock == null) {
        throw HeldException.elsewhere(file, text(channel));
      }
      return channel;
    } catch (OverlappingFileLockException e) {
      // Locked in this process by other means, such as an older release in its own class loader.
      NEVER_CLOSED.add(channel);
      throw HeldException.here(file);
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  private static String text(FileChannel channel) {
    ByteBuffer text = ByteBuffer.allocate(LONGEST_TEXT);
    try {
      channel.read(text, 0);
    } catch (IOException e) {
      return ""; // Windows forbids reading a locked file; the holder's name is optional.
    }
    String whole = new String(text.array(), 0, text.position(), StandardCharsets.UTF_8).strip();
    return whole.replaceFirst("\\ntoken \\w+$", ""); // only a LockWatch needs the token
  }

  /**
   * Releases the lock and leaves the file in place. Idempotent.
   *
   * @throws IOException if it did not close cleanly; the lock then ends with this process
   */
  @Override
  public synchronized void close() throws IOException {
    if (!open) {
      return;
    }
    open = false;
    try {
      if (channel != null) {
        channel.close();
      }
    } finally {
      System.clearProperty(mark);
    }
  }
}
