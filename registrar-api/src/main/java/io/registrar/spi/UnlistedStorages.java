package io.registrar.spi;

import java.util.Collection;
import java.util.Map;

/**
 * Registrar's own storages whose classes are present although no service file names them. Each
 * storage's jar has a service file of the same name, and tools that pack jars into one keep only
 * one of those by default.
 */
final class UnlistedStorages {
  private static final String REMEDY =
      "merge the service files META-INF/services/"
          + StorageProvider.class.getName()
          + " (Maven Shade: ServicesResourceTransformer; Gradle Shadow: mergeServiceFiles();"
          + " see docs/packaging.md)";

  /** Ends a message about a provider of which we cannot tell. */
  static final String HINT = ". If the program is packed into one jar, " + REMEDY;

  private static final Map<String, String> PROVIDERS =
      Map.of(
          "in_memory", "io.registrar.memory.InMemoryStorageProvider",
          "jdbc", "io.registrar.jdbc.JdbcStorageProvider",
          "leveldb", "io.registrar.leveldb.LevelDbStorageProvider",
          "replicated_log", "io.registrar.log.registry.ReplicatedLogStorageProvider",
          "zookeeper", "io.registrar.zookeeper.ZooKeeperStorageProvider");

  private UnlistedStorages() {}

  /** Whether a storage of ours has this name and is there. Loads no class. */
  static boolean isPresent(String name, Collection<ClassLoader> loaders) {
    String type = PROVIDERS.get(name);
    return type != null
        && loaders.stream()
            .anyMatch(
                it -> it != null && it.getResource(type.replace('.', '/') + ".class") != null);
  }

  /** Names the dependency that a program lacks. */
  static String dependency(String name) {
    return PROVIDERS.containsKey(name) && !name.equals("in_memory")
        ? "add the dependency io.registrar:backend-" + name.replace('_', '-')
        : "check the name, or add that storage's jar";
  }

  static String explain(String name) {
    return "the storage '"
        + name
        + "' is on the class path, but no service file names it: when you pack the program into"
        + " one jar, "
        + REMEDY;
  }
}
