package io.registrar.spring;

import io.registrar.spi.OptionSpelling;
import io.registrar.spring.internal.RegistrarProperties;

/** Names options as the properties that {@link RegistrarProperties} binds. */
record PropertySpelling(String prefix) implements OptionSpelling {
  static final OptionSpelling STORAGE = new PropertySpelling("registrar.options.");
  static final OptionSpelling ADMIN = new PropertySpelling("registrar.admin.");

  @Override
  public String of(String name) {
    return switch (name) {
      case "registry" -> "registrar.storage";
      case "registry_name" -> "registrar.name";
      case "work_dir" -> "registrar.work-dir";
      default -> prefix + name.replace('_', '-');
    };
  }
}
