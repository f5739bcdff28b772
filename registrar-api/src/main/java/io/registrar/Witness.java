package io.registrar;

import io.registrar.internal.registrar.witness.WitnessFile;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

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
   * Records a newly imported registry. An existing witness is left unchanged, so that the master
   * validates the registry against it. The file also marks the directory as a master's.
   *
   * @param storage the registry's storage
   * @throws IOException if the file cannot be read or written
   * @throws StorageException if the storage cannot be read
   */
  public void begin(Storage storage, Duration timeout) throws IOException, StorageException {
    new WitnessFile(this).begin(storage, timeout);
  }
}
