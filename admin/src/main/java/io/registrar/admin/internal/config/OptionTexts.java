package io.registrar.admin.internal.config;

import io.registrar.spi.StorageOption;
import java.util.Optional;

/** The values that were given for options. */
public interface OptionTexts {
  /** The value of an option, if it was given. */
  <T> Optional<T> find(StorageOption<T> option);

  /** The value of an option that has a default. */
  default <T> T get(StorageOption<T> option) {
    return find(option).orElseGet(() -> option.read(option.defaultText().orElseThrow()));
  }
}
