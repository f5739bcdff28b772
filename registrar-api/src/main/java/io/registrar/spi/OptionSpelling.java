package io.registrar.spi;

/**
 * [For embedders and backend authors] How a program's users write an option, so that messages name
 * it as they would: {@code --log_members} on a command line, {@code app.log-members} in a
 * framework's properties. Any thread may call it, as long as the storage or the port is open.
 */
@FunctionalInterface
public interface OptionSpelling {
  /** The flags of a command line: {@code --log_members}. */
  OptionSpelling FLAGS = name -> "--" + name;

  /**
   * The admin port's options among {@code RegistrarFlags}: {@code --admin_port}.
   *
   * @since 2.0.0
   */
  OptionSpelling ADMIN_FLAGS = name -> name.equals("registry") ? "--registry" : "--admin_" + name;

  /** The keys of a map: {@code log_members}. */
  OptionSpelling KEYS = name -> name.equals("registry") ? "storage" : name;

  /**
   * The option as users write it, without a value. Must not block or throw.
   *
   * @param name an option's {@linkplain StorageOption#name name}; or {@code registry}, {@code
   *     registry_name} or {@code work_dir} for the choice of the storage, the registry's name and
   *     the work directory; or an unknown name, as it was given
   */
  String of(String name);
}
