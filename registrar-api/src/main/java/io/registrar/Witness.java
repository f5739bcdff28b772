package io.registrar;

import io.registrar.internal.header.RegistryHeader;
import io.registrar.internal.witness.UnfitRegistryException;
import io.registrar.internal.witness.WitnessFile;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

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

  private final Path file;
  private final String backend;

  Witness(Path file, String backend) {
    this.file = file;
    this.backend = backend;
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

  /** The file, whether it exists or not. */
  public Path file() {
    return file;
  }

  /** The backend in use. */
  public String backend() {
    return backend;
  }

  /**
   * Refuses a backend other than the one recorded for this work directory. Call it before opening
   * the storage, so that no store is created by mistake.
   *
   * @throws RecoveryException naming the recorded backend, or if the file cannot be read
   * @deprecated {@code LeaderElector.on} checks the witness before it opens the storage
   */
  @Deprecated
  public void requireSameBackend() throws RecoveryException {
    try {
      new WitnessFile(this).lastInThisBackend();
    } catch (UnfitRegistryException e) {
      throw new RecoveryException(e);
    }
  }

  /**
   * Restores a storage's saved high-water marks ({@link Storage#toRemember}), so that it avoids a
   * stale copy of its engine. {@link Registrar#recover} and {@link RegistryReader} do so
   * themselves; a master that uses the storage earlier, such as for an election, calls this first.
   *
   * @throws RecoveryException if the file cannot be read, or names another backend
   * @deprecated {@code LeaderElector.on} does this before it stands for election
   */
  @Deprecated
  public void remind(Storage storage) throws RecoveryException {
    try {
      new WitnessFile(this)
          .lastInThisBackend()
          .ifPresent(seen -> storage.recall(seen.remembered()));
    } catch (UnfitRegistryException e) {
      throw new RecoveryException(e);
    }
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
    WitnessFile stored = new WitnessFile(this);
    if (stored.last().isEmpty()) {
      try (Snapshot filled = storage.read(timeout)) {
        stored.write(
            stored.lastSeen(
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
   * @deprecated {@code LeaderElector.on} tells a move from a mistake by itself
   */
  @Deprecated
  public Optional<String> otherBackend() throws RecoveryException {
    try {
      return new WitnessFile(this).otherBackend();
    } catch (UnfitRegistryException e) {
      throw new RecoveryException(e);
    }
  }
}
