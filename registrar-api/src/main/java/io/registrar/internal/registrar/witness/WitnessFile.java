package io.registrar.internal.registrar.witness;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import io.registrar.Witness;
import io.registrar.internal.base.disk.Denials;
import io.registrar.internal.base.disk.DirectoryHandle;
import io.registrar.internal.base.disk.NewNames;
import io.registrar.internal.base.message.Causes;
import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.record.JsonCodec;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes the file of a {@link Witness}. Callers deal with {@link Denials}, so that nobody
 * waits for one under the lock. Thread-safe.
 *
 * <p>Each write syncs the file, but only the first syncs its directory. So a power loss leaves a
 * whole witness, which may lack what the file system had not written back yet: up to about 30
 * seconds on Linux. Because a takeover must write the witness, a standby tests the directory each
 * second with a short-lived file whose name ends in {@code .new}.
 */
public final class WitnessFile {
  /** The newest format that this program reads; without the field, a witness is of format 1. */
  public static final int FORMAT = 1;

  private static final Logger LOG = LoggerFactory.getLogger(WitnessFile.class);
  private static final JsonCodec<LastSeen> CODEC = JsonCodec.of(LastSeen.class);

  /** A master's reader and its registrar may each have an instance for the same file. */
  private static final Map<Path, Lock> WRITE_LOCKS = new ConcurrentHashMap<>();

  /** A write that takes this long is slow, and must not take its master out of order. */
  private static final Duration SLOW_WRITE = Duration.ofMillis(2_500);

  private final Witness witness;
  private final Path file;
  private final String backend;
  private final Lock writeLock;
  private final WitnessDirectory directory;
  private final String name;
  private final String fresh;

  public WitnessFile(Witness witness) {
    this(witness, WitnessDirectory.BY_PATH);
  }

  public WitnessFile(Witness witness, WitnessDirectory directory) {
    this.witness = witness;
    this.directory = directory;
    file = witness.file();
    name = String.valueOf(file.getFileName());
    fresh = name + ".new";
    backend = witness.backend();
    writeLock = writeLockOf(file);
    OtherWitnesses.noteOwn(witness);
  }

  static Lock writeLockOf(Path file) {
    return WRITE_LOCKS.computeIfAbsent(
        file.toAbsolutePath().normalize(), any -> new ReentrantLock(true));
  }

  Witness witness() {
    return witness;
  }

  public Path file() {
    return file;
  }

  /**
   * The last recorded state, if any.
   *
   * @throws IOException if the file cannot be read, or is malformed
   */
  public Optional<LastSeen> last() throws IOException {
    byte[] bytes;
    try {
      bytes = directory.of(file).read(name);
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
    try {
      LastSeen seen = CODEC.decode(bytes);
      if (seen.backend() == null || seen.registry() == null) {
        throw new IllegalArgumentException("it lacks the backend or the registry's id");
      }
      if (seen.format() > FORMAT) {
        throw new IllegalArgumentException(
            "it is of format "
                + seen.format()
                + ", and this program reads format "
                + FORMAT
                + ": start the newer program");
      }
      return Optional.of(seen);
    } catch (IllegalArgumentException e) {
      throw new IOException("it is not a valid witness file: " + e.getMessage(), e);
    }
  }

  /** The backend that the registry was last seen in, if it is not the one in use. */
  public Optional<String> otherBackend() throws UnfitRegistryException {
    return lastInAnyBackend().filter(seen -> !isSameBackend(seen)).map(LastSeen::backend);
  }

  /** The last recorded state, which must belong to the backend in use. */
  public Optional<LastSeen> lastInThisBackend() throws UnfitRegistryException {
    Optional<LastSeen> seen = lastInAnyBackend();
    if (seen.isPresent() && !isSameBackend(seen.get())) {
      throw backendMismatch(seen.get());
    }
    return seen;
  }

  /** The state to record for a registry in the backend in use. */
  public LastSeen lastSeen(RegistryHeader header, long epoch, long version, Storage storage) {
    return new LastSeen(
        backend,
        header.registry(),
        epoch,
        version,
        storage.toRemember(),
        FORMAT,
        header.history().newest());
  }

  /** Whether this was seen in the backend in use. */
  boolean isSameBackend(LastSeen seen) {
    return seen.backend().equals(backend);
  }

  /** The error for a start with a backend other than the recorded one. */
  UnfitRegistryException backendMismatch(LastSeen seen) {
    return new UnfitRegistryException(
        "use the former storage, or a new work directory for a new, empty registry: "
            + describeMismatch(seen),
        null);
  }

  String describeMismatch(LastSeen seen) {
    return "the records that this work directory belongs to are in the registry storage '"
        + seen.backend()
        + "' (see "
        + file
        + "), but the configured storage is '"
        + backend
        + "'; to reach them, or to learn where they have moved, choose the storage '"
        + seen.backend()
        + "'";
  }

  /** The last recorded state, in any backend. */
  Optional<LastSeen> lastInAnyBackend() throws UnfitRegistryException {
    try {
      return last();
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  /** Notes the storage's present state, unless the file exists. */
  public void begin(Storage storage, Duration timeout) throws IOException, StorageException {
    if (last().isEmpty()) {
      try (Snapshot filled = storage.read(timeout)) {
        write(
            lastSeen(
                RegistryHeader.of(filled.header()), filled.epoch(), filled.version(), storage));
      }
    }
  }

  /** Only bad content is a reason to give a witness up. An I/O error may pass. */
  private UnfitRegistryException unreadable(IOException e) {
    String why = "the witness " + file + " cannot be read (" + Causes.message(e) + ")";
    if (e instanceof AccessDeniedException) {
      return new UnfitRegistryException(why + "; correct its rights, and its directory's", e);
    } else if (Files.isRegularFile(file.resolveSibling(".").normalize())) {
      return new UnfitRegistryException(why + "; its path must lead through directories", e);
    } else if (e.getCause() instanceof IllegalArgumentException || Files.isDirectory(file)) {
      return new UnfitRegistryException(
          why
              + "; if the storage is known to be the right one, move that file aside and start again",
          e);
    }
    return new UnfitRegistryException(why, new UnavailableException(why, e));
  }

  /** Syncs and atomically replaces the file, so a crash leaves either the old or the new one. */
  public void write(LastSeen seen) throws IOException {
    writeLock.lock();
    try {
      replace(seen);
    } finally {
      writeLock.unlock();
    }
  }

  /**
   * Writes what a standby has seen, unless the file has changed since that was validated against
   * it. So a slow reader never sets the file back.
   *
   * @return whether the file now names that registry
   */
  boolean advance(Optional<LastSeen> from, LastSeen to) throws IOException {
    lockSoon();
    try {
      Optional<LastSeen> now = last();
      if (now.equals(from)) {
        replace(to);
        return true;
      }
      return now.filter(seen -> seen.registry().equals(to.registry())).isPresent();
    } finally {
      writeLock.unlock();
    }
  }

  /** Tries whether the file could be replaced, without changing it and without a sync. */
  void rehearse() throws IOException {
    lockSoon();
    try {
      DirectoryHandle files = directory.of(file).withoutRetries();
      try (FileChannel channel = files.open(fresh, CREATE, TRUNCATE_EXISTING, WRITE)) {
        channel.write(ByteBuffer.allocate(1));
      }
      files.delete(fresh);
    } finally {
      writeLock.unlock();
    }
  }

  /** Writers must not pile up behind a hung disk. */
  private void lockSoon() throws IOException {
    if (!Uninterruptibly.await(Deadline.after(SLOW_WRITE), writeLock::tryLock)) {
      throw new IOException("an earlier write has not ended");
    }
  }

  private void replace(LastSeen seen) throws IOException {
    DirectoryHandle files = directory.of(file).withoutRetries();
    boolean isFirst = !files.has(name);
    files.replace(name, fresh, ByteBuffer.wrap(CODEC.encode(seen, null)));
    if (isFirst) {
      // A later rename that is lost only makes the witness lag. Without the first there is no
      // witness.
      NewNames.syncOrWarn(files, file, LOG);
    }
  }
}
