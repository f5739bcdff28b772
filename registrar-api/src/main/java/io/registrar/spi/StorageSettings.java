package io.registrar.spi;

import io.registrar.internal.base.option.OptionNames;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * [For embedders and backend authors] The input to a provider: the registry's name, the master's
 * work directory and the provider's parsed options. Immutable.
 */
public final class StorageSettings {
  private final RegistryName registry;
  private final Path workDirectory;
  private final OptionSpelling spelling;
  private final Map<String, Object> values = new LinkedHashMap<>();

  private StorageSettings(
      StorageProvider provider,
      RegistryName registry,
      Path workDirectory,
      Map<String, String> texts,
      OptionSpelling spelling) {
    this.registry = registry;
    this.workDirectory = workDirectory;
    this.spelling = spelling;
    for (StorageOption<?> option : provider.options()) {
      Optional.ofNullable(texts.get(option.name()))
          .or(option::defaultText)
          .ifPresent(text -> values.put(option.name(), option.read(text, spelling)));
    }
  }

  /**
   * Reads the options given for a provider. Messages name them as flags.
   *
   * @param provider whose options they are
   * @param registry which registry
   * @param workDirectory where the master keeps its files; also the default parent directory of a
   *     local storage
   * @param given texts by option name, with {@code _} between words
   * @throws IllegalArgumentException if an option is unknown to the provider or its text malformed;
   *     the message names the option and the valid choices
   */
  public static StorageSettings read(
      StorageProvider provider,
      RegistryName registry,
      Path workDirectory,
      Map<String, String> given) {
    var settings =
        new StorageSettings(provider, registry, workDirectory, given, OptionSpelling.FLAGS);
    names(provider, OptionSpelling.FLAGS).requireKnown(given.keySet());
    return settings;
  }

  /**
   * As {@link #read(StorageProvider, RegistryName, Path, Map)}, for a caller that spells options in
   * its own way. Names may have {@code -} or {@code _} between words; each may be given once.
   */
  public static StorageSettings read(
      StorageProvider provider,
      RegistryName registry,
      Path workDirectory,
      Map<String, String> given,
      OptionSpelling spelling) {
    Map<String, String> texts = names(provider, spelling).match(given);
    return new StorageSettings(provider, registry, workDirectory, texts, spelling);
  }

  private static OptionNames names(StorageProvider provider, OptionSpelling spelling) {
    List<String> known = provider.options().stream().map(StorageOption::name).toList();
    return new OptionNames(spelling.of("registry") + "=" + provider.name(), known, spelling);
  }

  /** Which registry in the engine. */
  public RegistryName registry() {
    return registry;
  }

  /** The master's work directory. */
  public Path workDirectory() {
    return workDirectory;
  }

  /** How the caller spells options. Use it for every message that names one, also after opening. */
  public OptionSpelling spelling() {
    return spelling;
  }

  /**
   * The value of a required option.
   *
   * @throws IllegalArgumentException if it was not given and has no default
   */
  public <T> T get(StorageOption<T> option) {
    return find(option)
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    spelling.of(option.name())
                        + "="
                        + option.placeholder()
                        + " is needed: "
                        + option.description()));
  }

  /** The value of an optional setting. */
  @SuppressWarnings("unchecked") // read by the option itself
  public <T> Optional<T> find(StorageOption<T> option) {
    return Optional.ofNullable((T) values.get(option.name()));
  }
}
