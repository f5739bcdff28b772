package io.registrar.internal.registrar.witness;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.Witness;
import io.registrar.internal.base.disk.DirectoryHandle;
import io.registrar.internal.base.disk.OpenedDirectory;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory in which one master keeps its witness. From its first use on, the master reads and
 * writes only there, even if another directory comes to stand at its path. Thread-safe.
 */
public final class WitnessDirectory implements AutoCloseable {
  /** Holds nothing, for a caller that has no end at which it could release a directory. */
  public static final WitnessDirectory BY_PATH = new WitnessDirectory();

  private static final Logger LOG = LoggerFactory.getLogger(WitnessDirectory.class);

  /** Spent only on a slow disk, where the release then ends in the background. */
  private static final Duration RELEASE_WAIT = Duration.ofMillis(200);

  static {
    BY_PATH.close();
  }

  /** Null before the first use. It changes only under this object's lock. */
  private volatile @Nullable OpenedDirectory opened;

  @GuardedBy("this")
  private boolean closed;

  /** The lock of those who write the witness; null before the first use. */
  private volatile @Nullable Lock writers;

  /** Opens the witness's directory now, if it exists and is not open yet. */
  public void open(Witness witness) {
    try {
      opened(witness.file());
    } catch (IOException e) {
      LOG.debug("the witness's directory cannot be opened; its first use will say so", e);
    }
  }

  /** See {@link OpenedDirectory#another}. */
  public Optional<Path> another() {
    OpenedDirectory now = opened;
    return now == null ? Optional.empty() : now.another();
  }

  DirectoryHandle of(Path witness) throws IOException {
    OpenedDirectory now = opened(witness);
    if (now == null) {
      return DirectoryHandle.byPath(directoryOf(witness));
    }
    now.reopenIfMadeAnew();
    if (Files.notExists(directoryOf(witness)) && now.another().isEmpty()) {
      throw new NoSuchFileException(witness.toString()); // the next start would not find it
    }
    return now.files();
  }

  private @Nullable OpenedDirectory opened(Path witness) throws IOException {
    if (opened != null || !Files.isDirectory(directoryOf(witness))) {
      return opened;
    }
    synchronized (this) {
      if (closed || opened != null) {
        return opened;
      }
    }
    // Outside the lock, so that a hung disk does not delay the closing.
    String name = String.valueOf(witness.getFileName());
    OpenedDirectory fresh;
    try {
      fresh = new OpenedDirectory(directoryOf(witness), name::equals);
    } catch (AccessDeniedException e) { // a relative path needs no rights on the directories above
      LOG.debug("the witness's directory is used by its path", e);
      return opened;
    }
    writers = WitnessFile.writeLockOf(witness);
    synchronized (this) {
      if (!closed && opened == null) {
        opened = fresh;
        return fresh;
      }
    }
    fresh.close();
    return opened;
  }

  private static Path directoryOf(Path witness) {
    return Optional.ofNullable(witness.getParent()).orElse(witness.resolveSibling("."));
  }

  /** For a master that has written nothing yet: its next use opens what is then at the path. */
  public void forget() {
    OpenedDirectory last;
    synchronized (this) {
      last = opened;
      opened = null;
    }
    release(last);
  }

  /** A late write still spares a directory that was found to be another. */
  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    release(opened);
  }

  /** A slow write must still reach its end, and a hung one must not hold up the caller. */
  private void release(@Nullable OpenedDirectory directory) {
    Lock lock = writers;
    if (directory != null && lock != null) {
      Thread closer = Daemons.start("registrar-witness", () -> closeAfterWrites(directory, lock));
      Uninterruptibly.join(Deadline.after(RELEASE_WAIT), closer);
    }
  }

  private static void closeAfterWrites(OpenedDirectory directory, Lock writers) {
    writers.lock();
    try {
      directory.close();
    } catch (IOException e) {
      LOG.warn("the witness's directory did not close cleanly", e);
    } finally {
      writers.unlock();
    }
  }
}
