package io.registrar.internal.tools.flag;

import io.registrar.internal.base.option.OptionTexts;
import io.registrar.internal.base.path.OddPaths;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.StorageOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A program's flags, from its command line, its environment and its flags file, in that order of
 * precedence.
 *
 * <p>Overridden values are not validated. Empty variables are ignored unless they are valid for the
 * flag, and so are Kubernetes' service variables ({@code REGISTRAR_PORT=tcp://...}).
 */
public final class FlagTexts implements OptionTexts {
  public static final StorageOption<String> REGISTRY =
      StorageOption.text("registry", "NAME", "The storage that holds the registry.");

  public static final StorageOption<Path> WORK_DIR =
      StorageOption.path(
          "work_dir",
          "Directory for the master's files, created if missing. Required for a durable"
              + " storage.");

  public static final StorageOption<Path> FLAGS_FILE =
      StorageOption.path("flags_file", "File with one name=value per line; # starts a comment.");

  /** Kubernetes sets {@code REGISTRAR_PORT} to such a value if a service is named registrar. */
  private static final Pattern KUBERNETES_SERVICE_LINK =
      Pattern.compile("(tcp|udp|sctp)://.*:[0-9]+");

  /** Their readers take an empty text, but it could only open or lose something. */
  private static final Set<String> NEVER_EMPTY = Set.of("registry", "admin_private_kinds");

  /** The directories that are created if they are missing, besides the work directory. */
  private static final List<String> CREATED =
      List.of("leveldb_path", "backup_dir", "admin_backup_dir");

  final KnownFlags known;
  private final Map<String, String> environment;
  private final Set<String> bare = new HashSet<>();
  private final Map<String, String> origins = new HashMap<>();
  private final Map<String, String> given = new LinkedHashMap<>();

  /**
   * @throws IllegalArgumentException with one line about a flag that is unknown or malformed
   */
  public FlagTexts(KnownFlags known, List<String> arguments, Map<String, String> environment) {
    this.known = known;
    this.environment = environment;
    FlagArguments.read(arguments, this);
    known.byName().keySet().forEach(this::addVariable);
    find(FLAGS_FILE).ifPresent(file -> FlagsFile.read(file, this));
  }

  private static String variable(String name) {
    return "REGISTRAR_" + name.toUpperCase(Locale.ROOT);
  }

  /** Whether the variable of this name has a value, although the program has no such flag. */
  public boolean ignoresVariable(String name) {
    return known.named(name).isEmpty() && !environment.getOrDefault(variable(name), "").isBlank();
  }

  private void addVariable(String name) {
    String variable = variable(name);
    String text = environment.get(variable);
    if (text != null && !KUBERNETES_SERVICE_LINK.matcher(text).matches() && !isUnset(name, text)) {
      add(known.named(name).orElseThrow(), text, "the environment's " + variable);
    }
  }

  /** Compose files pass unset variables as empty strings. */
  private boolean isUnset(String name, String text) {
    if (!text.isBlank()) {
      return false;
    }
    try {
      check(known.named(name).orElseThrow(), text);
      return false; // an empty value is valid for this flag
    } catch (IllegalArgumentException e) {
      return true;
    }
  }

  /**
   * Adds a value, unless the flag has one.
   *
   * @param origin where it was given, for messages; empty for the command line
   */
  void add(StorageOption<?> option, String text, String origin) {
    if (isSet(option)) {
      return;
    }
    origins.put(option.name(), origin);
    try {
      check(option, text);
    } catch (IllegalArgumentException e) {
      throw withOrigin(option.name(), e);
    }
    given.put(option.name(), text);
  }

  void addBare(StorageOption<?> option) {
    add(option, "true", "");
    bare.add(option.name());
  }

  /** Whether the command line has this flag without a value. */
  public boolean isBare(String name) {
    return bare.contains(name);
  }

  private static void check(StorageOption<?> option, String text) {
    if (text.isBlank() && NEVER_EMPTY.contains(option.name())) {
      throw FlagArguments.needsValue(option);
    }
    option.read(text);
  }

  private IllegalArgumentException withOrigin(String name, IllegalArgumentException refusal) {
    String origin = origins.getOrDefault(name, "");
    return origin.isEmpty()
        ? refusal
        : new IllegalArgumentException(
            refusal.getMessage() + " (given by " + origin + ")", refusal);
  }

  /** Refuses {@link OddPaths} here, where it is still known which variable or line gave them. */
  public void checkDirectories(String storage) {
    if (!storage.equals("in_memory")) {
      checkDirectory(WORK_DIR.name());
    }
    CREATED.forEach(this::checkDirectory);
  }

  private void checkDirectory(String name) {
    if (known.named(name).flatMap(it -> find(it)).orElse(null) instanceof Path path) {
      try {
        OddPaths.check(path, spelling().of(name));
      } catch (IllegalArgumentException e) {
        throw withOrigin(name, e);
      }
    }
  }

  boolean isSet(StorageOption<?> option) {
    return given.containsKey(option.name());
  }

  @Override
  public <T> Optional<T> find(StorageOption<T> option) {
    try {
      return Optional.ofNullable(given.get(option.name())).map(option::read);
    } catch (IllegalArgumentException e) {
      throw withOrigin(option.name(), e);
    }
  }

  @Override
  public OptionSpelling spelling() {
    return OptionSpelling.FLAGS;
  }

  /** The texts of those of these flags that were given, by name, in a new map. */
  public Map<String, String> of(List<StorageOption<?>> options) {
    Map<String, String> texts = new LinkedHashMap<>(given);
    texts.keySet().retainAll(options.stream().map(StorageOption::name).toList());
    return texts;
  }

  /** The texts of the flags of any storage. */
  public Map<String, String> ofStorages() {
    Map<String, String> texts = new LinkedHashMap<>(given);
    known.own().forEach(option -> texts.remove(option.name()));
    return texts;
  }
}
