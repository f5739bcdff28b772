package io.registrar.internal.tools.flag;

import io.registrar.spi.StorageOption;
import java.util.List;

/**
 * The options of the admin port. Its module offers them as a service, if it is on the class path.
 */
public interface AdminOptions {
  String PREFIX = "admin_";

  /**
   * Among the options, this key says that the variable is set in vain. Only the port can refuse
   * that, because the program may still add logins of its own.
   */
  String STRAY_CREDENTIALS = "REGISTRAR_CREDENTIALS";

  List<StorageOption<?>> all();

  /** One of them under the name of its flag. */
  static StorageOption<?> asFlag(StorageOption<?> option) {
    return StorageOption.of(
        PREFIX + option.name(),
        option.placeholder(),
        option.description(),
        text -> {
          try {
            return option.read(text);
          } catch (IllegalArgumentException named) {
            throw named.getCause() instanceof IllegalArgumentException why ? why : named;
          }
        });
  }
}
