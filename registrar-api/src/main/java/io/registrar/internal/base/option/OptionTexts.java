package io.registrar.internal.base.option;

import io.registrar.spi.OptionSpelling;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageOption;
import io.registrar.spi.StorageProvider;
import java.util.Locale;
import java.util.Optional;

/** The values that were given for options. */
public interface OptionTexts {
  /** The value of an option, if it was given. */
  <T> Optional<T> find(StorageOption<T> option);

  /** How whoever gave them writes an option. */
  OptionSpelling spelling();

  /** The value of an option that has a default. */
  default <T> T get(StorageOption<T> option) {
    return find(option).orElseGet(() -> option.read(option.defaultText().orElseThrow()));
  }

  /** An option that is true or false, and false by default. */
  static StorageOption<Boolean> flag(String name, String description) {
    return StorageOption.of(name, "true|false", description, OptionTexts::readBoolean)
        .orElse("false");
  }

  /** The choice of a storage, as an option whose refusals name the setting. */
  static StorageOption<StorageProvider> storageIn(StorageCatalog catalog) {
    return StorageOption.of("registry", "NAME", "The storage.", catalog::named);
  }

  private static Boolean readBoolean(String text) {
    return switch (text.strip().toLowerCase(Locale.ROOT)) {
      case "true" -> true;
      case "false" -> false;
      default ->
          throw new IllegalArgumentException("one of true|false is needed; got '" + text + "'");
    };
  }
}
