package io.registrar.leveldb;

import io.registrar.internal.base.path.GarbledPaths;
import io.registrar.internal.base.path.OddPaths;
import io.registrar.leveldb.internal.engine.EngineChoice;
import io.registrar.leveldb.internal.engine.Engines;
import io.registrar.leveldb.internal.engine.Platform;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageOption;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * [For embedders] {@code --registry=leveldb}: LevelDB on this machine's disk. For one master, or
 * for standbys that are started by hand: one process at a time opens a registry.
 */
public final class LevelDbStorageProvider implements StorageProvider {
  /** Where the registries are kept; each has a directory of its own below it. */
  static final StorageOption<Path> PATH =
      StorageOption.path(
          "leveldb_path", "Directory of the registries; <work_dir>/registry.leveldb if unset.");

  /** Which build of LevelDB runs. */
  static final StorageOption<EngineChoice> ENGINE =
      StorageOption.choice(
              "leveldb_engine",
              "The Java port, or the native library, which is less safe; auto means java.",
              EngineChoice.class)
          .orElse("java");

  private final List<Integer> formats;

  /** Asked late: a program on another storage loads this too, and may lack the permission. */
  private final Supplier<Platform> platform;

  /** Used when the provider is loaded by name. */
  public LevelDbStorageProvider() {
    this(RootDirectory.KNOWN);
  }

  /** Simulates a release that knows more formats; see {@link RootDirectory#levels}. */
  LevelDbStorageProvider(List<Integer> formats) {
    this(formats, Platform::ofThisProcess);
  }

  /** Simulates another platform too. */
  LevelDbStorageProvider(List<Integer> formats, Supplier<Platform> platform) {
    this.formats = formats;
    this.platform = platform;
  }

  @Override
  public String name() {
    return "leveldb";
  }

  @Override
  public String description() {
    return "LevelDB on this machine's disk: for a single master; one process at a time";
  }

  @Override
  public int contractVersion() {
    return 1;
  }

  @Override
  public List<StorageOption<?>> options() {
    return List.of(PATH, ENGINE);
  }

  @Override
  public boolean mayHoldRegistry(StorageSettings settings) {
    return !Files.notExists(path(settings)); // a path that cannot be examined may hold one
  }

  /**
   * Checks every byte of the store, then opens it: takes about as long as reading its files.
   *
   * @throws io.registrar.spi.UnavailableException if the directory cannot be written, or the disk
   *     is too full to open the store safely
   */
  @Override
  public Storage open(StorageSettings settings, Duration timeout) throws StorageException {
    settings.find(PATH).ifPresent(it -> OddPaths.check(it, settings.spelling().of(PATH.name())));
    GarbledPaths.checkStore(path(settings));
    RootDirectory root =
        new RootDirectory(
            path(settings).toAbsolutePath().normalize(),
            formats,
            settings.spelling().of(PATH.name()));
    Path directory = root.path().resolve(StoreDirectory.directoryName(settings.registry()));
    platform.get().admit(directory, settings.get(ENGINE), settings.spelling());
    Engines.Engine engine = Engines.choose(settings.get(ENGINE), settings.spelling());
    return LevelDbStorage.open(root, StoreDirectory.prepare(root, settings.registry()), engine);
  }

  private static Path path(StorageSettings settings) {
    return settings
        .find(PATH)
        .orElseGet(() -> settings.workDirectory().resolve("registry.leveldb"));
  }
}
