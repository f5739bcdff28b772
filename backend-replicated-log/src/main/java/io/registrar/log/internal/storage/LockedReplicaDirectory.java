package io.registrar.log.internal.storage;

import io.registrar.disk.DurableNames;
import io.registrar.internal.base.disk.Denials;
import io.registrar.internal.base.disk.DirectoryHandle;
import io.registrar.internal.base.disk.LockWatch;
import io.registrar.internal.base.disk.OpenedDirectory;
import io.registrar.internal.base.disk.OwnerOnly;
import io.registrar.internal.base.disk.Presence;
import io.registrar.log.internal.port.IncompatibleStoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A replica's directory in the file system:
 *
 * <pre>
 *   lock           held by the process that has it open
 *   current/       the segments in use
 *   set-aside-1/   what was set aside first, as it was
 * </pre>
 */
final class LockedReplicaDirectory implements ReplicaDirectory {
  private static final String CURRENT = "current";
  private static final String SET_ASIDE = "set-aside-";
  private static final Pattern ASIDE = Pattern.compile(SET_ASIDE + "([1-9][0-9]{0,8})");
  private static final List<String> HARMLESS = List.of(DirectoryLock.NAME, "lost+found");

  private final Path home;
  private final DirectoryLock lock;
  private final OpenedDirectory current;
  private final LockWatch lockWatch;

  private LockedReplicaDirectory(Path home, DirectoryLock lock) throws IOException {
    this.home = home;
    this.lock = lock;
    this.current = new OpenedDirectory(currentPath(home), name -> true);
    this.lockWatch = new LockWatch(home.resolve(DirectoryLock.NAME), () -> another().isPresent());
  }

  /** Locks a directory, creating it if necessary. */
  static LockedReplicaDirectory open(Path home) throws IOException {
    OwnerOnly.makeDirectory(home);
    refuseForeign(home);
    DirectoryLock lock = DirectoryLock.take(home);
    try {
      LocalizedSegments.restore(
          currentPath(home), lastSetAside(home).map(number -> home.resolve(SET_ASIDE + number)));
      makeCurrent(home);
      return new LockedReplicaDirectory(home, lock);
    } catch (IOException | RuntimeException e) {
      lock.close();
      throw e;
    }
  }

  private static void makeCurrent(Path home) throws IOException {
    if (!Presence.isDirectory(currentPath(home))) {
      Files.createDirectories(currentPath(home));
    }
    DurableNames.sync(home);
  }

  private static void refuseForeign(Path home) throws IOException {
    if (Presence.exists(home.resolve(CURRENT)) || lastSetAside(home).isPresent()) {
      return;
    }
    Optional<String> foreign = names(home).filter(name -> !HARMLESS.contains(name)).findFirst();
    if (foreign.isPresent()) {
      throw new IncompatibleStoreException(
          home
              + " holds no log of this program, but other files, such as "
              + foreign.get()
              + ": specify an empty directory");
    }
  }

  /** The active segments in a replica's directory. Does not take the lock. */
  static Directory currentIn(Path home) {
    return new NioDirectory(currentPath(home));
  }

  static Path currentPath(Path home) {
    return home.resolve(CURRENT);
  }

  private static Optional<Integer> lastSetAside(Path home) throws IOException {
    return names(home)
        .map(ASIDE::matcher)
        .filter(java.util.regex.Matcher::matches)
        .map(match -> Integer.valueOf(match.group(1)))
        .max(Comparator.naturalOrder());
  }

  private static Stream<String> names(Path home) throws IOException {
    return DirectoryHandle.byPath(home).names().stream();
  }

  @Override
  public Directory current() {
    return new NioDirectory(currentPath(home), current);
  }

  @Override
  public Optional<Path> another() {
    return current.another();
  }

  @Override
  public void requireOwnLock() throws IOException {
    Optional<String> taken = lockWatch.taken();
    if (taken.isPresent()) {
      throw new IOException(taken.get());
    }
  }

  @Override
  public Optional<Directory> lastSetAside() throws IOException {
    return lastSetAside(home).map(number -> new NioDirectory(home.resolve(SET_ASIDE + number)));
  }

  @Override
  public void setAside() throws IOException {
    if (SegmentName.in(current()).isEmpty()) {
      return; // the last set-aside directory is still the most recent log
    }
    int number = lastSetAside(home).orElse(0) + 1;
    current.reopenAfter(
        () -> {
          Denials.RETRY.move(home.resolve(CURRENT), home.resolve(SET_ASIDE + number));
          makeCurrent(home);
        });
  }

  @Override
  public Path path() {
    return home;
  }

  @Override
  public void close() throws IOException {
    try (lock;
        lockWatch) {
      current.close();
    }
  }
}
