package io.registrar.admin.internal.state;

import io.registrar.RegistrarOptions;
import io.registrar.RegistryMove;
import io.registrar.Witness;
import io.registrar.disk.DurableNames;
import io.registrar.internal.elector.storage.StorageLocation;
import io.registrar.internal.registrar.header.Sharing;
import io.registrar.internal.tools.flag.LocationFlags;
import io.registrar.internal.tools.flag.TargetName;
import io.registrar.leader.StorageSource;
import io.registrar.spi.Capability;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The storage that a registry is to move to. */
public final class Destination implements StorageSource, StorageLocation.Source {
  private static final Logger LOG = LoggerFactory.getLogger(Destination.class);

  private final StorageLocation location;
  private final TargetName name;
  private final Map<String, String> options;
  private final RegistrarOptions registrar;
  private final Consumer<Storage> check;
  private volatile Sharing sharing = Sharing.UNKNOWN;

  /**
   * @param former the registry's name until now
   * @param options the texts that the location was read from
   * @param check throws {@link IllegalArgumentException} if this master cannot use the storage
   */
  public Destination(
      StorageLocation location,
      RegistryName former,
      Map<String, String> options,
      RegistrarOptions registrar,
      Consumer<Storage> check) {
    this.location = location;
    this.name = new TargetName(Optional.of(former), location.settings().registry());
    this.options = options;
    this.registrar = registrar;
    this.check = check;
  }

  @Override
  public StorageLocation location() {
    return location;
  }

  @Override
  public boolean mayHoldRegistry() {
    return location.provider().mayHoldRegistry(location.settings());
  }

  @Override
  public Storage open() throws StorageException {
    Storage storage = location.provider().open(location.settings(), registrar.fetchTimeout());
    try {
      if (!storage.capabilities().contains(Capability.DURABLE)) {
        throw new IncompatibleException("the storage '" + place().backend() + "' is not durable");
      }
      check.accept(storage);
      sharing = Sharing.of(storage);
      return storage;
    } catch (IncompatibleException | RuntimeException e) {
      storage.close();
      throw e;
    }
  }

  /** How other masters can use it; known once it was opened. */
  public Sharing sharing() {
    return sharing;
  }

  /** What the operator must know about the name, before the move. */
  public Optional<String> warning() {
    return name.warning();
  }

  public RegistryMove.Place place() {
    return new RegistryMove.Place(location.provider().name(), flags());
  }

  /** The flags that start a master on it. */
  public String flags() {
    StorageSettings settings = location.settings();
    return LocationFlags.text(
        location.provider(), options, name, Optional.of(settings.workDirectory()));
  }

  /** The directories and files that it uses. */
  public Stream<Path> paths() {
    return Stream.concat(
        Stream.of(location.settings().workDirectory()),
        LocationFlags.paths(location.provider(), options).values().stream());
  }

  /** Writes a witness into the target's work directory, so that a master accepts it. */
  public void writeWitness(Storage filled) throws StorageException {
    Path directory = location.settings().workDirectory();
    try {
      DurableNames.make(directory);
      boolean named =
          registrar.witness().filter(it -> !it.file().endsWith(Witness.FILE_NAME)).isPresent();
      RegistryName witness = named ? location.settings().registry() : RegistryName.DEFAULT;
      Witness.in(directory, place().backend(), witness).begin(filled, registrar.fetchTimeout());
    } catch (IOException e) {
      LOG.warn("the registry has moved, but {} cannot be written", directory, e);
    }
  }
}
