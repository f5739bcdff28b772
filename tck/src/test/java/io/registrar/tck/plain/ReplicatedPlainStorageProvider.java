package io.registrar.tck.plain;

import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageOption;
import io.registrar.spi.StorageSettings;
import io.registrar.tck.StorageTarget;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Opens a {@link ReplicatedPlainStorage} with the mistake that an option names. */
public final class ReplicatedPlainStorageProvider extends PlainStorageProvider {
  private static final StorageOption<String> MISTAKE =
      StorageOption.text("plain_mistake", "NAME", "what the storage gets wrong about replicas");

  public static StorageTarget target(ReplicaMistake mistake, Path directory) {
    return StorageTarget.of(ReplicatedPlainStorageProvider.class, directory)
        .with(MISTAKE.name(), mistake.name());
  }

  @Override
  public List<StorageOption<?>> options() {
    return List.of(MISTAKE);
  }

  @Override
  public Storage open(StorageSettings settings, Duration timeout) throws StorageException {
    return open(
        new ReplicatedPlainStorage(
            PlainReplicas.of(settings.workDirectory()),
            ReplicaMistake.valueOf(settings.get(MISTAKE))),
        settings);
  }
}
