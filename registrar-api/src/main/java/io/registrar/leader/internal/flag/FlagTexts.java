package io.registrar.leader.internal.flag;

import io.registrar.spi.OptionSpelling;
import io.registrar.spi.StorageOption;
import io.registrar.spi.internal.OptionTexts;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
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

  final KnownFlags known;
  private final Map<String, String> given = new LinkedHashMap<>();

  /**
   * @throws IllegalArgumentException with one line about a flag that is unknown or malformed
   */
  public FlagTexts(KnownFlags known, List<String> arguments, Map<String, String> environment) {
    this.known = known;
    FlagArguments.read(arguments, this);
    known.byName().keySet().forEach(name -> addVariable(name, environment));
    find(FLAGS_FILE).ifPresent(file -> FlagsFile.read(file, this));
  }

  private void addVariable(String name, Map<String, String> environment) {
    String variable = "REGISTRAR_" + name.toUpperCase(Locale.ROOT);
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
      known.named(name).orElseThrow().read(text);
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
    try {
      option.read(text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          e.getMessage() + (origin.isEmpty() ? "" : " (given by " + origin + ")"), e);
    }
    given.put(option.name(), text);
  }

  boolean isSet(StorageOption<?> option) {
    return given.containsKey(option.name());
  }

  @Override
  public <T> Optional<T> find(StorageOption<T> option) {
    return Optional.ofNullable(given.get(option.name())).map(option::read);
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
