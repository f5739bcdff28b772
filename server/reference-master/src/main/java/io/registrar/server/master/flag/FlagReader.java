package io.registrar.server.master.flag;

import io.registrar.admin.internal.config.AccessFlags;
import io.registrar.admin.internal.config.AdminSettings;
import io.registrar.internal.GarbledPaths;
import io.registrar.internal.LocationFlags;
import io.registrar.operation.RegisterAgent.Unknown;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageOption;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Reads the master's flags and those of the storages on the class path. The order of precedence is
 * command line, environment, flags file, defaults.
 *
 * <p>Overridden values are not validated. A bare boolean flag means true, and choices ignore case.
 * The duration {@code 5m} is refused as ambiguous. In paths, {@code ~}, {@code $HOME} and quotes
 * are treated as in a shell, unless a directory with that literal name exists. The flags file may
 * be UTF-8, or UTF-16 with a byte-order mark. Empty variables and Kubernetes service variables
 * ({@code REGISTRAR_PORT=tcp://...}) are ignored unless they are valid for the flag.
 */
public final class FlagReader {
  private static final String HELP = "--help";
  private static final String VARIABLE_PREFIX = "REGISTRAR_";
  private static final int MAX_SUGGESTIONS = 3;

  /** Maps Apache Mesos flag names to ours. An alias applies only if a storage has the option. */
  private static final Map<String, String> MESOS_ALIASES = Map.of("quorum", "log_quorum");

  /** Kubernetes sets {@code REGISTRAR_PORT} to such a value if a service is named registrar. */
  private static final Pattern KUBERNETES_SERVICE_LINK =
      Pattern.compile("(tcp|udp|sctp)://.*:[0-9]+");

  private final StorageCatalog catalog;
  private final Map<String, StorageOption<?>> known = new LinkedHashMap<>();

  /** A reader that knows the flags of these storages. */
  public FlagReader(StorageCatalog catalog) {
    this.catalog = catalog;
    MasterFlags.OPTIONS.forEach(option -> known.put(option.name(), option));
    for (StorageProvider provider : catalog.providers()) {
      provider.options().forEach(option -> known.put(option.name(), option));
    }
    MESOS_ALIASES.forEach(
        (theirs, ours) -> known.computeIfAbsent(theirs, absent -> known.get(ours)));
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
    FlagTexts texts = new FlagTexts(known);
    ParseResult line = parse(arguments);
    if (line.hasMatchedOption(HELP)) {
      return Optional.empty();
    }
    for (OptionSpec option : line.matchedOptions()) {
      texts.add(option.longestName().substring(2), option.getValue(), "");
    }
    for (String name : known.keySet()) {
      String variable = VARIABLE_PREFIX + name.toUpperCase(Locale.ROOT);
      String text = environment.get(variable);
      if (text != null
          && !KUBERNETES_SERVICE_LINK.matcher(text).matches()
          && !isUnset(name, text)) {
        texts.add(name, text, "the environment's " + variable);
      }
    }
    Optional<Path> file = texts.find(MasterFlags.FLAGS_FILE);
    if (file.isPresent()) {
      FlagsFile.read(file.get(), texts);
    }
    return Optional.of(assemble(texts));
  }

  /** Compose files pass unset variables as empty strings. */
  private boolean isUnset(String name, String text) {
    if (!text.isBlank()) {
      return false;
    }
    try {
      Objects.requireNonNull(known.get(name)).read(text);
      return false; // an empty value is valid for this flag
    } catch (IllegalArgumentException e) {
      return true;
    }
  }

  /** What {@code --help} shows. */
  public String help() {
    return HelpText.of(catalog);
  }

  private MasterFlags assemble(FlagTexts texts) throws UsageException {
    try {
      AccessFlags.requireChoiceOfLogins(texts);
      StorageProvider storage = catalog.named(texts.get(MasterFlags.REGISTRY));
      WorkDirectory directory =
          texts
              .find(MasterFlags.WORK_DIR)
              .<WorkDirectory>map(path -> new WorkDirectory.Given(path.toAbsolutePath()))
              .orElseGet(FlagReader::temporary);
      GarbledPaths.checkWorkDirectory(directory.path(), storage.name());
      StorageSettings settings =
          StorageSettings.read(
              storage,
              texts.get(MasterFlags.REGISTRY_NAME),
              directory.path(),
              texts.valuesExcept(MasterFlags.OPTIONS));
      return new MasterFlags(
          storage,
          settings,
          directory,
          texts.get(MasterFlags.FETCH_TIMEOUT),
          texts.get(MasterFlags.STORE_TIMEOUT),
          texts.find(MasterFlags.OPERATION_LIMIT),
          texts.get(MasterFlags.QUEUE_CAPACITY),
          FailoverFlags.read(texts),
          texts.get(FailoverFlags.STRICT) ? Unknown.REFUSE : Unknown.ADMIT,
          ElectionFlags.read(texts),
          texts.get(MasterFlags.LOG_LEVEL),
          texts.find(MasterFlags.SET_ASIDE).orElse(Set.of()),
          texts.get(MasterFlags.AUDIT_RETENTION),
          AdminSettings.read(texts, Set.of()));
    } catch (IllegalArgumentException | IllegalStateException e) {
      throw new UsageException(String.valueOf(e.getMessage()), e);
    }
  }

  private static WorkDirectory temporary() {
    return new WorkDirectory.Temporary(
        Path.of(System.getProperty("java.io.tmpdir"), "registrar-" + UUID.randomUUID()));
  }

  private ParseResult parse(String[] arguments) throws UsageException {
    CommandSpec spec = CommandSpec.create().name("reference-master");
    spec.addOption(OptionSpec.builder(HELP, "-h").arity("0").type(boolean.class).build());
    known.forEach(
        (name, option) ->
            spec.addOption(
                OptionSpec.builder("--" + name)
                    .arity(option.placeholder().equals("true|false") ? "0..1" : "1")
                    .fallbackValue("true")
                    .type(String.class)
                    .paramLabel(option.placeholder())
                    .build()));
    CommandLine line = new CommandLine(spec).setExpandAtFiles(false);
    try {
      return line.parseArgs(
          Arrays.stream(arguments).map(LocationFlags::underscored).toArray(String[]::new));
    } catch (UnmatchedArgumentException e) {
      throw new UsageException(unknown(e), e);
    } catch (ParameterException e) {
      throw new UsageException(String.valueOf(e.getMessage()), e);
    }
  }

  private static String unknown(UnmatchedArgumentException e) {
    List<String> suggestions = e.getSuggestions().stream().limit(MAX_SUGGESTIONS).toList();
    return "unknown flag '"
        + e.getUnmatched().get(0)
        + "'"
        + (suggestions.isEmpty() ? "" : "; did you mean " + String.join(" or ", suggestions) + "?")
        + (suggestions.isEmpty() ? "; " : " ")
        + "--help lists the flags";
  }
}
