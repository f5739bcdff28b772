package io.registrar.spi;

import io.registrar.internal.base.value.ShownText;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;

/**
 * [For embedders] The storage providers on the class path, by name. Immutable.
 *
 * <p>A provider becomes known by being on the class path, with its class named in {@code
 * META-INF/services/io.registrar.spi.StorageProvider}. A program that is packed into one jar must
 * merge those files.
 */
public final class StorageCatalog {
  private final TreeMap<String, StorageProvider> providers;
  private final Set<ClassLoader> searched;

  private StorageCatalog(TreeMap<String, StorageProvider> providers, Set<ClassLoader> searched) {
    this.providers = providers;
    this.searched = searched;
  }

  /**
   * Discovers providers through this class's loader and the calling thread's context class loader,
   * so it works from any thread, including those of a common pool.
   *
   * @throws IllegalStateException if two share a name, or one cannot be loaded
   */
  public static StorageCatalog discover() {
    Map<Class<?>, StorageProvider> found = new LinkedHashMap<>();
    Set<ClassLoader> loaders = loaders();
    try {
      for (ClassLoader loader : loaders) {
        ServiceLoader.load(StorageProvider.class, loader).stream()
            .forEach(one -> found.computeIfAbsent(one.type(), type -> one.get()));
      }
    } catch (ServiceConfigurationError e) {
      throw new IllegalStateException(
          "a storage provider on the class path cannot be loaded: "
              + e.getMessage()
              + UnlistedStorages.HINT,
          e);
    }
    return new StorageCatalog(of(found.values()).providers, loaders);
  }

  private static Set<ClassLoader> loaders() {
    Set<ClassLoader> loaders = new LinkedHashSet<>();
    loaders.add(StorageProvider.class.getClassLoader());
    ClassLoader callers = Thread.currentThread().getContextClassLoader();
    if (callers != null && knowsContract(callers)) {
      loaders.add(callers);
    }
    return loaders;
  }

  /** Whether the loader sees our copy of the SPI. Another application may have its own. */
  private static boolean knowsContract(ClassLoader loader) {
    try {
      return Class.forName(StorageProvider.class.getName(), false, loader) == StorageProvider.class;
    } catch (ClassNotFoundException e) {
      return false;
    }
  }

  /**
   * A catalog of exactly these providers.
   *
   * @throws IllegalStateException if two share a name
   */
  public static StorageCatalog of(Collection<? extends StorageProvider> providers) {
    TreeMap<String, StorageProvider> byName = new TreeMap<>();
    for (StorageProvider provider : providers) {
      StorageProvider other = byName.putIfAbsent(provider.name(), provider);
      if (other != null) {
        throw new IllegalStateException(
            "two storage providers are named '"
                + provider.name()
                + "': "
                + other.getClass().getName()
                + " and "
                + provider.getClass().getName()
                + "; remove one from the class path");
      }
    }
    return new StorageCatalog(byName, Set.of());
  }

  /** All providers, sorted by name. */
  public List<StorageProvider> providers() {
    return List.copyOf(providers.values());
  }

  /**
   * The provider of this name.
   *
   * @throws IllegalArgumentException if there is none; the message lists the available names, or
   *     says that a service file is missing
   * @throws IllegalStateException if it was written for a later version of the contract
   */
  public StorageProvider named(String name) {
    StorageProvider provider = providers.get(name);
    if (provider == null && UnlistedStorages.isPresent(name, searched)) {
      throw new IllegalArgumentException(UnlistedStorages.explain(name));
    } else if (provider == null) {
      throw new IllegalArgumentException(whyNone(name));
    }
    if (provider.contractVersion() > StorageProvider.CONTRACT_VERSION) {
      throw new IllegalStateException(
          "the storage '"
              + name
              + "' was written for version "
              + provider.contractVersion()
              + " of the storage contract, and this program speaks version "
              + StorageProvider.CONTRACT_VERSION
              + "; use a newer release of this program, or an older one of the storage");
    }
    return provider;
  }

  /** The advice about jars is only for a name that a missing storage could have. */
  private String whyNone(String name) {
    String choices = "there are: " + String.join(", ", providers.keySet());
    if (name.isBlank()) {
      return "a storage's name is needed; got an empty text; " + choices;
    }
    String none = "there is no registry storage named '" + ShownText.of(name) + "'";
    Optional<String> meant =
        providers.keySet().stream().filter(it -> letters(it).equals(letters(name))).findFirst();
    if (meant.isPresent()) {
      return none + "; did you mean " + meant.get() + "?";
    }
    return name.matches("[a-z][a-z0-9_-]*")
        ? none
            + " on the class path: "
            + UnlistedStorages.dependency(name)
            + "; "
            + choices
            + UnlistedStorages.HINT
        : none + "; " + choices;
  }

  private static String letters(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
  }
}
