package io.registrar.admin.internal.config;

import io.registrar.internal.tools.flag.AdminOptions;
import io.registrar.spi.StorageOption;
import java.util.List;

/** Lets {@code RegistrarFlags} list the port's options. */
public final class EmbedderFlags implements AdminOptions {
  @Override
  public List<StorageOption<?>> all() {
    return EmbedderOptions.ALL;
  }
}
