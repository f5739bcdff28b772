package io.registrar.admin.internal.config;

import io.registrar.spi.OptionSpelling;
import io.registrar.spi.StorageOption;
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
}
