package io.registrar.leader;

import io.registrar.disk.DurableNames;
import io.registrar.internal.StorageLocation;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/** What {@link StorageSource#named} returns. Providers speak of flags; its errors name options. */
record NamedStorage(StorageLocation location, Pattern flags)
    implements StorageSource, StorageLocation.Source {
  static NamedStorage of(String name, RegistryName registry, Path work, Map<String, String> given) {
    var provider = StorageCatalog.discover().named(name);
    Map<String, String> options = new HashMap<>();
    String own = Pattern.quote(work.toAbsolutePath().toString()); // texts that stay as they are
    for (String key : given.keySet()) {
      String option = key.replace('-', '_');
      String text = given.get(key);
      boolean known = provider.options().stream().anyMatch(it -> it.name().equals(option));
      if (options.put(known ? option : key, text) != null) {
        throw new IllegalArgumentException(option + " is given in two spellings; remove one");
      } else if (text != null && text.contains("--")) {
        own += "|(?!^--)" + Pattern.quote(text) + "(?![\\w-])";
      }
    }
    Pattern flags = Pattern.compile("(" + own + ")|(?<![^\\s(])--(registry=)?(?=\\S)");
    var settings = reworded(flags, () -> StorageSettings.read(provider, registry, work, options));
    return new NamedStorage(new StorageLocation(provider, settings), flags);
  }

  @Override
  public Storage open() throws StorageException {
    try {
      DurableNames.make(location.settings().workDirectory());
    } catch (IOException e) { // a remote storage without a witness needs none
      LoggerFactory.getLogger(NamedStorage.class).warn("cannot create the work directory: " + e);
    }
    Duration timeout = Duration.ofMinutes(1);
    return reworded(flags, () -> location.provider().open(location.settings(), timeout));
  }

  @Override
  public void checkTarget() throws IncompatibleException {
    reworded(flags, this::checkedTarget);
  }

  private NamedStorage checkedTarget() throws IncompatibleException {
    location.provider().checkTarget(location.settings());
    return this;
  }

  @Override
  public boolean mayHoldRegistry() {
    return reworded(flags, () -> location.provider().mayHoldRegistry(location.settings()));
  }

  @SuppressWarnings("unchecked") // the copy is of the original's class
  private static <T, E extends Exception> T reworded(Pattern flags, Step<T, E> step) throws E {
    try {
      return step.run();
    } catch (Exception e) {
      String said = String.valueOf(e.getMessage());
      String plain = flags.matcher(said).replaceAll(it -> it.group(2) == null ? "$1" : "storage ");
      if (plain.equals(said)) {
        throw e;
      }
      try {
        var ofSameClass = e.getClass().getConstructor(String.class, Throwable.class);
        Exception copy = ofSameClass.newInstance(plain, e.getCause());
        copy.setStackTrace(e.getStackTrace());
        throw (E) copy;
      } catch (ReflectiveOperationException noCopy) {
        throw e; // callers rely on the type more than on the words
      }
    }
  }

  private interface Step<T, E extends Exception> {
    T run() throws E;
  }
}
