package io.registrar.internal.elector.storage;

import io.registrar.disk.DurableNames;
import io.registrar.internal.base.option.OptionTexts;
import io.registrar.internal.base.path.GarbledPaths;
import io.registrar.internal.base.path.OddPaths;
import io.registrar.leader.StorageSource;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.slf4j.LoggerFactory;

/** What {@link StorageSource#named} returns. */
public record NamedStorage(StorageLocation location)
    implements StorageSource, StorageLocation.Source {
  public static NamedStorage of(
      String name,
      RegistryName registry,
      Path work,
      Map<String, String> given,
      OptionSpelling spelling) {
    return of(
        OptionTexts.storageIn(StorageCatalog.discover()).read(name, spelling),
        registry,
        work,
        given,
        spelling);
  }

  public static NamedStorage of(
      StorageProvider provider,
      RegistryName registry,
      Path work,
      Map<String, String> given,
      OptionSpelling spelling) {
    var settings = StorageSettings.read(provider, registry, work, given, spelling);
    if (!provider.name().equals("in_memory")) {
      OddPaths.check(work, spelling.of("work_dir"));
      GarbledPaths.check(work); // without an elector, one in use may have no witness
    }
    return new NamedStorage(new StorageLocation(provider, settings));
  }

  public static void makeWorkDirectory(Path work) {
    if (GarbledPaths.isGarbled(work)) {
      return; // one that is in use exists, and in_memory must not leave a new one behind
    }
    try {
      DurableNames.make(work);
    } catch (IOException e) { // a remote storage without a witness needs no directory
      LoggerFactory.getLogger(NamedStorage.class).warn("cannot create the work directory: " + e);
    }
  }

  @Override
  public Storage open() throws StorageException {
    makeWorkDirectory();
    return open(Duration.ofMinutes(1));
  }

  void makeWorkDirectory() {
    makeWorkDirectory(location.settings().workDirectory());
  }

  Storage open(Duration timeout) throws StorageException {
    return location.provider().open(location.settings(), timeout);
  }

  @Override
  public void checkTarget() throws IncompatibleException {
    location.provider().checkTarget(location.settings());
  }

  @Override
  public boolean mayHoldRegistry() {
    return location.provider().mayHoldRegistry(location.settings());
  }
}
