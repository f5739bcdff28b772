package io.registrar.internal.base.disk;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A directory that this process has opened, and whether a mount, an unmount, a changed link or a
 * copy has put another at its path. Thread-safe; any call may block on the disk.
 *
 * <p>It takes two signs to call a directory another, because overlay, FUSE and CIFS can renumber
 * one. The first is that the path has a new file key. The second is one of these:
 *
 * <ul>
 *   <li>A file that is created through the descriptor does not appear at the path.
 *   <li>The opened directory is deleted, and the one at the path has files that are not new.
 *   <li>The descriptor fails, as that of a failed file system does. A new key above the path then
 *       counts too.
 *   <li>Where there is no descriptor, the time of creation differs too.
 * </ul>
 *
 * <p>The protection has these limits:
 *
 * <ul>
 *   <li>Only Linux with glibc gives a descriptor. On Alpine 3.19 and later, which has musl, and on
 *       other systems, the path is checked before each change, and a change in between is missed.
 *       An unmount is then reported as deleted files, and the witness can land on the bare mount
 *       point.
 *   <li>Windows, Alpine 3.19 and some file systems give no time of creation either. There only
 *       {@link LockWatch} stops the writing, and only if the other directory has a lock file.
 *   <li>A new, empty directory in place of a deleted one is not another. Nor is one into which
 *       files were unpacked or copied.
 *   <li>A {@code RegistryReader}, which has no elector, writes its witness by its path.
 * </ul>
 *
 * <p>Nothing here opens a file that exists, because closing it would release this process's lock.
 */
public final class OpenedDirectory implements Closeable {
  private final Path path;
  private final Predicate<String> isOwnName;

  /** A little early, because file systems round times down. */
  private final FileTime openedAt = FileTime.from(Instant.now().minusSeconds(2));

  /** The keys of the directories above, as they were at the opening, from the nearest upwards. */
  private final Map<Path, Optional<Object>> above = new LinkedHashMap<>();

  /** A test lets it fail. */
  volatile DirectoryHandle handle;

  /** What the path showed when it last led to the opened directory. A test renumbers it. */
  volatile BasicFileAttributes own;

  /** The key of the directory that was last found to be another. Guarded by this. */
  private @Nullable Object foreignKey;

  private volatile Optional<Path> lastFound = Optional.empty();
  private volatile boolean closed;

  /**
   * @param isOwnName whether a file of this name marks a directory as one that has been in use. The
   *     caller itself must not create such a file, except after {@link #reopenIfMadeAnew}
   */
  public OpenedDirectory(Path directory, Predicate<String> isOwnName) throws IOException {
    this.path = directory.toAbsolutePath();
    this.isOwnName = isOwnName;
    for (Path up = path.getParent(); up != null; up = up.getParent()) {
      above.put(up, keyOf(up));
    }
    handle = DirectoryHandle.hold(path);
    try {
      own = handle.attributes(".");
    } catch (IOException e) {
      handle.close();
      throw e;
    }
  }

  /** What a refusal and a master's health say about the result of {@link #another}. */
  public static String describe(Path another) {
    return "another directory is now at "
        + another
        + ", in place of the one that was opened there; change nothing in it, and see 'Another"
        + " directory' in docs/disasters.md";
  }

  /**
   * The files of the opened directory.
   *
   * @throws IOException if they could only be reached by a path that leads to another directory
   */
  public DirectoryHandle files() throws IOException {
    DirectoryHandle now = closed ? DirectoryHandle.byPath(path) : handle;
    if (!now.hasDescriptor()) {
      requireAtItsPath();
    }
    return now;
  }

  private void requireAtItsPath() throws IOException {
    Optional<Path> another = another();
    if (another.isPresent()) {
      throw new IOException(describe(another.get()));
    }
  }

  /**
   * The outermost directory of the path that is another one now; empty if none is known to be. It
   * costs one {@code stat} while all is well. After {@link #close}, only a known key changes it.
   */
  public Optional<Path> another() {
    try {
      Optional<BasicFileAttributes> there = attributesOf(path);
      boolean same = there.filter(it -> Objects.equals(it.fileKey(), own.fileKey())).isPresent();
      lastFound = same ? Optional.empty() : examine();
    } catch (AccessDeniedException e) {
      lastFound = outermostChange().or(() -> lastFound);
    } catch (IOException e) {
      return lastFound; // a path that cannot be examined proves nothing
    }
    return lastFound;
  }

  /** Goes on in a new directory that stands in place of a deleted one, and is not another. */
  public void reopenIfMadeAnew() throws IOException {
    if (hasNewKey()) {
      synchronized (this) {
        if (!closed && another().isEmpty() && hasNewKey()) { // the check accepts a renumbering
          reopen();
        }
      }
    }
  }

  private boolean hasNewKey() {
    return keyOf(path).filter(key -> !key.equals(own.fileKey())).isPresent();
  }

  /** Puts a new directory at the path. */
  public interface Replacement {
    void make() throws IOException;
  }

  /** Replaces the directory on purpose, so that no check takes the new one for another. */
  public synchronized void reopenAfter(Replacement replacement) throws IOException {
    requireAtItsPath();
    replacement.make();
    reopen();
  }

  private void reopen() throws IOException {
    DirectoryHandle former = handle;
    handle = DirectoryHandle.hold(path);
    former.close();
    own = handle.attributes(".");
  }

  private synchronized Optional<Path> examine() throws IOException {
    Optional<BasicFileAttributes> there = attributesOf(path);
    if (closed) {
      return lastFound;
    }
    if (handle.hasFailed()) {
      return outermostChange().or(() -> Optional.of(path).filter(it -> hasNewKey()));
    }
    if (there.isEmpty()) { // moved or deleted, unless a directory above it is another
      boolean exists = handle.hasDescriptor() && hasEntries();
      return exists ? outermostChange() : Optional.empty();
    }
    Object key = there.get().fileKey();
    boolean known = key != null && key.equals(foreignKey) && hasEntries();
    if (known || (key != null && !key.equals(own.fileKey()) && hasSecondSign(there.get()))) {
      foreignKey = key;
      return outermostChange().or(() -> Optional.of(path));
    }
    return Optional.empty();
  }

  private boolean hasEntries() throws IOException {
    try {
      return !handle.names().isEmpty();
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  private boolean hasSecondSign(BasicFileAttributes there) throws IOException {
    if (!handle.hasDescriptor()) {
      // Where the time of creation is unknown, Java gives that of the last change.
      return !there.creationTime().equals(own.creationTime())
          && !there.creationTime().equals(there.lastModifiedTime())
          && wasInUse();
    }
    String probe = ".probe-" + Long.toHexString(ThreadLocalRandom.current().nextLong()) + ".new";
    try {
      handle.open(probe, CREATE_NEW, WRITE).close();
    } catch (NoSuchFileException deleted) {
      return wasInUse();
    } catch (FileSystemException fullOrReadOnly) {
      BasicFileAttributes held = handle.attributes(".");
      BasicFileAttributes now = Files.readAttributes(path, BasicFileAttributes.class);
      return !Objects.equals(held.fileKey(), now.fileKey())
          && !held.lastModifiedTime().equals(now.lastModifiedTime());
    }
    try {
      boolean appears = DirectoryHandle.byPath(path).has(probe);
      if (appears) {
        own = there; // renumbered
      }
      return !appears;
    } catch (AccessDeniedException e) {
      return true; // whereas the opened one was just written
    } finally {
      handle.delete(probe);
    }
  }

  /** A directory that was made anew has only what its neighbours have written since. */
  private boolean wasInUse() throws IOException {
    DirectoryHandle there = DirectoryHandle.byPath(path);
    for (String name : there.names()) {
      BasicFileAttributes file = there.attributes(name);
      if (file.isRegularFile()
          && (isOwnName.test(name) || file.lastModifiedTime().compareTo(openedAt) < 0)) {
        return true;
      }
    }
    return false;
  }

  private Optional<Path> outermostChange() {
    Optional<Path> outermost = Optional.empty();
    for (Map.Entry<Path, Optional<Object>> was : above.entrySet()) {
      Optional<Object> now = keyOf(was.getKey());
      if (now.isPresent() && was.getValue().isPresent() && !now.equals(was.getValue())) {
        outermost = Optional.of(was.getKey());
      }
    }
    return outermost;
  }

  private static Optional<Object> keyOf(Path directory) {
    try {
      return attributesOf(directory).map(BasicFileAttributes::fileKey);
    } catch (IOException | SecurityException e) {
      return Optional.empty(); // as on a file system without keys
    }
  }

  private static Optional<BasicFileAttributes> attributesOf(Path directory) throws IOException {
    try {
      return Optional.of(Files.readAttributes(directory, BasicFileAttributes.class))
          .filter(BasicFileAttributes::isDirectory);
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  /** Releases the descriptor. Idempotent. */
  @Override
  public synchronized void close() throws IOException {
    closed = true;
    handle.close();
  }
}
