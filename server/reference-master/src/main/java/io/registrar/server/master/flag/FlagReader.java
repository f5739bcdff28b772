package io.registrar.server.master.flag;

import io.registrar.admin.internal.config.AccessFlags;
import io.registrar.admin.internal.config.AdminSettings;
import io.registrar.internal.base.option.OptionTexts;
import io.registrar.internal.base.path.GarbledPaths;
import io.registrar.internal.elector.settings.ElectorOptions;
import io.registrar.internal.tools.flag.FlagArguments;
import io.registrar.internal.tools.flag.FlagTexts;
import io.registrar.internal.tools.flag.HelpText;
import io.registrar.internal.tools.flag.KnownFlags;
import io.registrar.operation.RegisterAgent.Unknown;
import io.registrar.server.master.ExitCode;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the master's flags and those of the storages on the class path. */
public final class FlagReader {

  /** Maps Apache Mesos flag names to ours. An alias applies only if a storage has the option. */
  private static final Map<String, String> MESOS_ALIASES = Map.of("quorum", "log_quorum");

  private final StorageCatalog catalog;
  private final KnownFlags known;

  /** A reader that knows the flags of these storages. */
  public FlagReader(StorageCatalog catalog) {
    this.catalog = catalog;
    this.known = KnownFlags.of(MasterFlags.OPTIONS, catalog, MESOS_ALIASES);
  }

  /**
   * Parses the flags.
   *
   * @param arguments the command line
   * @param environment the environment variables; those named {@code REGISTRAR_} and a flag's name
   *     in upper case are read
   * @return the flags, or empty if help was asked for
   * @throws UsageException if a flag is unknown, missing or malformed
   */
  public Optional<MasterFlags> read(String[] arguments, Map<String, String> environment)
      throws UsageException {
    if (Stream.of(arguments).anyMatch(FlagArguments.HELP::contains)) {
      return Optional.empty();
    }
    try {
      return Optional.of(assemble(new FlagTexts(known, List.of(arguments), environment)));
    } catch (IllegalArgumentException | IllegalStateException e) {
      throw new UsageException(String.valueOf(e.getMessage()), e);
    }
  }

  /** What {@code --help} shows. */
  public String help() {
    String usage =
        "Usage: reference-master [--registry=NAME] [--work_dir=PATH] [FLAG=VALUE]...\n\n"
            + "A small cluster master: agents register over HTTP, and their records survive"
            + " crashes.\n";
    return new HelpText(usage, MasterFlags.OPTIONS)
            .entry("--version", "Show the version.")
            .withStorages("Storages on the class path", catalog.providers())
        + Stream.of(ExitCode.values())
            .map(code -> "  " + code.status() + "  " + code.meaning() + "\n")
            .collect(Collectors.joining("", "\nExit status:\n", ""));
  }

  private MasterFlags assemble(FlagTexts texts) {
    AccessFlags.requireChoiceOfLogins(texts);
    StorageProvider storage =
        texts
            .find(OptionTexts.storageIn(catalog))
            .orElseGet(() -> catalog.named(texts.get(MasterFlags.REGISTRY)));
    texts.checkDirectories(storage.name());
    WorkDirectory directory =
        texts
            .find(FlagTexts.WORK_DIR)
            .<WorkDirectory>map(path -> new WorkDirectory.Given(path.toAbsolutePath()))
            .orElseGet(FlagReader::temporary);
    GarbledPaths.checkWorkDirectory(directory.path(), storage.name(), texts.spelling());
    StorageSettings settings =
        StorageSettings.read(
            storage, texts.get(ElectorOptions.REGISTRY_NAME), directory.path(), texts.ofStorages());
    Map<String, String> elector = texts.of(ElectorOptions.ALL);
    elector.put(MasterFlags.AFTER_LOST_LEAD.name(), texts.get(MasterFlags.AFTER_LOST_LEAD).name());
    return new MasterFlags(
        storage,
        settings,
        directory,
        FailoverFlags.read(texts),
        texts.get(FailoverFlags.STRICT) ? Unknown.REFUSE : Unknown.ADMIT,
        new ElectorOptions(elector, texts.spelling()),
        texts.get(MasterFlags.LOG_LEVEL),
        AdminSettings.read(texts, Set.of()));
  }

  private static WorkDirectory temporary() {
    return new WorkDirectory.Temporary(
        Path.of(System.getProperty("java.io.tmpdir"), "registrar-" + UUID.randomUUID()));
  }
}
