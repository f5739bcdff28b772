package io.registrar.server.master.flag;

import io.registrar.admin.internal.config.OptionTexts;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.StorageOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Unparsed flag values by name, each with its origin. The first value added wins. */
final class FlagTexts implements OptionTexts {
  private final Map<String, StorageOption<?>> known;
  private final Map<String, String> given = new LinkedHashMap<>();

  FlagTexts(Map<String, StorageOption<?>> known) {
    this.known = known;
  }

  /**
   * Adds a value. If the flag is already set, the value is ignored without validation.
   *
   * @param name a known flag, with {@code _} between words, or its alias
   * @param origin where it was given, for messages; empty for the command line
   * @throws UsageException if the value is invalid
   */
  void add(String name, String text, String origin) throws UsageException {
    StorageOption<?> option = Objects.requireNonNull(known.get(name), name);
    if (given.containsKey(option.name())) {
      return;
    }
    try {
      option.read(text);
    } catch (IllegalArgumentException e) {
      throw new UsageException(
          e.getMessage() + (origin.isEmpty() ? "" : " (given by " + origin + ")"), e);
    }
    given.put(option.name(), text);
  }

  /** The name of the flag that has this name or alias; empty if there is none. */
  Optional<String> ownName(String name) {
    return Optional.ofNullable(known.get(name)).map(StorageOption::name);
  }

  boolean isSet(String ownName) {
    return given.containsKey(ownName);
  }

  @Override
  public <T> Optional<T> find(StorageOption<T> option) {
    return Optional.ofNullable(given.get(option.name())).map(option::read);
  }

  @Override
  public OptionSpelling spelling() {
    return OptionSpelling.FLAGS;
  }

  /** The values of all flags except these. */
  Map<String, String> valuesExcept(Iterable<StorageOption<?>> others) {
    Map<String, String> texts = new LinkedHashMap<>(given);
    others.forEach(option -> texts.remove(option.name()));
    return texts;
  }
}
