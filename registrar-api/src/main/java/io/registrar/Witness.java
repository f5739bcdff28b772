package io.registrar;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.registrar.internal.SyncedFiles;
import io.registrar.record.JsonCodec;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * [For embedders] A local file, outside the storage, that records the backend, registry id and
 * latest version that this machine has seen. It lets recovery refuse a different backend, an empty
 * store or a rolled-back store, so a master never silently starts empty.
 *
 * <p>A leader writes it at recovery, at termination, and lazily in between; a standby, as it reads
 * or follows the registry. It may lag behind the storage but is never ahead of it. To continue
 * without commits that it records, accept the {@link RegistryLoss}. Thread-safe.
 */
public final class Witness {
  /** The file's name in the work directory. */
  public static final String FILE_NAME = "registry.witness";

  /** The newest format that this program reads; without the field, a witness is of format 1. */
  static final int FORMAT = 1;

  private static final JsonCodec<LastSeen> CODEC = JsonCodec.of(LastSeen.class);

  /** A master's reader and its registrar may each have an instance for the same file. */
  private static final Map<Path, Lock> WRITE_LOCKS = new ConcurrentHashMap<>();

  private final Path file;
  private final String backend;

  private final Lock writeLock;

  private Witness(Path file, String backend) {
    this.file = file;
    this.backend = backend;
    writeLock =
        WRITE_LOCKS.computeIfAbsent(file.toAbsolutePath().normalize(), any -> new ReentrantLock());
  }

  /**
   * The witness of a work directory with one registry, whatever its name: {@value #FILE_NAME}.
   *
   * @param workDirectory an existing directory
   * @param backend the name of the storage provider in use
   */
  public static Witness in(Path workDirectory, String backend) {
    return new Witness(workDirectory.resolve(FILE_NAME), backend);
  }

  /** The witness of one of a work directory's registries: the file {@code NAME.witness}. */
  public static Witness in(Path workDirectory, String backend, RegistryName registry) {
    return new Witness(workDirectory.resolve(registry + ".witness"), backend);
  }

  Witness forBackend(String other) {
    return new Witness(file, other);
  }

  /** The file, whether it exists or not. */
  public Path file() {
    return file;
  }

  /** The backend in use. */
  public String backend() {
    return backend;
  }

  /**
   * The last recorded state, if any.
   *
   * @throws IOException if the file cannot be read, or is malformed
   */
  Optional<LastSeen> last() throws IOException {
    byte[] bytes;
    try {
      bytes = Files.readAllBytes(file);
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

  /**
   * Refuses a backend other than the one recorded for this work directory. Call it before opening
   * the storage, so that no store is created by mistake.
   *
   * @throws RecoveryException naming the recorded backend, or if the file cannot be read
   */
  public void requireSameBackend() throws RecoveryException {
    lastInThisBackend();
  }

  /**
   * Restores a storage's saved high-water marks ({@link Storage#toRemember}), so that it avoids a
   * stale copy of its engine. {@link Registrar#recover} and {@link RegistryReader} do so
   * themselves; a master that uses the storage earlier, such as for an election, calls this first.
   *
   * @throws RecoveryException if the file cannot be read, or names another backend
   */
  public void remind(Storage storage) throws RecoveryException {
    lastInThisBackend().ifPresent(seen -> storage.recall(seen.remembered()));
  }

  /**
   * Records a newly imported registry. An existing witness is left unchanged, so that the master
   * validates the registry against it. The file also marks the directory as a master's.
   *
   * @param storage the registry's storage
   * @throws IOException if the file cannot be read or written
   * @throws StorageException if the storage cannot be read
   */
  public void begin(Storage storage, Duration timeout) throws IOException, StorageException {
    if (last().isEmpty()) {
      try (Snapshot filled = storage.read(timeout)) {
        write(
            lastSeen(
                RegistryHeader.of(filled.header()), filled.epoch(), filled.version(), storage));
      }
    }
  }

  /**
   * The backend that the registry was last seen in, if it is not the one in use. Either the
   * configuration is wrong or the registry has moved; only the contents of the configured storage
   * show which.
   *
   * @throws RecoveryException if the file cannot be read
   */
  public Optional<String> otherBackend() throws RecoveryException {
    return lastInAnyBackend().filter(seen -> !isSameBackend(seen)).map(LastSeen::backend);
  }

  /** The last recorded state, which must belong to the backend in use. */
  Optional<LastSeen> lastInThisBackend() throws RecoveryException {
    Optional<LastSeen> seen = lastInAnyBackend();
    if (seen.isPresent() && !isSameBackend(seen.get())) {
      throw backendMismatch(seen.get());
    }
    return seen;
  }

  /** The state to record for a registry in the backend in use. */
  LastSeen lastSeen(RegistryHeader header, long epoch, long version, Storage storage) {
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
  RecoveryException backendMismatch(LastSeen seen) {
    return new RecoveryException(
        describeMismatch(seen) + ", or, for a new, empty registry, a new work directory", null);
  }

  String describeMismatch(LastSeen seen) {
    return "the records that this work directory belongs to are in the registry storage '"
        + seen.backend()
        + "' (see "
        + file
        + "), but the configured storage is '"
        + backend
        + "'; configure the former (on a command line, use --registry="
        + seen.backend()
        + "; if they have moved, that run reports the new location, after which this"
        + " configuration works)";
  }

  /** The last recorded state, in any backend. */
  Optional<LastSeen> lastInAnyBackend() throws RecoveryException {
    try {
      return last();
    } catch (IOException e) {
      throw new RecoveryException(
          "the witness "
              + file
              + " cannot be read ("
              + e.getMessage()
              + "); if the storage is known to be the right one, move that file aside and start again",
          e);
    }
  }

  /** Syncs and atomically replaces the file, so a crash leaves either the old or the new one. */
  void write(LastSeen seen) throws IOException {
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
    // Writers must not pile up behind a hung disk.
    if (!Uninterruptibly.await(Deadline.after(Duration.ofSeconds(1)), writeLock::tryLock)) {
      throw new IOException("an earlier write has not ended");
    }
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

  private void replace(LastSeen seen) throws IOException {
    Path fresh = file.resolveSibling(file.getFileName() + ".new");
    SyncedFiles.replace(file, fresh, ByteBuffer.wrap(CODEC.encode(seen, null)));
  }

  /**
   * The recorded state of a registry.
   *
   * @param backend the storage provider that it was in
   * @param registry its id
   * @param epoch the highest epoch seen
   * @param version the highest acknowledged version seen
   * @param remembered the values of {@link Storage#toRemember}, for the next start
   * @param format of the file
   * @param takeover the newest of the registry's {@link Takeovers}, if it had any
   */
  record LastSeen(
      String backend,
      String registry,
      long epoch,
      long version,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Long> remembered,
      int format,
      @Nullable String takeover) {

    /** The state to record for a moved registry before it is first read from the target. */
    static LastSeen of(RegistrySuccessor there) {
      return new LastSeen(
          there.backend(),
          there.registry(),
          there.epoch(),
          there.version(),
          Map.of(),
          FORMAT,
          null);
    }

    /** What is lost if no storage has this state. */
    RegistryLoss loss() {
      return new RegistryLoss(registry, epoch, version);
    }

    /** Files from earlier releases lack {@code remembered}. */
    LastSeen(
        String backend,
        String registry,
        long epoch,
        long version,
        @Nullable Map<String, Long> remembered,
        int format,
        @Nullable String takeover) {
      this.takeover = takeover;
      this.backend = backend;
      this.registry = registry;
      this.epoch = epoch;
      this.version = version;
      this.remembered = remembered == null ? Map.of() : Map.copyOf(remembered);
      this.format = format;
    }
  }
}
