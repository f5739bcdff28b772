package io.registrar.tck.plain;

import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageOption;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import io.registrar.tck.StorageTarget;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.platform.commons.support.ReflectionSupport;

/** Opens the subclass of {@link PlainStorage} that an option names, also in a child process. */
public final class ChosenStorageProvider extends PlainStorageProvider {
  private static final StorageOption<String> CLASS =
      StorageOption.text("plain_class", "CLASS", "the class of the storage");

  /** The target of a plain storage's class, or of a provider's. */
  public static StorageTarget target(Class<?> chosen, Path directory) {
    return PlainStorage.class.isAssignableFrom(chosen)
        ? StorageTarget.of(ChosenStorageProvider.class, directory)
            .with(CLASS.name(), chosen.getName())
        : StorageTarget.of(chosen.asSubclass(StorageProvider.class), directory);
  }

  @Override
  public List<StorageOption<?>> options() {
    return List.of(CLASS);
  }

  @Override
  public Storage open(StorageSettings settings, Duration timeout) throws StorageException {
    Class<?> chosen =
        ReflectionSupport.tryToLoadClass(settings.get(CLASS))
            .getOrThrow(IllegalArgumentException::new);
    PlainStorage storage = (PlainStorage) ReflectionSupport.newInstance(chosen);
    if (storage instanceof ForgetfulPlainStorage forgetful) {
      forgetful.opensIn(settings.workDirectory());
    }
    PlainStorageProvider files =
        storage instanceof SharedPlainStorage ? new SharedPlainStorageProvider() : this;
    return files.open(storage, settings);
  }
}
